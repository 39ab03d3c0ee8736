// The layout that fits the window. Style sheets use the same breakpoints.
import { MediaQuery } from "svelte/reactivity";

const atLeastTablet = new MediaQuery("min-width: 45em");
const atLeastDesktop = new MediaQuery("min-width: 80em");
const coarsePointer = new MediaQuery("pointer: coarse");

/** Reactive. */
export const viewport = {
  /** Under 720 px: the inspector is a bottom sheet. */
  get phone(): boolean {
    return !atLeastTablet.current;
  },
  /** From 1280 px: the inspector has a column of its own. In between, it overlays the stage. */
  get wide(): boolean {
    return atLeastDesktop.current;
  },
  /** True if controls have the size for a finger. */
  get touch(): boolean {
    return coarsePointer.current || !atLeastTablet.current;
  },
};

/** The root font size, which follows the window, the text size setting and presentation mode. */
export function remInPixels(): number {
  return parseFloat(getComputedStyle(document.documentElement).fontSize);
}
