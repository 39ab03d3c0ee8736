import type { WhatIf } from "../../engine/model/reruns/what-if.svelte";

/** A pointer that moves less than this makes a click. */
const DRAG_MIN_PX = 6;

/**
 * Opens "Try every moment" when a fault's label is clicked or dragged. A drag continues there, until
 * the pointer is released. Returns false if the press was not on such a label.
 */
export function grabFault(press: PointerEvent, whatIf: WhatIf): boolean {
  const label = press.target instanceof Element ? press.target.closest("[data-fault-at]") : null;
  if (!label) return false;
  const topic = { fault: Number(label.getAttribute("data-fault-at")) };
  const listeners = new AbortController();
  let isDragging = false;

  function move({ pointerId, clientX }: PointerEvent): void {
    if (isDragging || Math.abs(clientX - press.clientX) < DRAG_MIN_PX) return;
    isDragging = true;
    whatIf.open(topic);
    whatIf.draggingPointer = pointerId;
  }

  function release({ type }: PointerEvent): void {
    listeners.abort();
    whatIf.draggingPointer = null;
    // The click that follows a tap must not hit a button of the dialog.
    if (type === "pointerup" && !isDragging) setTimeout(() => whatIf.open(topic));
  }

  const options = { signal: listeners.signal };
  window.addEventListener("pointermove", move, options);
  window.addEventListener("pointerup", release, options);
  window.addEventListener("pointercancel", release, options);
  return true;
}
