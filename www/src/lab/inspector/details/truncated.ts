// Recovers the entries that servers truncated. Frames only contain the log as it is, so the
// entries come from the frames before the truncation.
import type { Frame, LogEntry, Sid } from "../../../engine/types";
import { formatZxid } from "../../../i18n/format";
import type { LabView } from "../../../engine/model/api";
import type { Frames } from "../../../engine/model/record/fold-frames";

export type Truncated = ReadonlyMap<Sid, readonly LogEntry[]>;

/** How many steps before a truncation are searched for the longer log. */
const SEARCH_STEPS = 400;

const cache = new WeakMap<Frame, Truncated>();

/** Returns the entries that each server's last truncation up to `position` removed. */
export function truncatedAt(lab: Pick<LabView, "marks" | "frameAt">, position: number): Truncated {
  const truncated = new Map<Sid, readonly LogEntry[]>();
  for (const { mark, position: step } of lab.marks) {
    const frame = mark === "truncated" && step <= position ? lab.frameAt(step) : undefined;
    if (!frame) continue;
    const removed =
      cache.get(frame) ??
      new Map(frame.servers.map(({ sid, log }) => [sid, removedEntries(lab, step, sid, log)]));
    cache.set(frame, removed);
    for (const [sid, entries] of removed) truncated.set(sid, entries);
  }
  return truncated;
}

function removedEntries(
  frames: Frames,
  position: number,
  sid: Sid,
  log: readonly LogEntry[],
): LogEntry[] {
  const kept = new Set(log.map(({ zxid }) => formatZxid(zxid)));
  for (let step = position - 1; step >= Math.max(0, position - SEARCH_STEPS); step -= 1) {
    const earlier = frames.frameAt(step)?.servers.find((server) => server.sid === sid);
    if (!earlier) continue;
    const lastKept = earlier.log.findLastIndex(({ zxid }) => kept.has(formatZxid(zxid)));
    // Without a common entry, a snapshot has replaced the whole history.
    if (lastKept === -1 && log.length > 0) return [];
    const removed = earlier.log.slice(lastKept + 1);
    if (removed.length > 0) return removed.map((entry) => ({ ...entry, state: "truncated" }));
  }
  return [];
}
