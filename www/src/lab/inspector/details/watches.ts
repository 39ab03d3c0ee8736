// The watches that clients have set, and the notifications that they have received.
import type { ClientFrame, Host, WatchType, Zxid } from "../../../engine/types";
import { formatZxid } from "../../../i18n/format";
import { isZxid } from "../names";
import { foldFrames, traceEvents } from "../../../engine/model/record/fold-frames";

export type WatchRow = { path: string; kind: WatchType; hosts: Host[] };

/** Returns one row per path and kind of watch. */
export function watchRows(clients: readonly ClientFrame[]): WatchRow[] {
  const rows = new Map<string, WatchRow>();
  for (const { host, watches } of clients) {
    for (const { path, kind } of watches) {
      const row = rows.get(`${kind} ${path}`) ?? { path, kind, hosts: [] };
      if (!row.hosts.includes(host)) row.hosts.push(host);
      rows.set(`${kind} ${path}`, row);
    }
  }
  return [...rows.values()].sort((a, b) => a.path.localeCompare(b.path));
}

const EVENT_TYPES = ["NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"];
const MAX_FIRED = 20;

/** A change that fired watches. `position` is the step at which the first client was notified. */
export type FiredWatch = {
  path: string;
  type: string;
  zxid: string | null;
  position: number;
  hosts: Host[];
};

/** Returns the most recent changes that fired watches, newest first. */
export const firedWatchesAt = foldFrames<readonly FiredWatch[]>([], (before, frame) =>
  traceEvents(frame).reduce((fired, line) => {
    const type = String(line["kind"]);
    const { host } = line;
    if (line.event !== "ClientNotified" || !EVENT_TYPES.includes(type) || !host) return fired;
    const path = String(line["path"]);
    // A change that a client missed while disconnected has no zxid, or the zxid -1.
    const reported = line["zxid"] as Zxid | null | undefined;
    const zxid = isZxid(reported) ? formatZxid(reported) : null;
    const same = fired.find(
      (other) => zxid !== null && other.zxid === zxid && other.path === path && other.type === type,
    );
    if (same) {
      const merged = { ...same, hosts: [...new Set([...same.hosts, host])] };
      return fired.map((other) => (other === same ? merged : other));
    }
    return [{ path, type, zxid, position: frame.position, hosts: [host] }, ...fired].slice(
      0,
      MAX_FIRED,
    );
  }, before),
);
