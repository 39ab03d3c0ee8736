<!-- A draggable edge of a panel. Place it inside the panel, which must be positioned. Sizes are in rem. -->
<script lang="ts">
  import { remInPixels } from "./viewport.svelte";

  type Props = {
    label: string;
    edge: "left" | "top";
    size: number;
    min: number;
    max: number;
    onresize: (size: number) => void;
    /** Called on Enter, on a double click, and when the panel is dragged well below its minimum. */
    onfold?: () => void;
  };
  let { label, edge, size, min, max, onresize, onfold }: Props = $props();

  const KEY_STEP = 2;
  let drag: { position: number; size: number } | null = null;

  const positionOf = (event: PointerEvent): number => (edge === "left" ? event.clientX : event.clientY) / remInPixels();
  const resize = (to: number): void => onresize(Math.max(min, Math.min(max, to)));

  function onpointerdown(event: PointerEvent & { currentTarget: HTMLElement }): void {
    event.currentTarget.setPointerCapture(event.pointerId);
    drag = { position: positionOf(event), size };
  }

  function onpointermove(event: PointerEvent): void {
    if (!drag) return;
    const wanted = drag.size + drag.position - positionOf(event);
    if (!onfold || wanted > min / 2) return resize(wanted);
    resize(drag.size);
    drag = null;
    onfold();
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
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<div
  class={edge}
  role="separator"
  tabindex="0"
  aria-label={label}
  aria-orientation={edge === "left" ? "vertical" : "horizontal"}
  aria-valuenow={Math.round(size)}
  aria-valuemin={Math.round(min)}
  aria-valuemax={Math.round(max)}
  {onpointerdown}
  {onpointermove}
  onlostpointercapture={() => (drag = null)}
  ondblclick={onfold}
  {onkeydown}
></div>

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

  div::after {
    content: "";
    border-radius: 0.125rem;
    background: var(--peg);
  }

  div:hover::after {
    background: var(--ring);
  }

  .left {
    inset: 0 100% 0 auto;
    width: 0.75rem;
    cursor: col-resize;
  }

  .left::after {
    width: 0.25rem;
    height: 2.5rem;
  }

  .top {
    inset: auto 0 100%;
    height: 0.75rem;
    cursor: row-resize;
  }

  .top::after {
    width: 2.5rem;
    height: 0.25rem;
  }
</style>
