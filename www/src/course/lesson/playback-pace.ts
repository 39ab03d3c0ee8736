// Decides how long each part of a lesson's prepared run takes on screen.
import type { MessageFrame } from "../../engine/types";
import { readingMs } from "../../i18n/reading-time";
import type { BranchRecord, Life } from "../../engine/model/record/branch-record";
import { gapMs, type TimeMap } from "../../engine/model/record/time-map";
import { type Segment, type Timing, travelOf } from "../clips/timing";
import { type Cue, cuesOf, cueText } from "./caption-cues";
import { MESSAGE_PARTS, type Part, showsTimers } from "./directives";
import type { Pace } from "./layout";

/** A part of a run, with its captions and its timing. */
export type Clip = Timing & { pace: Pace; cues: Cue[] };

/** The travel time of a message that a caption is about. Any other takes half as long. */
const HOP_MS = { full: 800, outline: 600 };
/** The messages between two captions together take at most this many times as long. */
const HOPS_MAX = 3;
/** The share of its reading time for which a decision's caption stays. */
const READING = { full: 0.8, outline: 0.75 };
const SUPPORTING_SHARE = 0.75;
const ACTION_MS = 1_100;
const PAUSE_MIN_MS = 300;
/** A stretch of at least this much simulated time is announced as a fast-forward. */
const SKIP_US = 1_000_000;
/** The duration of a fast-forward, without and with the rings of the timers. */
const SKIP_MS = 1_400;
const DRAIN_MS = 4_000;
/** A shorter wait is slowed down by this factor, up to a limit. */
const WAIT_FACTOR = 3;
const WAIT_MAX_MS = 600;
/** The display time in which a message reaches the place where it is held or blocked. */
const APPROACH = gapMs(10_000);

const REPLICATION: ReadonlySet<Part> = new Set(["sync", "broadcast"]);

const speedOf = ({ speed }: Pace): "full" | "outline" => (speed === "full" ? speed : "outline");

export const isClient = (host: string): boolean => host.startsWith("c");

/** Returns true if the view of the servers draws a message. */
export function showsMessage(
  { from, to, family, acknowledges }: MessageFrame,
  parts: ReadonlySet<Part>,
): boolean {
  if (isClient(from) || isClient(to)) return parts.has("clients");
  // The leader ignores this ACK, which would still be in flight when a synchronization has ended.
  if (acknowledges === "UPTODATE") return false;
  const own = MESSAGE_PARTS.find((part) => part === family);
  return own ? parts.has(own) : MESSAGE_PARTS.some((part) => parts.has(part));
}

/** Returns true if the step's view draws a message. */
export function drawsMessage(message: MessageFrame, { view = "servers", parts }: Pace): boolean {
  if (view === "logs") return showsMessage(message, REPLICATION);
  return view === "servers" ? showsMessage(message, parts) : view === "diagram";
}

/** The messages that are drawn at some point from one position to another. */
export function drawnMessages(record: BranchRecord, from: number, to: number, pace: Pace): Life[] {
  return record.lives.filter(
    ({ flight, sent, end }) =>
      !flight.quiet && sent <= to && (end ?? Infinity) > from && drawsMessage(flight, pace),
  );
}

/** The ranges of display time in which a message moves. */
function tripsOf({ sent, end, lost, holds, cuts }: Life, timeMap: TimeMap): [number, number][] {
  const stops = [...holds, ...cuts];
  const arrival = end === null || lost ? null : timeMap.at(end);
  if (stops.length === 0 && arrival !== null) return [[timeMap.at(sent), arrival]];
  const approach: [number, number] = [timeMap.at(sent), timeMap.at(sent) + APPROACH];
  const freed = Math.max(sent, ...stops.map(({ to }) => to ?? sent));
  return arrival === null ? [approach] : [approach, [timeMap.at(freed), arrival]];
}

