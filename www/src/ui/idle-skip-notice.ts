// Detects idle time that playback has just skipped, so that the caption can explain the clock's jump.
import type { LabView } from "../engine/model/api";

type Playback = Pick<LabView, "folds" | "displayNow" | "picture">;

const SECOND_US = 1_000_000;

/** Returns the idle seconds just before or since the current caption, or null if under a second. */
export function skippedSeconds({ folds, displayNow, picture }: Playback): number | null {
  const last = folds.findLast(({ display_ms }) => display_ms <= displayNow);
  if (!last || !picture || last.until < (picture.narrated?.position ?? 0)) return null;
  const seconds = Math.round(Math.min(last.length_us, picture.at_us - last.from_us) / SECOND_US);
  return seconds > 0 ? seconds : null;
}

/** Like `skippedSeconds`, but stops reporting an idle period once the user has acted in it. */
export function createSkipNotice(): (lab: Playback & Pick<LabView, "editCount">) => number | null {
  let reported: { from_us: number; actions: number } | null = null;
  return (lab) => {
    // Without folds, the caller need not depend on the cursor.
    if (lab.folds.length === 0) return null;
    const seconds = skippedSeconds(lab);
    const from_us = lab.folds.findLast(({ display_ms }) => display_ms <= lab.displayNow)?.from_us;
    if (seconds === null || from_us === undefined) return null;
    if (reported?.from_us !== from_us) reported = { from_us, actions: lab.editCount };
    return reported.actions === lab.editCount ? seconds : null;
  };
}
