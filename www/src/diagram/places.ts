// Where things stand in the space-time diagram.
import type { Host } from "../core/types";
import type { Lane } from "../model/api";
import { serverHost } from "../model/hosts";
import type { BranchRecord } from "../model/record";

/** All who have a line: servers in order, then the clients that ever do anything. A counterexample names many others. */
export const hostsOf = (record: BranchRecord): Host[] =>
  [...record.sids.map(serverHost), ...record.clientHosts.filter((host) => record.client(host, 0) !== record.client(host, record.length))];

/** The height of each host's line, in the order in which they are given. */
export const rowsOf = (hosts: readonly Host[], row: number): Map<Host, number> =>
  new Map(hosts.map((host, index) => [host, Math.round(row * (index + 0.6))]));

/**
 * Those that are at least so far apart. Whether one is among them depends on its own place alone, or labels would come and
 * go while time moves on.
 */
export function spread<T>(all: readonly T[], place: (one: T) => number, apart: number): T[] {
  const cell = apart * 1.5;
  const taken = new Set<number>();
  return all.filter((one) => {
    const number = Math.floor(place(one) / cell);
    if (taken.has(number) || place(one) - number * cell > cell - apart) return false;
    taken.add(number);
    return true;
  });
}

export type Pair = readonly [number, number];
/**
 * Which two branches are compared: those before, as long as the reader is on one of them; else the present one and that from
 * which it came, or the newest. The older one is first.
 */
export function pairOf(lanes: readonly Lane[], before: Pair): Pair {
  const here = lanes.find(({ current }) => current);
  const known = before.every((id) => lanes.some((lane) => lane.id === id));
  if (!here || (known && before.includes(here.id))) return before;
  const other = here.parent?.branch ?? lanes.findLast(({ id }) => id !== here.id)?.id ?? here.id;
  return [Math.min(here.id, other), Math.max(here.id, other)];
}
