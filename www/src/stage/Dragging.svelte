<!-- Follows a mouse or pen that drags over the board, and shows what letting go will do. A finger scrolls; it has the buttons. -->
<script lang="ts">
  import { on } from "svelte/events";

  import type { MessageFrame } from "../core/types";
  import { t } from "../i18n/t.svelte";
  import type { Point } from "../pieces/board";
  import { type Dragged, lineOver, messageTo } from "./drag";
  import { type Drawn, nearest } from "./flights";
  import { distance } from "./geometry";
  import type { Layout } from "./placed";

  let { root, board, unit, drawn, ondrag }: {
    root: HTMLElement; board: Layout; unit: number; drawn: Drawn[]; ondrag: (dragged: Dragged) => void;
  } = $props();

  /** Less is a click of an unsteady hand. */
  const LEAST = 20;

  let taken = $state.raw<{ from: Point; flight: MessageFrame | undefined } | null>(null);
  let to = $state.raw<Point | null>(null);
  const dragged = $derived(taken && to && (taken.flight ? messageTo(board, taken.flight, to) : lineOver(board, taken.from, to)));

  const placeOf = ({ clientX, clientY }: PointerEvent): Point => {
    const { left, top } = root.getBoundingClientRect();
    return { x: (clientX - left) / unit, y: (clientY - top) / unit };
  };
  const leave = (): void => { taken = to = null; };
  const move = (event: PointerEvent): void => {
    if (taken && (to || distance(taken.from, placeOf(event)) > LEAST)) to = placeOf(event);
  };
  const letGo = (): void => {
    if (dragged) ondrag(dragged);
    // The click that ends a drag chooses nothing.
    if (to) setTimeout(on(window, "click", (event) => event.stopPropagation(), { capture: true }));
    leave();
  };
  $effect(() => on(root, "pointerdown", (event) => {
    if (event.pointerType === "touch" || event.button !== 0) return;
    const from = placeOf(event);
    const onPiece = (event.target as Element).closest("button") !== null;
    const flight = (onPiece ? nearest(drawn, from, board.s) : nearest(drawn, from))?.flight;
    if (flight || !onPiece) taken = { from, flight };
  }, { capture: true }));
</script>

<svelte:window onpointermove={move} onpointerup={letGo} onpointercancel={leave} onkeydown={({ key }) => { if (key === "Escape") leave(); }} />

{#snippet line(a: Point | undefined, b: Point | undefined, kind: string)}
  <line class={kind} x1={a?.x} y1={a?.y} x2={b?.x} y2={b?.y} />
{/snippet}

{#if taken && to}
  {@const end = dragged?.is === "along" ? dragged.at : to}
  <svg viewBox="0 0 {board.width} {board.height}" aria-hidden="true">
    {#each dragged?.is === "line" ? dragged.links : [] as link (link.join())}
      {@const [a, b] = board.servers.filter(({ sid }) => link.includes(sid))}
      {@render line(a, b, "link")}
    {/each}
    {@render line(taken.from, end, taken.flight ? "link" : "wall")}
    {#if taken.flight}<circle cx={end.x} cy={end.y} r={board.s + 3} />{/if}
  </svg>
  <p class="chip">{t(`drag.${dragged?.is ?? (taken.flight ? "message" : "ground")}`, { count: dragged?.is === "line" ? dragged.links.length : 0 })}</p>
{/if}

<style>
  svg { position: absolute; inset: 0; width: 100%; height: 100%; pointer-events: none; }
  line, circle { fill: none; stroke: var(--text); stroke-width: 2.5; stroke-linecap: round; }
  .link { stroke-dasharray: 1 7; }
  .wall { stroke: var(--danger); stroke-width: 7; }
  p { position: absolute; bottom: 10px; left: 50%; translate: -50%; font-size: var(--t-14); pointer-events: none; }
</style>
