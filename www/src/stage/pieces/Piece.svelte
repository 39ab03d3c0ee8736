<!-- Renders a piece as an inline image. Without a label it is hidden from assistive technology. -->
<script lang="ts">
  import Marks from "./Marks.svelte";
  import type { Piece } from "./marks";

  type Props = { piece: Piece; scale?: number; label?: string | undefined };
  let { piece, scale = 1, label }: Props = $props();

  const view = $derived(piece.box);
</script>

<svg
  class="piece"
  style:width="{(view.width * scale) / 16}rem"
  style:height="{(view.height * scale) / 16}rem"
  viewBox="{view.x} {view.y} {view.width} {view.height}"
  role={label ? "img" : undefined}
  aria-label={label}
  aria-hidden={label ? undefined : "true"}
>
  <Marks marks={piece.marks} />
</svg>

<style>
  .piece {
    display: inline-block;
    flex: none;
    overflow: visible;
    font-family: var(--font);
    font-variant-numeric: normal;
    vertical-align: middle;
  }
</style>
