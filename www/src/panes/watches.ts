// Who watches which znode, and whom each change woke: both as the clients know it.
import type { ClientFrame, Host, WatchType, Zxid } from "../core/types";
import { eventsOf, soFar } from "./so-far";
import { zxidText } from "./words";

export type Watched = { path: string; kind: WatchType; hosts: Host[] };

/** A row for each path and kind. */
export function watchTable(clients: readonly ClientFrame[]): Watched[] {
  const rows = new Map<string, Watched>();
  for (const { host, watches } of clients) {
    for (const { path, kind } of watches) {
      const row = rows.get(`${kind} ${path}`) ?? { path, kind, hosts: [] };
      if (!row.hosts.includes(host)) row.hosts.push(host);
      rows.set(`${kind} ${path}`, row);
    }
  }
  return [...rows.values()].sort((a, b) => a.path.localeCompare(b.path));
}

const CHANGES = ["NodeCreated", "NodeDeleted", "NodeDataChanged", "NodeChildrenChanged"] as const;
/** One change of one znode; `position` and `at_us` are those at which the first client heard of it. */
export type Wake = { path: string; change: (typeof CHANGES)[number]; zxid: string | null; position: number; at_us: number; hosts: Host[] };
const WAKES_MAX = 20;

/** The newest changes that woke somebody, newest first. */
export const wakesAt = soFar([], (before: readonly Wake[], frame) => eventsOf(frame).reduce((wakes, line) => {
  const change = CHANGES.find((one) => one === line["kind"]);
  const { host } = line;
  if (line.event !== "ClientNotified" || !change || !host) return wakes;
  const [path, zxid] = [String(line["path"]), zxidText(line["zxid"] as Zxid | null)];
  // What a client missed while it was away has no zxid, and stands alone.
  const same = wakes.find((one) => zxid !== null && one.zxid === zxid && one.path === path && one.change === change);
  if (same) return wakes.map((one) => (one === same ? { ...one, hosts: [...new Set([...one.hosts, host])] } : one));
  return [{ path, change, zxid, position: frame.position, at_us: frame.at_us, hosts: [host] }, ...wakes].slice(0, WAKES_MAX);
}, before));
