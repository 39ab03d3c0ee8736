// The space-time diagram from far away: how much each host sends in each stretch of time, and what stands out.
import type { MessageFrame, Host, TimelineMark } from "../core/types";
import type { Times } from "./compare";
import type { BranchRecord } from "./record";
import { sentBetween } from "./span";

/** How many messages each host sent in each of the stretches of `step` story milliseconds from `from` on. */
export function densityOf(
  record: BranchRecord, times: Times, { from, step, count }: { from: number; step: number; count: number }, shows: (flight: MessageFrame) => boolean,
): Map<Host, number[]> {
  const ends = Array.from({ length: count }, (_, index) => times.place(Math.max(0, from + (index + 1) * step)).position);
  const begin = times.place(Math.max(0, from)).position;
  const sent = new Map<Host, number[]>();
  let stretch = 0;
  for (const life of sentBetween(record, begin, ends.at(-1) ?? begin)) {
    while (stretch < count && life.sent >= (ends[stretch] ?? Infinity)) stretch += 1;
    if (stretch === count) break;
    if (!shows(life.flight)) continue;
    let counts = sent.get(life.flight.from);
    if (!counts) sent.set(life.flight.from, counts = new Array<number>(count).fill(0));
    counts[stretch] = (counts[stretch] ?? 0) + 1;
  }
  return sent;
}

/** What is looked for from afar, the gravest first. */
const SIGNS: readonly TimelineMark[] = ["broken", "halted", "elected", "crashed", "committed"];
export type Sign = { mark: TimelineMark; host: Host; story: number };

/** The marks between two story times; of those of a host that lie within `apart` of each other only the gravest. */
export function signsOf(record: BranchRecord, times: Times, from: number, to: number, apart: number): Sign[] {
  const kept = new Map<string, Sign>();
  for (const { position, mark } of record.marksBetween(times.place(Math.max(0, from)).position, times.place(to).position)) {
    const rank = SIGNS.indexOf(mark);
    const host = record.frame(position)?.told.findLast((one) => one.host !== undefined)?.host;
    if (rank < 0 || host === undefined) continue;
    const story = times.at(position);
    if (story < from || story > to) continue;
    const place = `${host} ${Math.floor(story / apart)}`;
    const before = kept.get(place);
    if (!before || rank < SIGNS.indexOf(before.mark)) kept.set(place, { mark, host, story });
  }
  return [...kept.values()];
}
