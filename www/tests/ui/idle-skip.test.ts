// The caption's note on skipped idle time.
import { expect, test } from "vitest";

import type { Picture } from "../../src/engine/model/picture/picture";
import { createSkipNotice, skippedSeconds } from "../../src/ui/idle-skip-notice";

const folds = [{ display_ms: 500, from_us: 1_000_000, length_us: 9_400_000, until: 40 }];
const pictureAt = (position: number, at_us: number): Picture =>
  ({ at_us, narrated: { position } }) as Picture;

test("reports the idle time so far, until the caption after it is replaced", () => {
  const at = (position: number, at_us: number, displayNow: number): number | null =>
    skippedSeconds({ folds, displayNow, picture: pictureAt(position, at_us) });
  expect(at(30, 1_000_000, 400)).toBeNull();
  expect(at(30, 5_000_000, 900)).toBe(4);
  expect(at(40, 10_400_000, 900)).toBe(9);
  expect(at(40, 10_900_000, 1_400)).toBe(9);
  expect(at(41, 10_900_000, 1_500)).toBeNull();
});

test("does not report the same idle time again after the user has acted", () => {
  const notice = createSkipNotice();
  const at = (position: number, editCount: number): number | null =>
    notice({ folds, displayNow: 900, editCount, picture: pictureAt(position, 10_400_000) });
  expect([at(30, 1), at(40, 1), at(40, 2)]).toEqual([9, 9, null]);
});
