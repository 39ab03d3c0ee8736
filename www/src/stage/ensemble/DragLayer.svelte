<!-- Tracks a drag over the stage and previews its effect. -->
<script lang="ts">
  import { on } from "svelte/events";

  import type { MessageFrame } from "../../engine/types";
  import { t } from "../../i18n/t.svelte";
  import { serverHost } from "../../engine/model/hosts";
  import type { Point } from "../pieces/marks";
  import { dragLine, dragMessage, type Dragged } from "./drag-to-partition-or-delay";
  import { distance } from "./geometry";
  import type { Layout } from "./layout";
  import { trackBetween, trackPath } from "./link-routes";

  type Props = {
    root: HTMLElement;
    layout: Layout;
    pointOf: (event: MouseEvent) => Point;
    /** The message at a point, null for the background, or undefined if no drag can start there. */
    grab: (point: Point) => MessageFrame | null | undefined;
    ondrag: (dragged: Dragged) => void;
    /** Whether a finger drags too, instead of scrolling. */
    touch: boolean;
  };
  let { root, layout, pointOf, grab, ondrag, touch }: Props = $props();

  /** A shorter movement is a click. */
  const THRESHOLD = 20;

  let start = $state.raw<{ point: Point; message: MessageFrame | null } | null>(null);
  let end = $state.raw<Point | null>(null);
  const dragged = $derived.by(() => {
    if (!start || !end) return null;
    return start.message
      ? dragMessage(layout, start.message, end)
      : dragLine(layout, start.point, end);
  });
  const crossed = $derived(dragged?.is === "line" ? dragged.links : []);

  function cancel(): void {
    start = end = null;
  }

  function move(event: PointerEvent): void {
    if (start && (end || distance(start.point, pointOf(event)) > THRESHOLD)) end = pointOf(event);
  }

  function release(): void {
    if (dragged) ondrag(dragged);
    // Swallows the click that ends a drag.
    if (end) setTimeout(on(window, "click", (event) => event.stopPropagation(), { capture: true }));
    cancel();
  }

  function press(event: PointerEvent): void {
    if ((event.pointerType === "touch" && !touch) || event.button !== 0) return;
    const point = pointOf(event);
    const message = grab(point);
    if (message !== undefined) start = { point, message };
  }

  $effect(() => on(root, "pointerdown", press, { capture: true }));
</script>

<svelte:window
  onpointermove={move}
  onpointerup={release}
  onpointercancel={cancel}
  onkeydown={({ key }) => key === "Escape" && cancel()}
/>

{#if start && end}
  {const tip = $derived(dragged?.is === "along" ? dragged.at : end)}
  {const hint = $derived(dragged?.is ?? (start.message ? "message" : "start"))}
  <svg class="cover" viewBox="0 0 {layout.width} {layout.height}" aria-hidden="true">
    {#each crossed as [a, b] (`${a} ${b}`)}
      {const track = $derived(trackBetween(layout, serverHost(a), serverHost(b)))}
      {#if track}<path class="link" d={trackPath(track)} />{/if}
    {/each}
    <path
      class={start.message ? "link" : "boundary"}
      d="M{start.point.x} {start.point.y}L{tip.x} {tip.y}"
    />
    {#if start.message}<circle cx={tip.x} cy={tip.y} r="17" />{/if}
  </svg>
  {#if !touch}<p class="chip">{t(`stage.drag.${hint}`, { count: crossed.length })}</p>{/if}
{/if}

<style>
  svg {
    fill: none;
    stroke: var(--text);
    stroke-linecap: round;
    stroke-width: 2.5;
    pointer-events: none;
  }

  .link {
    stroke-dasharray: 1 7;
  }

  .boundary {
    stroke: var(--text);
    stroke-width: 7;
  }

  p {
    position: absolute;
    bottom: 0.625rem;
    left: 50%;
    font-size: var(--t-14);
    translate: -50%;
    pointer-events: none;
  }
</style>
