// The geometry of the space-time diagram. Lengths are layout units.
import type { Host, PaxosFrame } from "../../engine/types";
import type { Times } from "../../engine/model/reruns/comparison";
import { serverHost } from "../../engine/model/hosts";
import type { BranchRecord } from "../../engine/model/record/branch-record";

/** A branch and the positions of its steps on the time axis. */
export type Track = { record: BranchRecord; times: Times };

export type LaneLayout = {
  /** The y coordinate of each host's lane. */
  lanes: ReadonlyMap<Host, number>;
  spacing: number;
  /** The height of the lanes and of the bars above and below them, without the time axis. */
  height: number;
};

export const AXIS_HEIGHT = 22;
/** The height of the bar above the lanes that names the blocked links. */
export const CUT_BAR_HEIGHT = 18;
/** The height of the bar below the lanes that names the decisions. */
export const DECISION_BAR_HEIGHT = 24;
/** The room that a label of one line, and one with a tally, need beside the outer lanes. */
const OUTER_ROOM = { min: 8, label: 20, tally: 34 };
const LANE_SPACING_MIN = 26;
const LANE_SPACING_MAX = 128;
/** In a narrower diagram, the lane heads omit the epoch. */
export const NARROW_WIDTH = 480;

/** A client's state is replaced only when it changes, so an idle one ends with its first state. */
const everActs = (record: BranchRecord, host: Host): boolean =>
  record.client(host, 0) !== record.client(host, record.length);

/** Returns the servers, then the clients that ever act. A counterexample declares many idle ones. */
export const hostsOf = (record: BranchRecord): Host[] => [
  ...orderServers(record).map(serverHost),
  ...record.clientHosts.filter((host) => everActs(record, host)),
];

/** In Paxos, half of the proposers lie above all other processes, and the rest below them. */
function orderServers(record: BranchRecord): number[] {
  const paxosOf = (sid: number): PaxosFrame | undefined => record.server(sid, 0)?.paxos;
  const proposers = record.sids.filter((sid) => paxosOf(sid)?.proposer && !paxosOf(sid)?.acceptor);
  const others = record.sids.filter((sid) => !proposers.includes(sid));
  const half = Math.ceil(proposers.length / 2);
  return [...proposers.slice(0, half), ...others, ...proposers.slice(half)];
}

/** The number of lanes that fit into `room`, which includes the time axis. */
export function laneCapacity(room: number): number {
  const bars = AXIS_HEIGHT + CUT_BAR_HEIGHT + DECISION_BAR_HEIGHT;
  return Math.floor((room - bars - 2 * OUTER_ROOM.min) / LANE_SPACING_MIN) + 1;
}

/** Gives each named host a lane. The last of the other lanes give way if the room is too low. */
export function lanesFor(hosts: readonly Host[], named: ReadonlySet<Host>, room: number): Host[] {
  const all = [...new Set([...hosts, ...named])];
  if (named.size === 0) return all;
  const spare = Math.max(0, laneCapacity(room) - named.size);
  const others = all.filter((host) => !named.has(host)).slice(0, spare);
  return all.filter((host) => named.has(host) || others.includes(host));
}

/** Spreads the lanes over `room`, which includes the time axis. Too many lanes overflow it. */
export function layoutLanes(hosts: readonly Host[], room: number): LaneLayout {
  const available = room - AXIS_HEIGHT - CUT_BAR_HEIGHT - DECISION_BAR_HEIGHT;
  const gaps = Math.max(1, hosts.length - 1);
  const spacingWith = (outer: number): number => Math.floor((available - 2 * outer) / gaps);
  // Labels beside the outer lanes cross no arrows, so they get room unless the lanes need it more.
  const outer =
    [OUTER_ROOM.tally, OUTER_ROOM.label].find((room) => spacingWith(room) >= room + 6) ??
    OUTER_ROOM.min;
  const spacing = Math.min(LANE_SPACING_MAX, Math.max(LANE_SPACING_MIN, spacingWith(outer)));

  const used = spacing * (hosts.length - 1);
  const lanesHeight = Math.max(available, used + 2 * outer);
  const top = CUT_BAR_HEIGHT + Math.round((lanesHeight - used) / 2);
  const lanes = new Map(hosts.map((host, index) => [host, top + spacing * index]));
  return { lanes, spacing, height: CUT_BAR_HEIGHT + lanesHeight + DECISION_BAR_HEIGHT };
}

/** The room before the first step of a range and after its last, for their labels. */
const RANGE_MARGIN = 72;

/** The limits of an image. A scale is in layout units per unit of the time axis. */
const FIGURE = {
  widthMin: 976,
  /** With the heads of the lanes and the caption, the image then has the shape of a slide. */
  widthMax: 1200,
  heightMin: 560,
  laneHeight: 72,
  /** The image widens to keep this scale, until it reaches `widthMax`. */
  scaleMin: 0.24,
  scaleMax: 0.54,
};

/** Lays out a time range for an image, which grows until it is too wide to be useful. */
export function figureLayout(
  hosts: readonly Host[],
  from: number,
  to: number,
): { layout: LaneLayout; scale: number; left: number; width: number } {
  const duration = Math.max(1, to - from);
  const needed = Math.ceil(duration * FIGURE.scaleMin) + 2 * RANGE_MARGIN;
  const width = Math.min(FIGURE.widthMax, Math.max(FIGURE.widthMin, needed));
  const scale = Math.min(FIGURE.scaleMax, (width - 2 * RANGE_MARGIN) / duration);
  const layout = layoutLanes(hosts, Math.max(FIGURE.heightMin, hosts.length * FIGURE.laneHeight));
  return { layout, scale, left: from - RANGE_MARGIN / scale, width };
}

/** Grid cells are wider than the distance, so that the items of adjacent cells are too close less often. */
const CELL_WIDTH_FACTOR = 1.5;

/**
 * Keeps those of the sorted items that are at least `distance` apart. The choice depends on a fixed grid, so that
 * labels do not flicker while the diagram scrolls.
 */
export function thinOut<T>(items: readonly T[], xOf: (item: T) => number, distance: number): T[] {
  const cellOf = (item: T): number => Math.floor(xOf(item) / (distance * CELL_WIDTH_FACTOR));
  const firsts = items.filter((item, index) => {
    const previous = items[index - 1];
    return previous === undefined || cellOf(previous) !== cellOf(item);
  });
  return firsts.filter((item, index) => {
    const previous = firsts[index - 1];
    return previous === undefined || xOf(item) - xOf(previous) >= distance;
  });
}
