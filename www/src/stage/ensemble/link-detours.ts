// Finds a way between the hosts for a link that no single curve can lead past them. It is the
// cheapest path through points around the hosts (an A* search), with rounded corners.
import type { Box, Point } from "../pieces/marks";
import { type Curve, sampled, straight } from "./curves";
import {
  between,
  distance,
  distanceToBox,
  distanceToSegment,
  grown,
  lengthInside,
  segmentsOf,
} from "./geometry";

/** What a link has to avoid. */
export type Terrain = {
  /** The centers of the servers at which the link does not end. */
  servers: readonly Point[];
  /** The least distance of the link from each of those centers. */
  clearance: number;
  /** The clients and labels, which hide a link that passes behind them. */
  figures: readonly Box[];
  isOnStage: (point: Point) => boolean;
};

const DIRECTIONS = 12;
/**
 * The distance of the waypoints from their server, as a multiple of the clearance. The segment
 * between two neighbors must stay outside the clearance.
 */
const WAYPOINT_DISTANCE = 1.12;
/** Makes a path with few corners win over one that is only slightly shorter. */
const CORNER_COST = 25;
/** A link takes a detour of this length to avoid being hidden for one unit. */
const HIDDEN_COST = 200;
/** The distances of the waypoints from the corners of a figure. The larger allows a wide curve. */
const CORNER_DISTANCES = [0.5, 12];
/** The shares of the available length that a rounded corner tries to use. */
const ROUNDINGS = [1, 0.7, 0.5, 0.3, 0.2, 0.1, 0.05];
const CORNER_SAMPLES = 10;

const avoids = ({ servers, clearance }: Terrain, a: Point, b: Point): boolean =>
  servers.every((server) => distanceToSegment(server, a, b) >= clearance);

export const avoidsServers = (terrain: Terrain, points: readonly Point[]): boolean =>
  segmentsOf(points).every(([a, b]) => avoids(terrain, a, b));

function hiddenBetween({ figures }: Terrain, a: Point, b: Point): number {
  let length = 0;
  for (const figure of figures) length += lengthInside(a, b, figure);
  return length;
}

/** The length of the parts of a polyline that are behind figures. */
export const hiddenLength = (terrain: Terrain, points: readonly Point[]): number =>
  segmentsOf(points).reduce((sum, [a, b]) => sum + hiddenBetween(terrain, a, b), 0);

/** Returns null if servers enclose one of the ends. */
export function detour(terrain: Terrain, from: Point, to: Point): Curve[] | null {
  const path = cheapestPath(terrain, from, to);
  return path && rounded(terrain, path);
}

const cornersOf = ({ x, y, width, height }: Box): Point[] => [
  { x, y },
  { x: x + width, y },
  { x, y: y + height },
  { x: x + width, y: y + height },
];

function waypoints(terrain: Terrain): Point[] {
  const radius = WAYPOINT_DISTANCE * terrain.clearance;
  const around = ({ x, y }: Point): Point[] =>
    Array.from({ length: DIRECTIONS }, (_, index) => {
      const angle = (2 * Math.PI * index) / DIRECTIONS;
      return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
    });
  // These lead through a gap between two servers that is too narrow for the other waypoints.
  const gaps = terrain.servers.flatMap((a, index) =>
    terrain.servers
      .slice(index + 1)
      .filter((b) => distance(a, b) < 3 * radius)
      .map((b) => between(a, b, 0.5)),
  );
  const corners = terrain.figures
    .flatMap((figure) => CORNER_DISTANCES.flatMap((away) => cornersOf(grown(figure, away))))
    .filter((corner) => terrain.figures.every((figure) => distanceToBox(corner, figure) > 0));
  return [...terrain.servers.flatMap(around), ...gaps, ...corners].filter(
    (point) => terrain.isOnStage(point) && avoids(terrain, point, point),
  );
}

type Visit = { point: Point; cost: number; path: Point[] };

function cheapestPath(terrain: Terrain, from: Point, to: Point): Point[] | null {
  const goal: Visit = { point: to, cost: Infinity, path: [] };
  const open = new Set([goal, ...waypoints(terrain).map((point) => ({ ...goal, point }))]);
  const estimate = ({ point, cost }: Visit): number => cost + distance(point, to);

  let current: Visit = { point: from, cost: 0, path: [from] };
  while (current !== goal) {
    let cheapest = goal;
    for (const next of open) {
      const direct = current.cost + CORNER_COST + distance(current.point, next.point);
      if (direct < next.cost && avoids(terrain, current.point, next.point)) {
        const cost = direct + HIDDEN_COST * hiddenBetween(terrain, current.point, next.point);
        if (cost < next.cost) {
          next.cost = cost;
          next.path = [...current.path, next.point];
        }
      }
      if (estimate(next) < estimate(cheapest)) cheapest = next;
    }

    if (cheapest.cost === Infinity) return null;
    open.delete(cheapest);
    current = cheapest;
  }
  return goal.path;
}

/** Replaces each corner of a path by the widest curve that avoids what the corner avoids. */
function rounded(terrain: Terrain, path: readonly Point[]): Curve[] {
  const curves: Curve[] = [];
  let reached = path[0] as Point;
  const lineTo = (point: Point): void => {
    if (distance(reached, point) > 0.01) curves.push(straight(reached, point));
    reached = point;
  };

  segmentsOf(path.slice(1)).forEach(([corner, next], index) => {
    // The second half of a segment belongs to the next corner.
    const limit = index === path.length - 3 ? next : between(corner, next, 0.5);
    const curve = ROUNDINGS.map((share): Curve => ({
      from: between(corner, reached, share),
      via: corner,
      to: between(corner, limit, share),
    })).find((one) => isAsClear(terrain, one));

    lineTo(curve?.from ?? corner);
    if (curve) {
      curves.push(curve);
      reached = curve.to;
    }
  });
  lineTo(path.at(-1) as Point);
  return curves;
}

/** Whether a curve avoids the servers, and is no more hidden than the corner that it replaces. */
function isAsClear(terrain: Terrain, curve: Curve): boolean {
  const points = sampled(curve, CORNER_SAMPLES);
  const corner = [curve.from, curve.via, curve.to];
  return (
    avoidsServers(terrain, points) && hiddenLength(terrain, points) <= hiddenLength(terrain, corner)
  );
}
