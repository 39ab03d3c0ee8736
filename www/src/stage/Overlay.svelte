<!-- What lies over the board besides its explanations: the signs of faults that last, and what a drag is about to do. -->
<script lang="ts">
  import type { Picture } from "../model/picture";
  import type { Dragged } from "./drag";
  import Dragging from "./Dragging.svelte";
  import type { Drawn } from "./flights";
  import type { Layout } from "./placed";

  let { picture, board, ...dragging }: {
    picture: Picture; root: HTMLElement; board: Layout; unit: number; drawn: Drawn[]; ondrag: (dragged: Dragged) => void;
  } = $props();

  const faults = $derived(picture.faults);
  const servers = $derived(picture.servers);
</script>

{#if faults?.lasting.length}
  {#await import("../faults") then { Signs }}
    <svg viewBox="0 0 {board.width} {board.height}" aria-hidden="true"><Signs {faults} {servers} {board} /></svg>
  {/await}
{/if}
<Dragging {board} {...dragging} />

<style>
  svg { position: absolute; inset: 0; width: 100%; height: 100%; pointer-events: none; }
</style>
