// A message that is held for too long is lost with its connection. Playback pauses to warn of that.
import type { LabView } from "../../engine/model/api";

const SECOND_US = 1_000_000;
/** A shorter idle period would be over before the user had read the warning. */
const WARNING_MIN_US = 3 * SECOND_US;

/** Returns the seconds until the next event in the look-ahead, or null if it comes soon. */
export function idleSecondsAhead(position: number, frameAt: LabView["frameAt"]): number | null {
  const start_us = frameAt(position)?.at_us;
  if (start_us === undefined) return null;
  let end_us = start_us;
  for (let next = position + 1; ; next += 1) {
    const frame = frameAt(next);
    if (!frame) break;
    end_us = frame.at_us;
    if ((frame.narration.length > 0 && !frame.noise) || frame.mark !== null) break;
  }
  return end_us - start_us < WARNING_MIN_US ? null : Math.floor((end_us - start_us) / SECOND_US);
}
