// Where a tooltip stands.
import { describe, expect, test } from "vitest";

import { centerOf, fitsIn } from "../../src/stage/ensemble/geometry";
import { placeTooltip } from "../../src/stage/tooltips/place";
import { overlap } from "../support/overlap";

describe("a tooltip", () => {
  const [view, size] = [
    { width: 800, height: 600 },
    { width: 200, height: 60 },
  ];
  const target = { x: 380, y: 300, width: 40, height: 40 };

  test("goes above its target, unless it would cover something there", () => {
    const above = { ...placeTooltip(target, size, view), ...size };
    expect(above.y + above.height).toBeLessThanOrEqual(target.y);
    expect(centerOf(above).x).toBe(centerOf(target).x);
    const card = { x: 200, y: 200, width: 400, height: 90 };
    const box = { ...placeTooltip(target, size, view, [card]), ...size };
    expect([card, target].some((other) => overlap(box, other))).toBe(false);
  });

  test("stays in the window", () => {
    const corner = { ...target, x: 0, y: 0 };
    const box = { ...placeTooltip(corner, size, view), ...size };
    expect([fitsIn(box, view), overlap(box, corner)]).toEqual([true, false]);
  });
});
