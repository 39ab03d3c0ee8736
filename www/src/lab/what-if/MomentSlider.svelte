<!-- Moves a fault, or changes a value, over the bands and the axis in `children`. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
  import { t } from "../../i18n/t.svelte";
  import { textWidth } from "../../stage/pieces/text";
  import Icon from "../../ui/Icon.svelte";
  import { rem } from "../../ui/measure";
  import { labelSide, type StepScale } from "./moment-layout";
  import { handleSliderKey } from "./slider-keys";

  type Props = {
    sweep: Sweep;
    scale: StepScale;
    pointCount: number;
    /** The text on the handle, and the accessible name. */
    label: string;
    name: string;
    valueText: string;
    /** A pointer that is already dragging the fault. */
    draggingPointer?: number | null;
    /** For bands without texts. */
    isLow?: boolean;
    /** Moves the handle once, to show that it can be dragged. */
    wiggles?: boolean;
    children: Snippet;
  };
  let {
    sweep,
    scale,
    pointCount,
    label,
    name,
    valueText,
    draggingPointer = null,
    isLow = false,
    wiggles = false,
    children,
  }: Props = $props();

  const ARROWS_WIDTH = 56;
  const OWN_PADDING = 12;

  let slider: HTMLElement;
  let handle: HTMLElement;
  /** `offset` keeps the handle from jumping when it is grabbed beside its center. */
  let drag: { pointer: number; offset: number } | null = null;

  const width = $derived(scale.edgeOf(pointCount));
  const x = $derived(scale.centerOf(sweep.selected));
  const own = $derived(sweep.result?.own ?? null);
  const ownWidth = $derived(textWidth(t("whatIf.own"), { size: 12, weight: 400 }) + OWN_PADDING);
  const handleWidth = $derived(
    Math.min(0.6 * width, textWidth(label, { size: 15, weight: 700 }) + ARROWS_WIDTH),
  );
  const handleLeft = $derived(Math.max(0, Math.min(x - handleWidth / 2, width - handleWidth)));

  function xOf({ clientX }: PointerEvent): number {
    const box = slider.getBoundingClientRect();
    return ((clientX - box.x) / box.width) * width;
  }

  function onpointerdown(event: PointerEvent): void {
    if (event.button !== 0) return;
    slider.setPointerCapture(event.pointerId);
    const isOnHandle = event.target instanceof Node && handle.contains(event.target);
    drag = { pointer: event.pointerId, offset: isOnHandle ? x - xOf(event) : 0 };
    onpointermove(event);
  }

  function onpointermove(event: PointerEvent): void {
    if (event.pointerId !== (drag?.pointer ?? draggingPointer)) return;
    sweep.select(scale.pointAt(xOf(event) + (drag?.offset ?? 0)));
  }
</script>

<svelte:window {onpointermove} />

<div
  bind:this={slider}
  class={["slider", { low: isLow }]}
  role="slider"
  tabindex="0"
  aria-label={name}
  aria-valuemin={1}
  aria-valuemax={pointCount}
  aria-valuenow={sweep.selected + 1}
  aria-valuetext={valueText}
  {onpointerdown}
  onlostpointercapture={(event) => event.target === slider && (drag = null)}
  onkeydown={(event) => handleSliderKey(event, sweep)}
>
  <div aria-hidden="true">
    {@render children()}
    {#if own !== null && own !== sweep.selected}
      {const ownX = $derived(scale.centerOf(own))}
      {const side = $derived(labelSide(ownX, x, width, ownWidth))}
      <small class={{ leftward: side === "left" }} style:left={rem(ownX)}>
        {side ? t("whatIf.own") : ""}
      </small>
    {/if}
    <i class="needle" style:left={rem(x)}></i>
    <div
      bind:this={handle}
      class={["handle", { wiggles }]}
      data-handle
      style:left={rem(handleLeft)}
      style:width={rem(handleWidth)}
    >
      <Icon name="back" size={14} />
      <span class="ellipsis">{label}</span>
      <Icon name="forward" size={14} />
    </div>
  </div>
</div>

<style>
  .slider {
    --bands-height: 4rem;
    --strip-gap: 1.25rem;
    position: relative;
    outline: none;
    cursor: pointer;
    touch-action: pan-y pinch-zoom;
    -webkit-user-select: none;
    user-select: none;
  }

  .low {
    --bands-height: 1.5rem;
  }

  .needle {
    position: absolute;
    translate: -50%;
    forced-color-adjust: none;
    top: var(--bands-height);
    width: 0.1875rem;
    height: calc(var(--strip-gap) + 0.5rem);
    background: var(--ink-btn);
  }

  small {
    position: absolute;
    top: calc(var(--bands-height) + 0.25rem);
    height: 1rem;
    padding-inline: 0.25rem;
    border-left: 0.125rem dotted;
    color: var(--muted);
    font-size: var(--t-12);
    line-height: 1rem;
    white-space: nowrap;
  }

  .leftward {
    border-right: 0.125rem dotted;
    border-left: 0;
    translate: -100%;
  }

  .handle {
    position: absolute;
    top: calc(var(--bands-height) + var(--strip-gap) - 0.375rem);
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 2.5rem;
    padding-inline: 0.5rem;
    border-radius: var(--r-m);
    background: var(--ink-btn);
    color: var(--ink-btn-text);
    font-size: 0.9375rem;
    font-weight: 700;
    cursor: ew-resize;
    touch-action: none;
    forced-color-adjust: none;
  }

  .wiggles {
    animation: wiggle 0.9s ease-in-out 0.6s;
  }

  @keyframes wiggle {
    25% {
      translate: -0.625rem;
    }

    65% {
      translate: 0.625rem;
    }
  }

  .slider:focus-visible .handle {
    outline: 0.1875rem solid var(--ring);
    outline-offset: 0.125rem;
  }
</style>
