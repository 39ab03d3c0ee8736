// The zoomed-out space-time diagram: message counts per host and interval, and the main markers.
import type { MessageFrame, Host, TimelineMark } from "../../types";
import type { Times } from "../reruns/comparison";
import type { BranchRecord } from "../record/branch-record";

/** Counts the messages that each host sent in `count` intervals of `step` display ms from `from`. */
export function densityOf(
  record: BranchRecord,
  times: Times,
  { from, step, count }: { from: number; step: number; count: number },
  shows: (flight: MessageFrame) => boolean,
): Map<Host, number[]> {
  const ends = Array.from(
    { length: count },
    (_, index) => times.place(Math.max(0, from + (index + 1) * step)).position,
  );
  const begin = times.place(Math.max(0, from)).position;
  const sent = new Map<Host, number[]>();
  let interval = 0;
  for (const life of record.sentBetween(begin, ends.at(-1) ?? begin)) {
    while (interval < count && life.sent >= (ends[interval] ?? Infinity)) interval += 1;
    if (interval === count) break;
    if (!shows(life.flight)) continue;
    let counts = sent.get(life.flight.from);
    if (!counts) sent.set(life.flight.from, (counts = new Array<number>(count).fill(0)));
    counts[interval] = (counts[interval] ?? 0) + 1;
  }
  return sent;
}

/** The markers that the lanes show as icons, most important first. */
const SIGNS: readonly TimelineMark[] = ["broken", "halted", "crashed"];
export type Sign = { mark: TimelineMark; host: Host; position: number; display_ms: number };

/** The markers in a range of display time. Each host keeps the most important one per `apart` ms. */
export function signsOf(
  record: BranchRecord,
  times: Times,
  from: number,
  to: number,
  apart: number,
): Sign[] {
  const kept = new Map<string, Sign>();
  for (const { position, mark } of record.marksBetween(
    times.place(Math.max(0, from)).position,
    times.place(to).position,
  )) {
    const rank = SIGNS.indexOf(mark);
    const host = record.frame(position)?.narration.findLast((one) => one.host !== undefined)?.host;
    if (rank < 0 || host === undefined) continue;
    const display_ms = times.at(position);
    if (display_ms < from || display_ms > to) continue;
    const place = `${host} ${Math.floor(display_ms / apart)}`;
    const before = kept.get(place);
    if (!before || rank < SIGNS.indexOf(before.mark))
      kept.set(place, { mark, host, position, display_ms });
  }
  return [...kept.values()];
}