export function planClip(record: BranchRecord, from: number, to: number, pace: Pace): Clip {
  const timeMap = record.timeMap(false);
  const messages = drawnMessages(record, from, to, pace);
  // A message that is already on its way keeps the caption with which it was sent.
  const isUnderWay = messages.some(({ sent }) => sent === from);
  const cues = cuesOf(record, [from, to], pace, isUnderWay);
  const captioned = new Set(
    cues.flatMap(({ actions, events }) => [...actions, ...events].map(({ position }) => position)),
  );
  const hop = HOP_MS[speedOf(pace)] * (pace.view === "logs" ? 1.5 : 1);
  const trips = messages.flatMap((life) => {
    const ms = captioned.has(life.sent) || captioned.has(life.end ?? -1) ? hop : hop / 2;
    return tripsOf(life, timeMap).map(([start, end]) => ({ start, end, rate: ms / (end - start) }));
  });

  const positions = new Set([to, ...cues.map(({ position }) => position)]);
  for (const { sent, end } of messages) positions.add(sent).add(end ?? to);
  for (let at = timeMap.stopAfter(from); at !== null && at < to; at = timeMap.stopAfter(at)) {
    positions.add(at);
  }
  const moves = [...positions].filter((at) => at > from && at <= to).sort((a, b) => a - b);
  const segments = [from, ...moves].map((position, index, all): Segment => {
    const begin = timeMap.at(all[index - 1] ?? from);
    const finish = timeMap.at(position);
    const times = trips.map(({ start, end, rate }) => {
      const overlap = Math.min(finish, end) - Math.max(begin, start);
      return overlap > 0 ? overlap * rate : 0;
    });
    return { position, travel: Math.max(0, ...times), pause: 0, skipsFrom_us: null };
  });

  const timeAt = (position: number): number => record.frame(position)?.at_us ?? 0;
  const starts = [...new Set([from, ...cues.map(({ position }) => position)])];
  for (const [index, start] of starts.entries()) {
    const end = starts[index + 1] ?? to;
    const [first, ...leg] = segments.filter(({ position }) => position >= start && position <= end);
    const excess = travelOf(leg) / (hop * HOPS_MAX);
    if (excess > 1) for (const segment of leg) segment.travel /= excess;
    addWaits(leg, timeAt(start), timeAt, pace);
    const cue = cues.find(({ position }) => position === start);
    if (!cue || !first || start === from) continue;
    // The caption stays while the next messages move, unless a fast-forward replaces it.
    const skip = leg.findIndex(({ skipsFrom_us }) => skipsFrom_us !== null);
    const moving = travelOf(skip < 0 ? leg : leg.slice(0, skip));
    first.pause = Math.max(PAUSE_MIN_MS, captionMs(record, cue, pace) - moving);
  }
  return { from, to, pace, cues, segments };
}

function captionMs(record: BranchRecord, cue: Cue, pace: Pace): number {
  const share = cue.events[0]?.isDecisive === false ? SUPPORTING_SHARE : 1;
  const ms = readingMs(cueText(record, cue, pace)) * READING[speedOf(pace)] * share;
  return cue.actions.length > 0 ? Math.max(ACTION_MS, ms) : ms;
}

/** Gives the simulated time between two captions its share of the screen time. */
function addWaits(
  leg: readonly Segment[],
  from_us: number,
  timeAt: (position: number) => number,
  { parts }: Pace,
): void {
  const times = [from_us, ...leg.map(({ position }) => timeAt(position))];
  const gaps = leg.map((_, index) => (times[index + 1] ?? 0) - (times[index] ?? 0));
  const total_us = (times.at(-1) ?? 0) - from_us;
  if (total_us === 0) return;
  const isSkip = total_us >= SKIP_US;
  const drain = Math.min(DRAIN_MS, total_us / 1000);
  const skip = showsTimers(parts) ? Math.max(SKIP_MS, drain) : SKIP_MS;
  const ms = isSkip ? skip : Math.min(WAIT_MAX_MS, (total_us / 1000) * WAIT_FACTOR);
  const isLong = (gap: number): boolean => gap >= total_us / leg.length;
  const first = gaps.findIndex(isLong);
  const last = gaps.findLastIndex(isLong);
  for (const [index, segment] of leg.entries()) {
    segment.travel = Math.max(segment.travel, (ms * (gaps[index] ?? 0)) / total_us);
    if (isSkip && index >= first && index <= last) segment.skipsFrom_us = from_us;
  }
}
