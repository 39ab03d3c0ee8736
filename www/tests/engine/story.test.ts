import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  FOLD_US,
  GAP_MAX_MS,
  GAP_MIN_MS,
  gapMs,
  lastNotAfter,
  LEAD_MIN_MS,
  SILENCE_US,
  Story,
} from "../../src/engine/model/record/story";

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

function storyOf(list: readonly Step[]): Story {
  const story = new Story();
  story.append(0, true);
  let now = 0;
  for (const { gap, shown, lead } of list) {
    now += gap;
    story.append(now, shown, lead);
  }
  return story;
}

function stopsOf(story: Story): number[] {
  const stops = [0];
  for (let next = story.stopAfter(0); next !== null; next = story.stopAfter(next)) stops.push(next);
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

  test("never shrinks as the gap grows", () => {
    fc.assert(
      fc.property(fc.nat(), fc.nat(), (a, b) => {
        expect(gapMs(Math.max(a, b))).toBeGreaterThanOrEqual(gapMs(Math.min(a, b)));
      }),
    );
  });
});

describe("story time", () => {
  test("and places are inverse at every stop", () => {
    fc.assert(
      fc.property(steps, fc.double({ min: 0, max: 1, noNaN: true }), (list, share) => {
        const story = storyOf(list);
        for (const stop of stopsOf(story)) {
          expect(story.place(story.at(stop))).toEqual({ position: stop, fraction: 0 });
        }
        const at = share * story.end.story;
        const place = story.place(at);
        expect(place.fraction).toBeGreaterThanOrEqual(0);
        expect(place.fraction).toBeLessThan(1);
        expect(story.of(place)).toBeCloseTo(at, 6);
      }),
    );
  });

  test("is monotone, as is simulated time", () => {
    const shares = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 2 });
    fc.assert(
      fc.property(steps, shares, (list, list2) => {
        const story = storyOf(list);
        const places = list2
          .sort((a, b) => a - b)
          .map((share) => story.place(share * story.end.story));
        places.reduce((before, after) => {
          expect(after.position).toBeGreaterThanOrEqual(before.position);
          expect(story.time(after)).toBeGreaterThanOrEqual(story.time(before));
          return after;
        });
        for (let position = 1; position < story.length; position += 1) {
          expect(story.at(position)).toBeGreaterThanOrEqual(story.at(position - 1));
        }
      }),
    );
  });

  test("of existing steps is unaffected by later ones", () => {
    fc.assert(
      fc.property(steps, steps, (first, later) => {
        const before = storyOf(first);
        const after = storyOf([...first, ...later]);
        for (let position = 0; position <= before.end.position; position += 1) {
          expect(after.at(position)).toBe(before.at(position));
        }
      }),
    );
  });

  test("is the same after truncating and appending again", () => {
    fc.assert(
      fc.property(steps, steps, fc.nat(), (list, other, where) => {
        const at = where % (list.length + 1);
        const straight = storyOf([...list.slice(0, at), ...other]);
        const cut = storyOf(list);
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
    const story = storyOf([
      { gap: 1_000, shown: true, lead: null },
      { gap: 6_000_000, shown: false, lead: null },
      { gap: 6_000_000, shown: false, lead: null },
      { gap: 5_000_000, shown: true, lead: null },
    ]);
    expect(stopsOf(story)).toEqual([0, 1, 3, 4]);
    expect(story.folds(Infinity).map((fold) => fold.length_us)).toEqual([17_000_000]);
    expect(story.folds(100)).toEqual([]);
    // A silence in progress counts only up to the cursor.
    const [fold] = story.folds(story.at(3));
    expect(fold).toMatchObject({ from_us: 1_000, length_us: 12_000_000, until: 4 });
    expect(story.silentTail).toBe(0);
  });

  test("passes in real time while a message is held", () => {
    const story = new Story();
    story.append(0, true);
    story.append(6_600_000, true, null, true);
    story.append(6_601_000, true, null, true);
    story.append(13_201_000, true);
    expect([story.at(1), story.at(2), story.at(3)]).toEqual([
      6_600,
      6_600 + GAP_MIN_MS,
      6_600 + GAP_MIN_MS + GAP_MAX_MS,
    ]);
    // Nothing is folded.
    expect(story.folds(Infinity).map((fold) => fold.length_us)).toEqual([6_600_000]);
    // Time is linear within the gap.
    expect(story.time(story.place(3_300))).toBeCloseTo(3_300_000, -2);
  });

  test("folds no silence while a message is held", () => {
    const story = new Story();
    story.append(0, true);
    story.append(20_000_000, true);
    story.append(30_000_000, false, null, true);
    story.append(40_000_000, false, null, true);
    story.append(45_000_000, true, null, true);
    expect([2, 3, 4].map((position) => story.at(position) - story.at(position - 1))).toEqual([
      10_000, 10_000, 5_000,
    ]);
    // The earlier silence is unchanged.
    expect(story.folds(Infinity).map((fold) => fold.length_us)).toEqual([20_000_000]);
  });

  test("ends with the last step of a closed branch", () => {
    const story = storyOf([
      { gap: 1_000, shown: true, lead: null },
      { gap: 10_000, shown: false, lead: null },
    ]);
    expect(story.end.position).toBe(1);
    story.close();
    expect(story.end.position).toBe(2);
    const { end } = story;
    story.close();
    expect(story.end).toEqual(end);
    story.append(12_000, true);
    expect(stopsOf(story)).toEqual([0, 1, 2, 3]);
  });

  test("places an action where the user performed it", () => {
    const story = storyOf([
      { gap: 0, shown: true, lead: 500 },
      { gap: 0, shown: true, lead: 5 },
    ]);
    expect([story.at(1), story.at(2)]).toEqual([500, 500 + LEAD_MIN_MS]);
  });
});

test("lastNotAfter finds the last element that is not greater", () => {
  fc.assert(
    fc.property(fc.array(fc.nat(30)), fc.nat(30), (list, value) => {
      const sorted = list.sort((a, b) => a - b);
      expect(lastNotAfter(sorted, value)).toBe(sorted.filter((one) => one <= value).length - 1);
    }),
  );
});
