import type { Attachment } from "svelte/attachments";

import { remInPixels } from "./viewport.svelte";
import type { Anchor } from "./views";

/** The size of an element in layout units. A unit is 1/16 rem, so it scales with the window. */
export type Size = { width: number; height: number; pixelsPerUnit: number };

export const UNMEASURED: Size = { width: 0, height: 0, pixelsPerUnit: 1 };

/** Converts layout units to a CSS length. */
export const rem = (units: number): string => `${units / 16}rem`;

export function anchorOf(element: Element): Anchor {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
}

/** The smallest rectangle that contains all elements. */
export function boundsOf(elements: readonly Element[]): Anchor {
  const boxes = elements.map((element) => element.getBoundingClientRect());
  const x = Math.min(...boxes.map(({ left }) => left));
  const y = Math.min(...boxes.map(({ top }) => top));
  const width = Math.max(...boxes.map(({ right }) => right)) - x;
  return { x, y, width, height: Math.max(...boxes.map(({ bottom }) => bottom)) - y };
}

/** Reports the element's inner size when it is mounted and whenever the size changes. */
export function measure(report: (size: Size) => void): Attachment<HTMLElement> {
  return (element) => {
    const update = (): void => {
      const pixelsPerUnit = remInPixels() / 16;
      const width = Math.floor(element.clientWidth / pixelsPerUnit);
      const height = Math.floor(element.clientHeight / pixelsPerUnit);
      report({ width, height, pixelsPerUnit });
    };
    const observer = new ResizeObserver(update);
    observer.observe(element);
    update();
    return () => observer.disconnect();
  };
}
