import fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  advance,
  AHEAD_MS,
  allSilent,
  clampSpeed,
  SPEED_MAX,
  SPEED_MIN,
  wantsMore,
} from "../../src/engine/model/playback/playback-speed";
import { SILENCE_US, SILENCES_MAX, TimeMap } from "../../src/engine/model/record/time-map";

const number = fc.double({ min: 0, max: 5_000, noNaN: true });

describe("playback", () => {
  test("never moves backwards, past the end, or while paused", () => {
    fc.assert(
      fc.property(
        fc.boolean(),
        number,
        number,
        number,
        fc.boolean(),
        (playing, display_ms, dt, end, done) => {
          const before = { playing, speed: 1, display_ms };
          const after = advance(before, dt, end, done);
          if (!playing) {
            expect(after).toEqual(before);
            return;
          }
          expect(after.display_ms).toBeGreaterThanOrEqual(display_ms);
          expect(after.display_ms).toBeLessThanOrEqual(Math.max(display_ms, end));
          expect(after.playing).toBe(after.display_ms < end || !done);
        },
      ),
    );
  });

  test("follows the speed, but does not jump after the page was hidden", () => {
    const play = { playing: true, speed: 2, display_ms: 10 };
    expect(advance(play, 16, 1_000, false).display_ms).toBe(42);
    expect(advance(play, 60_000, 1_000, false).display_ms).toBe(210);
    expect(advance(play, -5, 1_000, false).display_ms).toBe(10);
  });

  test("waits at the end for more steps, and stops if there are none", () => {
    const play = { playing: true, speed: 1, display_ms: 95 };
    expect(advance(play, 16, 100, false)).toMatchObject({ display_ms: 100, playing: true });
    expect(advance(play, 16, 100, true)).toMatchObject({ display_ms: 100, playing: false });
  });

  test("clamps the speed", () => {
    expect([0, 1, 99, NaN, Infinity].map(clampSpeed)).toEqual([SPEED_MIN, 1, SPEED_MAX, 1, 1]);
  });
});

function timeMapOf(count: number, gap: number, shown = true): TimeMap {
  const timeMap = new TimeMap();
  for (let n = 0; n <= count; n += 1) timeMap.append(n * gap, shown);
  return timeMap;
}

describe("simulating ahead", () => {
  test("starts when less than three seconds remain", () => {
    const timeMap = timeMapOf(100, 2_000);
    const near = timeMap.end.display_ms - AHEAD_MS;
    expect(wantsMore(timeMap, timeMap.place(near).position, near, 1)).toBe(false);
    expect(wantsMore(timeMap, timeMap.place(near + 1).position, near + 1, 1)).toBe(true);
    expect(wantsMore(timeMap, timeMap.place(near).position, near, 2)).toBe(true);
  });

  test("ends 2,000 steps or ten seconds ahead", () => {
    expect(wantsMore(timeMapOf(2_001, 1, false), 0, 0, 1)).toBe(false);
    expect(wantsMore(timeMapOf(5, 2_000_000, false), 0, 0, 1)).toBe(false);
    expect(wantsMore(timeMapOf(5, 1_000, false), 0, 0, 1)).toBe(true);
  });

  test("ends after a long silence, counted from the start of playback", () => {
    const timeMap = timeMapOf(SILENCES_MAX + 1, SILENCE_US, false);
    expect(allSilent(timeMap, 0)).toBe(true);
    expect(allSilent(timeMap, timeMap.stopCount)).toBe(false);
    timeMap.append(timeMap.lastTime + 1, true);
    expect(allSilent(timeMap, 0)).toBe(false);
  });
});
