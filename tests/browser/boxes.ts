// Measures elements, so that a test can state a property of the layout.
import type { Locator } from "playwright-core";

import { type Box, overlappingPairs } from "../../www/tests/support/overlap";

export type Point = { x: number; y: number };
/** A box, and what a failure calls it. */
export type Named = { name: string; box: Box };

/** Layouts round their edges to whole pixels. */
const ROUNDING_PX = 1;

/** A server must be large enough for a finger, and must not look lost in a wide window. */
export const serverWidthMin = (window: { width: number }): number =>
  Math.max(44, window.width / 20);

export async function boxOf(locator: Locator): Promise<Box> {
  const box = await locator.boundingBox();
  if (!box) throw new Error(`${String(locator)} is not visible`);
  return box;
}

export async function centerOf(locator: Locator): Promise<Point> {
  const { x, y, width, height } = await boxOf(locator);
  return { x: x + width / 2, y: y + height / 2 };
}

/** Measures all matching elements in one frame, and names each by its label or its text. */
export const boxesOf = (locator: Locator): Promise<Named[]> =>
  locator.evaluateAll((elements) =>
    elements.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return { name: element.ariaLabel ?? element.textContent, box: { x, y, width, height } };
    }),
  );

export const isInside = (inner: Box, outer: Box): boolean =>
  inner.x >= outer.x - ROUNDING_PX &&
  inner.y >= outer.y - ROUNDING_PX &&
  inner.x + inner.width <= outer.x + outer.width + ROUNDING_PX &&
  inner.y + inner.height <= outer.y + outer.height + ROUNDING_PX;

/** Describes each pair of boxes that overlap. */
export const overlapsAmong = (items: readonly Named[], tolerance = ROUNDING_PX): string[] =>
  overlappingPairs(items, tolerance).map(([a, b]) => `"${a.name}" overlaps "${b.name}"`);
