// What a frame says about the entries of one server's log.
import { isAdjacent, isSameZxid } from "../../engine/model/zxid";
import type { LogEntry, ServerFrame, Zxid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";

/** Frames carry at most this many entries of a log. */
export const FRAME_ENTRIES = 24;

/** Sorts the labels of zxids as numbers for display, so that `2:9` precedes `2:10`. */
export const byLabel = new Intl.Collator("en", { numeric: true }).compare;

/** A stopped server's log ends before a damaged record, which is added so that it stays visible. */
export function entriesOf({ up, log, damaged }: ServerFrame): readonly LogEntry[] {
  return damaged && !up ? [...log, { zxid: damaged, op: "", path: null, state: "disk" }] : log;
}

export const isDamaged = ({ damaged }: ServerFrame, { zxid }: LogEntry): boolean =>
  damaged !== undefined && isSameZxid(damaged, zxid);

/**
 * Returns the first listed entry if the server has older entries that its frame omits. `earlier`
 * misses those before a server's first start, and those between a snapshot and the listed entries.
 */
export function firstAfterOmitted({ log, earlier }: ServerFrame): LogEntry | null {
  const [first, second] = log;
  if (!first) return null;
  if (first.state === "snapshot") {
    return second && !isAdjacent(first.zxid, second.zxid) ? second : null;
  }
  return earlier > 0 || (log.length >= FRAME_ENTRIES && first.zxid.counter > 1) ? first : null;
}

/** True if a zxid lies in the part of a log that is in a snapshot or omitted from the frame. */
export function isOutOfView(server: ServerFrame, zxid: Zxid): boolean {
  const [first] = server.log;
  const order = (entry: LogEntry): number => byLabel(formatZxid(zxid), formatZxid(entry.zxid));
  const listed = firstAfterOmitted(server);
  return listed ? order(listed) < 0 : first?.state === "snapshot" && order(first) <= 0;
}

/**
 * Returns a learner's entries that its leader is known to lack. A frame lists the leader's history
 * without gaps only from `oldest`, the start of its `committedLog`, so older entries do not count.
 */
export function divergentEntries(
  learnerLog: readonly LogEntry[],
  leaderLog: readonly LogEntry[],
  oldest: Zxid,
): LogEntry[] {
  const bounds = [oldest, leaderLog[0]?.zxid ?? oldest].map((zxid) => formatZxid(zxid));
  const listed = new Set(leaderLog.map(({ zxid }) => formatZxid(zxid)));
  return learnerLog.filter(({ zxid, state }) => {
    const label = formatZxid(zxid);
    if (state === "snapshot" || listed.has(label)) return false;
    return bounds.every((bound) => byLabel(bound, label) < 0);
  });
}

const API_NAMES = new Map([
  ["set", "setData"],
  ["get", "getData"],
  ["children", "getChildren"],
  ["session", "createSession"],
  ["close", "closeSession"],
]);

/** Formats a request or transaction under ZooKeeper's name, such as `setData /a "1"`. */
export function formatOperation({
  op,
  path,
  value,
}: {
  op: string;
  path: string | null;
  value?: string;
}): string {
  const data = value === undefined ? null : JSON.stringify(value);
  return [API_NAMES.get(op) ?? op, path, data].filter(Boolean).join(" ");
}
