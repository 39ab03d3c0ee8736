// The blocked links of a branch, as partitions and single links.
import type { Host, LinkDirection } from "../../types";
import type { BranchRecord } from "./branch-record";

export type BlockedLink = LinkDirection & { bothWays: boolean };

export type Cuts = {
  /** The groups of servers that no link connects, largest first. Empty without a partition. */
  groups: Host[][];
  /** The blocked links that the partition does not account for. */
  links: BlockedLink[];
};

/** Splits blocked link directions into a partition of the servers and the remaining links. */
export function groupCuts(directions: readonly LinkDirection[], servers: readonly Host[]): Cuts {
  const blocked = new Set(directions.map(({ from, to }) => `${from} ${to}`));
  const isSevered = (a: Host, b: Host): boolean =>
    blocked.has(`${a} ${b}`) && blocked.has(`${b} ${a}`);
  const groups: Host[][] = [];
  for (const server of servers) {
    if (groups.some((group) => group.includes(server))) continue;
    const reached = new Set([server]);
    for (const member of reached) {
      for (const other of servers) if (!isSevered(member, other)) reached.add(other);
    }
    groups.push(servers.filter((host) => reached.has(host)));
  }
  const crossesPartition = ({ from, to }: LinkDirection): boolean =>
    servers.includes(from) &&
    servers.includes(to) &&
    groups.some((group) => group.includes(from) !== group.includes(to));
  const links = directions
    .filter((direction) => !crossesPartition(direction))
    .map(({ from, to }) => ({ from, to, bothWays: isSevered(from, to) }))
    .filter(({ from, to, bothWays }) => !bothWays || from < to);
  return { groups: groups.length > 1 ? groups.sort((a, b) => b.length - a.length) : [], links };
}

/** A range of positions with the same blocked links. `to` is null if it lasts past the range. */
export type CutPeriod = { from: number; to: number | null; directions: LinkDirection[] };

/** The periods with blocked links between two positions, including one that began earlier. */
export function cutPeriods(record: BranchRecord, first: number, last: number): CutPeriod[] {
  const periods: CutPeriod[] = [{ from: first, to: null, directions: record.cuts(first) }];
  for (const { position, state: directions } of record.cutsBetween(first, last)) {
    if (position <= first) continue;
    const previous = periods.at(-1);
    if (previous) previous.to = position;
    periods.push({ from: position, to: null, directions });
  }
  return periods.filter(({ directions }) => directions.length > 0);
}
