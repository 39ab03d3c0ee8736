<!-- A drawing in a card, and its content in words for screen readers. -->
<script lang="ts">
  import Marks from "../../stage/pieces/Marks.svelte";
  import type { Piece } from "../../stage/pieces/marks";

  let { piece, text }: { piece: Piece; text: string } = $props();

  const { width, height } = $derived(piece.box);
</script>

<svg
  viewBox="0 0 {width} {height}"
  style:width="calc({width} * var(--unit))"
  style:height="calc({height} * var(--unit))"
  aria-hidden="true"
>
  <Marks marks={piece.marks} />
</svg>
<p class="visually-hidden">{text}</p>

<style>
  svg {
    display: block;
    flex: none;
    overflow: visible;
  }
</style>
