// The stage while its pieces slide to the sides of a partition.
import { expect, test } from "vitest";

import { between } from "../src/stage/ensemble/geometry";
import { cellOf, type Layout, layOut } from "../src/stage/ensemble/layout";
import { trackBetween } from "../src/stage/ensemble/link-routes";
import { partlyMoved } from "../src/stage/ensemble/moving-layout.svelte";
import { defined } from "./support/defined";

function ringOf(...sides: string[][]): Layout {
  const seats = sides.flatMap((hosts, side) =>
    hosts.map((host) => ({ host, side, isClient: false, site: null, home: null, hasColumn: true })),
  );
  return defined(
    layOut({
      width: 1300,
      height: 380,
      arrangement: "ring",
      seats,
      otherSeats: [],
      column: null,
      countLines: 1,
      corners: [0, 0],
      present: false,
    }),
  );
}

function bendOf(layout: Layout, a: string, b: string) {
  const { from, via, to } = defined(trackBetween(layout, a, b));
  const middle = between(from, to, 0.5);
  return { x: via.x - middle.x, y: via.y - middle.y };
}

test("a link follows its sliding pieces, and keeps its bend", () => {
  const before = ringOf(["s1", "s2", "s3", "s4", "s5"]);
  const after = ringOf(["s1", "s3", "s5"], ["s2", "s4"]);
  for (const share of [0, 0.25, 0.5, 0.75]) {
    const sliding = partlyMoved(before, after, share);
    for (const host of ["s1", "s2", "s3", "s4"]) {
      expect(trackBetween(sliding, host, "s5")?.from).toEqual(cellOf(sliding, host)?.anchor);
      const [bend, atRest] = [bendOf(sliding, host, "s5"), bendOf(after, host, "s5")];
      expect(bend.x).toBeCloseTo(atRest.x);
      expect(bend.y).toBeCloseTo(atRest.y);
    }
  }
});
