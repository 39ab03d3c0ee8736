// The watches that clients have set, and the notifications that they have received.
import type { ClientFrame, Host, WatchType, Zxid } from "../../../engine/types";
import { isSameZxid } from "../../../engine/model/zxid";
import { foldFrames } from "../../../engine/model/record/fold-frames";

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

const MAX_FIRED = 20;

/** A change that fired watches. `position` is the step at which the first client was notified. */
export type FiredWatch = {
  path: string;
  type: string;
  zxid: Zxid | null;
  position: number;
  hosts: Host[];
};

/** Returns the most recent changes that fired watches, newest first. */
export const firedWatchesAt = foldFrames<readonly FiredWatch[]>([], (before, frame) =>
  (frame.fired_watches ?? []).reduce((fired, { host, event: type, path, zxid }) => {
    const same = fired.find(
      (other) => zxid && isSameZxid(other.zxid, zxid) && other.path === path && other.type === type,
    );
    if (same) {
      const merged = { ...same, hosts: [...new Set([...same.hosts, host])] };
      return fired.map((other) => (other === same ? merged : other));
    }
    const added = { path, type, zxid, position: frame.position, hosts: [host] };
    return [added, ...fired].slice(0, MAX_FIRED);
  }, before),
);
