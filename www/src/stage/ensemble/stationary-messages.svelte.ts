// Finds the messages that are stationary during playback, for example while a caption is read.
import { untrack } from "svelte";

import type { FlightNow } from "../../engine/model/picture/picture";
import { type Progress, progressOf, STATIONARY_MS, stationarySince } from "./moving-messages";

const NONE = progressOf([]);

/** `current` changes whenever another message has stopped. Call it while a component initializes. */
export function followStationary(
  flights: () => readonly FlightNow[],
  isPlaying: () => boolean,
): { readonly current: Progress } {
  let stationary = $state.raw(NONE);

  // The timer also runs while the stage fades out, when its derived values must not be read.
  let latest = untrack(flights);
  $effect.pre(() => {
    latest = flights();
  });

  $effect(() => {
    if (!isPlaying()) return;
    let before = progressOf(latest);
    const timer = setInterval(() => {
      const found = stationarySince(before, latest);
      if ([...found].some(([id, progress]) => stationary.get(id) !== progress)) stationary = found;
      before = progressOf(latest);
    }, STATIONARY_MS);
    return () => {
      clearInterval(timer);
      stationary = NONE;
    };
  });

  return {
    get current() {
      return stationary;
    },
  };
}
