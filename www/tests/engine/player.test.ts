import { describe, expect, test } from "vitest";
import {
  AHEAD_MS,
  clampSpeed,
  SPEED_MAX,
  SPEED_MIN,
  wantsMore,
} from "../../src/engine/model/playback/playback-speed";
import { NEXT_FRAME, SegmentPlayer } from "../../src/engine/model/playback/segment-player";
import { TimeMap } from "../../src/engine/model/record/time-map";
import { drawFrames, stubFrames } from "../support/animation-frames";

describe("the player", () => {
  test("carries the rest of a frame into the next segment, unless that must be drawn", () => {
    const shown: string[] = [];
    const segment = (name: string) => ({
      ms: 100,
      show: (share: number) => shown.push(`${name} ${share}`),
    });
    const player = new SegmentPlayer(function* () {
      yield* [segment("a"), segment("b"), NEXT_FRAME, segment("c")];
    });
    expect([150, 90, 20, 80].map((ms) => player.advance(ms))).toEqual([true, true, true, false]);
    expect(shown).toEqual(["a 1", "b 0.5", "b 1", "c 0.2", "c 1"]);
  });

  test("follows the speed, does not jump after the page was hidden, and resumes its plan", () => {
    stubFrames();
    let ms = 0;
    const player = new SegmentPlayer(
      function* () {
        yield { ms: 1_000, show: (share) => (ms = Math.round(share * 1_000)) };
      },
      () => 2,
    );
    const at = (now: number) => {
      drawFrames(now);
      return ms;
    };
    player.run();
    expect([0, 16, 60_000].map(at)).toEqual([0, 32, 232]);
    player.stop();
    expect(at(60_016)).toBe(232);
    player.run();
    expect([70_000, 70_010].map(at)).toEqual([232, 252]);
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
});
