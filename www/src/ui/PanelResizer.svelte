<!-- A draggable edge of a panel. Place it inside the panel, which must be positioned. Sizes are in rem. -->
<script lang="ts">
  import { t } from "../i18n/t.svelte";
  import Icon from "./Icon.svelte";
  import { remInPixels } from "./breakpoints.svelte";

  type Props = {
    label: string;
    edge: "left" | "top";
    size: number;
    min: number;
    max: number;
    onresize: (size: number) => void;
    /** Called on Enter, on a click, and when the panel is dragged well below its minimum. */
    onfold?: () => void;
  };
  let { label, edge, size, min, max, onresize, onfold }: Props = $props();

  const KEY_STEP = 2;
  const DRAG_THRESHOLD = 0.25;
  let drag: { position: number; size: number; moved: boolean } | null = null;

  const positionOf = (event: PointerEvent): number =>
    (edge === "left" ? event.clientX : event.clientY) / remInPixels();
  const resize = (to: number): void => onresize(Math.max(min, Math.min(max, to)));

  function onpointerdown(event: PointerEvent & { currentTarget: HTMLElement }): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag = { position: positionOf(event), size, moved: false };
  }

  function onpointermove(event: PointerEvent): void {
    if (!drag || event.buttons === 0) return;
    const wanted = drag.size + drag.position - positionOf(event);
    drag.moved ||= Math.abs(wanted - drag.size) > DRAG_THRESHOLD;
    if (!drag.moved) return;
    if (!onfold || wanted > min / 2) return resize(wanted);
    resize(drag.size);
    drag = null;
    onfold();
  }

  function onclick(): void {
    if (drag?.moved === false) onfold?.();
  }

  function onkeydown(event: KeyboardEvent): void {
    const [grow, shrink] = edge === "left" ? ["ArrowLeft", "ArrowRight"] : ["ArrowUp", "ArrowDown"];
    if (event.key === grow) resize(size + KEY_STEP);
    else if (event.key === shrink) resize(size - KEY_STEP);
    else if (event.key === "Home") resize(min);
    else if (event.key === "End") resize(max);
    else if (event.key === "Enter") onfold?.();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<!-- A focusable separator is an interactive widget in ARIA. -->
<div
  class={edge}
  role="separator"
  tabindex="0"
  aria-label={label}
  title={onfold && t("layout.splitterHint")}
  aria-orientation={edge === "left" ? "vertical" : "horizontal"}
  aria-valuenow={Math.round(size)}
  aria-valuemin={Math.round(min)}
  aria-valuemax={Math.round(max)}
  {onpointerdown}
  {onpointermove}
  {onclick}
  {onkeydown}
>
  <span class="muted">
    {#if onfold}<Icon name={edge === "left" ? "forward" : "down"} size={12} />{/if}
  </span>
</div>

<style>
  div {
    position: absolute;
    z-index: 2;
    display: grid;
    place-content: center;
    outline-offset: -0.125rem;
    touch-action: none;
    user-select: none;
  }

  span {
    display: grid;
    place-content: center;
    border: 1px solid var(--peg);
    border-radius: 0.4375rem;
    background: var(--surface);
    cursor: pointer;
  }

  div:hover span {
    border-color: var(--ring);
    color: var(--ring);
  }

  .left {
    inset: 0 auto 0 -0.5rem;
    width: 1rem;
    cursor: col-resize;
  }

  .left span {
    width: 0.875rem;
    height: 2.5rem;
  }

  .top {
    inset: -0.625rem 0 auto;
    height: 1.25rem;
    cursor: row-resize;
  }

  .top span {
    width: 2.5rem;
    height: 0.875rem;
  }
</style>
