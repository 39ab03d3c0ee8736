import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  FOLD_US,
  GAP_MAX_MS,
  GAP_MIN_MS,
  gapMs,
  LEAD_MIN_MS,
  SILENCE_US,
  TimeMap,
} from "../../src/engine/model/record/time-map";
import { lastNotAfter } from "../../src/engine/model/record/track";

/** Random gaps between steps, and whether each step is a stop. */
const steps = fc.array(
  fc.record({
    gap: fc.oneof(fc.constant(0), fc.nat(3_000), fc.nat(2_000_000), fc.nat(3 * SILENCE_US)),
    shown: fc.boolean(),
    lead: fc.option(fc.nat(900), { freq: 10 }),
  }),
  { maxLength: 60 },
);
type Step = { gap: number; shown: boolean; lead: number | null };

function timeMapOf(list: readonly Step[]): TimeMap {
  const timeMap = new TimeMap();
  timeMap.append(0, true);
  let now = 0;
  for (const { gap, shown, lead } of list) {
    now += gap;
    timeMap.append(now, shown, lead);
  }
  return timeMap;
}

function stopsOf(timeMap: TimeMap): number[] {
  const stops = [0];
  for (let next = timeMap.stopAfter(0); next !== null; next = timeMap.stopAfter(next))
    stops.push(next);
  return stops;
}

describe("the width of a gap", () => {
  test("grows with the logarithm of the time, between two bounds", () => {
    expect(gapMs(0)).toBe(GAP_MIN_MS);
    expect(gapMs(2_000)).toBe(GAP_MIN_MS);
    expect(gapMs(10_000)).toBeCloseTo(120 * Math.log2(6), 9);
    expect(gapMs(60_000_000)).toBe(GAP_MAX_MS);
    expect(gapMs(FOLD_US)).toBeCloseTo(GAP_MAX_MS, 3);
    expect(gapMs(FOLD_US / 2)).toBeLessThan(GAP_MAX_MS);
  });

  test("never shrinks as the gap grows", async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.nat(), (a, b) => {
        expect(gapMs(Math.max(a, b))).toBeGreaterThanOrEqual(gapMs(Math.min(a, b)));
      }),
    );
  });
});

