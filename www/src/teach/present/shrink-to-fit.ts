// Makes a lecture smaller while its content does not fit, because a remote cannot scroll.

/** The last one is the usual size of the page at 1024 × 768. */
const SCALES = [0.9375, 0.875, 0.8125, 0.75];
/** The views lay themselves out again within this time after a change of size. */
const SETTLE_MS = 50;
/** An overflow up to this height hides only padding. */
const SLACK_PX = 12;
/** A cramped stage has little room for their notes. */
const REDUCED_STAGE = "main:not([hidden]) [data-stage][data-cramped]";
/** These scroll to their current line, or are used with the mouse. */
const SELF_SCROLLING = "[data-listing], [role=log], [role=menu], [role=dialog], [role=tabpanel]";

function isCrowded(content: HTMLElement): boolean {
  if (content.querySelector("[data-seeking]")) return false;
  const scrolls = (element: Element): boolean =>
    element.scrollHeight > element.clientHeight + SLACK_PX &&
    getComputedStyle(element).overflowY === "auto" &&
    !element.closest(SELF_SCROLLING) &&
    !element.querySelector(SELF_SCROLLING);
  return (
    content.querySelector(REDUCED_STAGE) !== null ||
    [...content.querySelectorAll("div")].some(scrolls)
  );
}

/** The scale only decreases, so that the picture does not jump. The returned function resets it. */
export function keepFitting(content: HTMLElement): () => void {
  const { style } = document.documentElement;
  const scales = [...SCALES];
  let timer: number | undefined;
  let frame = 0;

  function schedule(): void {
    timer ??= window.setTimeout(() => (frame = requestAnimationFrame(check)), SETTLE_MS);
  }

  /** One check can see a view that has not adapted to its new size yet, so it takes two. */
  let wasCrowded = false;
  function check(): void {
    timer = undefined;
    if (scales.length === 0 || !isCrowded(content)) {
      wasCrowded = false;
      return;
    }
    if (wasCrowded) style.setProperty("--lecture-scale", String(scales.shift()));
    wasCrowded = !wasCrowded;
    schedule();
  }

  const observer = new MutationObserver(schedule);
  observer.observe(content, { childList: true, subtree: true, attributeFilter: ["data-seeking"] });
  schedule();

  return () => {
    observer.disconnect();
    clearTimeout(timer);
    cancelAnimationFrame(frame);
    style.removeProperty("--lecture-scale");
  };
}
