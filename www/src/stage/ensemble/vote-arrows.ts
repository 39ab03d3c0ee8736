// The current vote of each LOOKING server, as a curved arrow to its candidate or a loop to itself.
import type { Host, ServerFrame } from "../../engine/types";
import { serverHost } from "../../engine/model/hosts";
import type { Box, Mark, Point } from "../pieces/marks";
import { cachePer } from "./cache";
import { clientAreas } from "./client-layout";
import { pointOnCurve } from "./curves";
import {
  between,
  centerOf,
  distance,
  distanceToLine,
  fitsIn,
  grown,
  lengthInside,
  linePath,
  overlaps,
  segmentsOf,
  union,
} from "./geometry";
import type { Layout, ServerSlot } from "./layout";
import { pointAt, type Track, trackBetween } from "./link-routes";

/** `points` runs from the voter to the tip of the arrow. */
export type VoteArrow = { from: Host; to: Host; points: Point[]; marks: Mark[] };

const SAMPLES = 28;
/** Offsets of the control point as shares of the distance, in order of preference. */
const BENDS = [0.26, -0.26, 0.4, -0.4, 0.14, -0.14, 0.6, -0.6, 0.85, -0.85, 0];
const DIRECTIONS = 12;
const OUTSIDE_COST = 60;
/** The cost of each place in the order of preference. */
const RANK_COST = 3;
/** More than any other cost, so that an arrow never passes through a third server. */
const SERVER_COST = 1e6;

/** The length of a line that is hidden or off the stage. `ends` are the hosts that it joins. */
export function hiddenLength(
  layout: Layout,
  points: readonly Point[],
  ends: readonly Host[],
): number {
  const obstacles = [
    ...layout.reserved,
    ...[...layout.servers].flatMap(([host, { zone, details }]): Box[] =>
      ends.includes(host) ? [details] : [grown(zone, -zone.width / 10), details],
    ),
    ...[...layout.clients.values()].flatMap(clientAreas),
  ];
  const dots = points.map(({ x, y }) => ({ x, y, width: 0, height: 0 }));
  const bounds = union(dots);
  const nearby = obstacles.filter((box) => overlaps(box, bounds, 1));

  let length = dots.filter((dot) => !fitsIn(dot, layout, 4)).length * OUTSIDE_COST;
  for (const [a, b] of segmentsOf(points))
    for (const box of nearby) length += lengthInside(a, b, box);
  return length;
}

/** The part of a line from one piece to another that is further than `reach` from both. */
function shaftOf(along: (share: number) => Point, reach: number): Point[] {
  // Finds where the line leaves a piece, so that all arrows end equally close to theirs.
  const edge = (start: number, step: number): number => {
    const center = along(start);
    let share = start;
    while (Math.abs(share - start) < 0.5 && distance(along(share), center) < reach) share += step;
    return share;
  };
  const first = edge(0, 0.005);
  const last = edge(1, -0.005);
  return Array.from({ length: SAMPLES }, (_, index) =>
    along(first + ((last - first) * index) / (SAMPLES - 1)),
  );
}

/** The last of the curves follows the link, which always leads past the other servers. */
function* curves(track: Track, reach: number): Generator<Point[]> {
  const { from, to } = track;
  const middle = between(from, to, 0.5);
  for (const bend of BENDS) {
    const via = { x: middle.x + (to.y - from.y) * bend, y: middle.y - (to.x - from.x) * bend };
    yield shaftOf((share) => pointOnCurve({ from, via, to }, share), reach);
  }
  yield shaftOf((share) => pointAt(track, share), reach);
}

const passesServer = (layout: Layout, points: readonly Point[], ends: readonly Host[]): boolean =>
  [...layout.servers].some(
    ([host, { anchor, zone }]) =>
      !ends.includes(host) && distanceToLine(anchor, points) < zone.width / 2,
  );

/** Loops in all directions, beginning with the one that points away from the other servers. */
function loops(layout: Layout, { anchor }: ServerSlot, reach: number): Point[][] {
  const middle = centerOf(union([...layout.servers.values()].map(({ zone }) => zone)));
  const outward = Math.atan2(anchor.y - middle.y, anchor.x - middle.x);
  const radius = reach * 0.42;
  return Array.from({ length: DIRECTIONS }, (_, index) => {
    const angle =
      outward + (Math.ceil(index / 2) * (index % 2 ? 1 : -1) * 2 * Math.PI) / DIRECTIONS;
    const away = reach + radius * 0.55;
    const center = { x: anchor.x + away * Math.cos(angle), y: anchor.y + away * Math.sin(angle) };
    return Array.from({ length: SAMPLES }, (_, step) => {
      const turn = angle + (step / (SAMPLES - 1) - 0.5) * 4.5;
      return { x: center.x + radius * Math.cos(turn), y: center.y + radius * Math.sin(turn) };
    });
  });
}

/** Chooses among lines in order of preference, and stops when no later one can be better. */
function leastHidden(layout: Layout, lines: Iterable<Point[]>, ends: readonly Host[]): Point[] {
  let best = { line: [] as Point[], cost: Infinity };
  let rankCost = 0;
  for (const line of lines) {
    const cost = passesServer(layout, line, ends)
      ? SERVER_COST
      : 4 * hiddenLength(layout, line, ends) + rankCost;
    if (cost < best.cost) best = { line, cost };
    rankCost += RANK_COST;
    if (best.cost <= rankCost) break;
  }
  return best.line;
}

const routes = cachePer<VoteArrow>(100);

export function voteArrows(layout: Layout, servers: readonly ServerFrame[]): VoteArrow[] {
  const reach = layout.metrics.piece * 0.5;
  return servers.flatMap(({ sid, up }) => {
    if (up?.role !== "Looking" || !up.vote) return [];
    const from = serverHost(sid);
    const to = serverHost(up.vote.leader);
    const voter = layout.servers.get(from);
    if (!voter || !layout.servers.has(to)) return [];
    return routes(layout).get(`${from} ${to}`, () => {
      const track = trackBetween(layout, from, to);
      const options = track ? curves(track, reach) : loops(layout, voter, reach);
      const points = leastHidden(layout, options, [from, to]);
      return { from, to, points, marks: arrowMarks(points, layout.metrics.piece / 13) };
    });
  });
}

export function arrowMarks(points: Point[], width: number): Mark[] {
  const tip = points.at(-1);
  const length = width * 2.7;
  const shaft = points.filter(
    (point, index) => tip && (index < points.length / 2 || distance(point, tip) > length * 0.8),
  );
  const base = shaft.at(-1);
  if (!tip || !base) return [];
  const turn = (Math.atan2(tip.y - base.y, tip.x - base.x) * 180) / Math.PI;
  const head = `M0 0L${-length} ${-0.56 * length}V${0.56 * length}Z`;
  const end = between(tip, base, Math.min(1, (0.8 * length) / (distance(tip, base) || 1)));
  return [
    { d: linePath([...shaft, end]), stroke: "looking", width, cap: "round", join: "round" },
    { d: head, dx: tip.x, dy: tip.y, turn, fill: "looking" },
  ];
}
