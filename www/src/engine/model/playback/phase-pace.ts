// The pace of playback by phases. The steps up to the next key moment play while the caption of the
// last one is read, so a phase takes the same time with three servers as with nine.
import { SETTLED_US } from "../record/key-moments";
import type { BranchRecord } from "../record/branch-record";
import type { Story } from "../record/story";

/** The share of its story time that a step gets if it takes no time or has no effect. */
const MINOR_SHARE = 0.15;
/** Messages never travel more slowly than this, relative to story time. */
const RATE_MIN = 0.5;
/** The rate once the caption has been read. */
const RATE_AFTER_READING = 3;
/** The picture of a key moment stays until only this much reading time remains, in ms. */
const TRAVEL_MS = 1_700;

/** The share of its story time that the gap between two stops gets. */
function shareOf(record: BranchRecord, from: number, to: number): number {
  const before = record.frame(from);
  const frame = record.frame(to);
  if (!before || !frame) return 1;
  const isRetry = record.keyMoment(from)?.isQuiet === true && frame.ended.length > 0;
  const isInstant = frame.at_us === before.at_us && frame.sent.length === 0;
  return isRetry || isInstant ? MINOR_SHARE : 1;
}

/**
 * Returns the last step of the current phase, if a long wait without any step follows it. No key
 * moment can lie in that wait, so playback itself must switch to the situation.
 */
export function stepBeforeSilence(record: BranchRecord, position: number): number | null {
  const key = record.keyMoment(position);
  const next = record.keyMomentAfter(position);
  if (!key || key.isQuiet || !next || next.at_us - key.at_us < 2 * SETTLED_US) return null;
  const last = next.position - 1;
  const isSoon = (record.frame(last)?.at_us ?? 0) - key.at_us < SETTLED_US;
  return isSoon && record.situation(last)?.waits.length ? last : null;
}

/** Returns the rate in story ms per ms, given the reading time that remains. */
export function phaseRate(
  record: BranchRecord,
  story: Story,
  { position, now, isSituation }: { position: number; now: number; isSituation: boolean },
  readingMs: number,
): number {
  const next = story.stopAfter(position);
  if (next === null) return 1;
  const share = shareOf(record, story.stopAt(position), next);
  if (readingMs <= 0) return RATE_AFTER_READING / share;
  const silence = isSituation ? null : stepBeforeSilence(record, position);
  const target = silence ?? record.keyMomentAfter(position)?.position ?? story.end.position;
  const until = (stop: number): number => story.at(Math.min(stop, target));
  let distance = (until(next) - now) * share;
  for (let from = next; from < target;) {
    const to = story.stopAfter(from) ?? target;
    distance += (until(to) - story.at(from)) * shareOf(record, from, to);
    from = to;
  }
  // A situation has no picture of its own, and its timers need all the time to run down.
  const travelMs = isSituation ? Infinity : TRAVEL_MS;
  const isStill = readingMs > travelMs || distance / readingMs < RATE_MIN;
  return isStill ? 0 : distance / readingMs / share;
}
