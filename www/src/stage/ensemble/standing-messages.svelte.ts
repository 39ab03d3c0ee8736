// Notices the messages that stand still although the run plays, such as while a caption is read.
import { untrack } from "svelte";

import type { FlightNow } from "../../engine/model/picture/picture";
import { type Progress, progressOf, STANDING_MS, standingSince } from "./moving-messages";

const NONE = progressOf([]);

/** `current` changes whenever another message has stopped. Call it while a component initializes. */
export function followStanding(
  flights: () => readonly FlightNow[],
  isPlaying: () => boolean,
): { readonly current: Progress } {
  let standing = $state.raw(NONE);

  // The timer also runs while the stage fades out, when its derived values must not be read.
  let latest = untrack(flights);
  $effect.pre(() => {
    latest = flights();
  });

  $effect(() => {
    if (!isPlaying()) return;
    let before = progressOf(latest);
    const timer = setInterval(() => {
      const found = standingSince(before, latest);
      if ([...found].some(([id, progress]) => standing.get(id) !== progress)) standing = found;
      before = progressOf(latest);
    }, STANDING_MS);
    return () => {
      clearInterval(timer);
      standing = NONE;
    };
  });

  return {
    get current() {
      return standing;
    },
  };
}
