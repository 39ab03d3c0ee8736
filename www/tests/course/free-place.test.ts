// Where a story's offer stands on a crowded stage.
import { expect, test } from "vitest";

import { freePlace } from "../../src/course/story-player/free-place";
import type { Scene } from "../../src/stage/ensemble/scene-items";
import type { Box } from "../../src/stage/pieces/marks";

const STAGE = { width: 400, height: 600 };
const BUTTON = { width: 96, height: 40 };
const HOST = { x: 40, y: 550, width: 40, height: 40 };

/** Only the top of the stage is free, and a row of this height at the bottom, beside the host. */
function placeWithRow(height: number): Box | null {
  const reserved = [{ x: 0, y: 100, width: STAGE.width, height: 500 - height }];
  const layout = { ...STAGE, reserved };
  const scene = { layout, hosts: [{ boxes: [HOST] }], notes: [], links: [], arrows: [] };
  return freePlace(HOST, BUTTON, scene as unknown as Scene, []);
}

test("an offer takes a tight place at its host rather than a wide one across the stage", () => {
  expect(placeWithRow(46)).toEqual({ x: 88, y: 560, ...BUTTON });
});

test("an offer without room near its host has no place", () => {
  expect(placeWithRow(30)).toBeNull();
});