describe("display time", () => {
  test("and places are inverse at every stop", async () => {
    await fc.assert(
      fc.property(steps, fc.double({ min: 0, max: 1, noNaN: true }), (list, share) => {
        const timeMap = timeMapOf(list);
        for (const stop of stopsOf(timeMap)) {
          expect(timeMap.place(timeMap.at(stop))).toEqual({ position: stop, fraction: 0 });
        }
        const at = share * timeMap.end.display_ms;
        const place = timeMap.place(at);
        expect(place.fraction).toBeGreaterThanOrEqual(0);
        expect(place.fraction).toBeLessThan(1);
        expect(timeMap.of(place)).toBeCloseTo(at, 6);
      }),
    );
  });

  test("is monotone, as is simulated time", async () => {
    const shares = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 2 });
    await fc.assert(
      fc.property(steps, shares, (list, list2) => {
        const timeMap = timeMapOf(list);
        const places = list2
          .sort((a, b) => a - b)
          .map((share) => timeMap.place(share * timeMap.end.display_ms));
        places.reduce((before, after) => {
          expect(after.position).toBeGreaterThanOrEqual(before.position);
          expect(timeMap.time(after)).toBeGreaterThanOrEqual(timeMap.time(before));
          return after;
        });
        for (let position = 1; position < timeMap.length; position += 1) {
          expect(timeMap.at(position)).toBeGreaterThanOrEqual(timeMap.at(position - 1));
        }
      }),
    );
  });

  test("of existing steps is unaffected by later ones", async () => {
    await fc.assert(
      fc.property(steps, steps, (first, later) => {
        const before = timeMapOf(first);
        const after = timeMapOf([...first, ...later]);
        for (let position = 0; position <= before.end.position; position += 1) {
          expect(after.at(position)).toBe(before.at(position));
        }
      }),
    );
  });

  test("is the same after truncating and appending again", async () => {
    await fc.assert(
      fc.property(steps, steps, fc.nat(), (list, other, where) => {
        const at = where % (list.length + 1);
        const straight = timeMapOf([...list.slice(0, at), ...other]);
        const cut = timeMapOf(list);
        const fork = cut.fork(at);
        cut.truncate(at);
        let now = list.slice(0, at).reduce((sum, { gap }) => sum + gap, 0);
        for (const { gap, shown, lead } of other) {
          now += gap;
          cut.append(now, shown, lead);
          fork.append(now, shown, lead);
        }
        for (let position = 0; position < straight.length; position += 1) {
          expect(cut.at(position)).toBe(straight.at(position));
          expect(fork.at(position)).toBe(straight.at(position));
        }
        expect(fork.end).toEqual(straight.end);
      }),
    );
  });

  test("adds a stop after a long silence, and folds the silence", () => {
    const timeMap = timeMapOf([
      { gap: 1_000, shown: true, lead: null },
      { gap: 6_000_000, shown: false, lead: null },
      { gap: 6_000_000, shown: false, lead: null },
      { gap: 5_000_000, shown: true, lead: null },
    ]);
    expect(stopsOf(timeMap)).toEqual([0, 1, 3, 4]);
    expect(timeMap.folds(Infinity).map((fold) => fold.length_us)).toEqual([17_000_000]);
    expect(timeMap.folds(100)).toEqual([]);
    // A silence in progress counts only up to the cursor.
    const [fold] = timeMap.folds(timeMap.at(3));
    expect(fold).toMatchObject({ from_us: 1_000, length_us: 12_000_000, until: 4 });
    expect(timeMap.silentTail).toBe(0);
  });

  test("passes in real time while a message is held", () => {
    const timeMap = new TimeMap();
    timeMap.append(0, true);
    timeMap.append(6_600_000, true, null, true);
    timeMap.append(6_601_000, true, null, true);
    timeMap.append(13_201_000, true);
    expect([timeMap.at(1), timeMap.at(2), timeMap.at(3)]).toEqual([
      6_600,
      6_600 + GAP_MIN_MS,
      6_600 + GAP_MIN_MS + GAP_MAX_MS,
    ]);
    // Nothing is folded.
    expect(timeMap.folds(Infinity).map((fold) => fold.length_us)).toEqual([6_600_000]);
    // Time is linear within the gap.
    expect(timeMap.time(timeMap.place(3_300))).toBeCloseTo(3_300_000, -2);
  });

  test("folds no silence while a message is held", () => {
    const timeMap = new TimeMap();
    timeMap.append(0, true);
    timeMap.append(20_000_000, true);
    timeMap.append(30_000_000, false, null, true);
    timeMap.append(40_000_000, false, null, true);
    timeMap.append(45_000_000, true, null, true);
    expect([2, 3, 4].map((position) => timeMap.at(position) - timeMap.at(position - 1))).toEqual([
      10_000, 10_000, 5_000,
    ]);
    // The earlier silence is unchanged.
    expect(timeMap.folds(Infinity).map((fold) => fold.length_us)).toEqual([20_000_000]);
  });

  test("ends with the last step of a closed branch", () => {
    const timeMap = timeMapOf([
      { gap: 1_000, shown: true, lead: null },
      { gap: 10_000, shown: false, lead: null },
    ]);
    expect(timeMap.end.position).toBe(1);
    timeMap.close();
    expect(timeMap.end.position).toBe(2);
    const { end } = timeMap;
    timeMap.close();
    expect(timeMap.end).toEqual(end);
    timeMap.append(12_000, true);
    expect(stopsOf(timeMap)).toEqual([0, 1, 2, 3]);
  });

  test("places an action where the user performed it", () => {
    const timeMap = timeMapOf([
      { gap: 0, shown: true, lead: 500 },
      { gap: 0, shown: true, lead: 5 },
    ]);
    expect([timeMap.at(1), timeMap.at(2)]).toEqual([500, 500 + LEAD_MIN_MS]);
  });
});

test("lastNotAfter finds the last element that is not greater", async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(30)), fc.nat(30), (list, value) => {
      const sorted = list.sort((a, b) => a - b);
      expect(lastNotAfter(sorted, value)).toBe(sorted.filter((one) => one <= value).length - 1);
    }),
  );
});
