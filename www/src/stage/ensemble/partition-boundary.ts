// Finds network partitions, and traces the boundaries between their sides.
import type { Host, LinkDirection } from "../../engine/types";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Box, Mark, Point } from "../pieces/marks";
import { cachePer } from "./cache";
import {
  between,
  centered,
  cropped,
  crosses,
  distance,
  distanceToBox,
  distanceToSegment,
  grown,
  lengthInside,
  linePath,
  linksBetween,
  segmentsOf,
  union,
  type Segment,
} from "./geometry";
import { hostAreas, type Layout } from "./layout";
import { trackBetween } from "./link-routes";
import { straightBoundary } from "./straight-boundary";

export type Partition = {
  /** Groups of servers between which every link is blocked in both directions. */
  sides: Host[][];
  boundaries: Point[][];
  /** Boxes that cover the boundaries. */
  boxes: Box[];
};

const CELL = 6;
/** How far a boundary extends beyond the servers. */
const REACH = 26;
/** The distance that a boundary keeps from the edges of the stage. */
const MARGIN = 12;
const SHORTEST = 50;
/** How far a boundary may be straightened. It is less than a figure, so none can change sides. */
const SLACK = 48;
/** Added to the distance from a link, so that it repels a boundary less than a figure does. */
const LINK_HANDICAP = 40;
/** The smallest distance between a straightened boundary and a working link. */
const LINK_CLEARANCE = 20;
const SLIGHT_BEND = 40;

type SideLink = { segment: Segment; side: number };
type SideBox = { box: Box; side: number };
/** What the boundaries must keep apart, and the area in which they run. */
type Territory = { hosts: SideBox[]; working: SideLink[]; bounds: Box };

/** Returns the connected components of the servers. A one-way link still connects. */
export function sidesOf(servers: readonly Host[], cuts: readonly LinkDirection[]): Host[][] {
  const blocked = new Set(cuts.map(({ from, to }) => `${from} ${to}`));
  const remaining = new Set(servers);
  const sides: Host[][] = [];
  for (const first of servers) {
    if (!remaining.delete(first)) continue;
    const side = [first];
    for (const host of side) {
      for (const other of remaining) {
        if (blocked.has(`${host} ${other}`) && blocked.has(`${other} ${host}`)) continue;
        remaining.delete(other);
        side.push(other);
      }
    }
    sides.push(side.sort());
  }
  return sides;
}

const partitions = cachePer<Partition>(16);

export function partitionOf(
  layout: Layout,
  { cuts, clients }: Pick<Picture, "cuts" | "clients">,
): Partition | null {
  const sides = cuts.length > 0 ? sidesOf([...layout.servers.keys()], cuts) : [];
  if (sides.length < 2) return null;
  // A client that has moved to another side keeps its place, so its link must cross a boundary.
  const connections = new Map(
    clients.map(({ host, state, server }) => {
      const home = layout.clients.get(host)?.home ?? "";
      const current = state === "Connected" && server !== null ? serverHost(server) : home;
      const stays = sides.some((side) => side.includes(home) && side.includes(current));
      return [host, stays ? current : home];
    }),
  );
  return partitions(layout).get([...sides, ...connections].join("|"), () => {
    const territory = territoryOf(layout, sides, connections);
    const blocked = blockedLinks(layout, sides);
    const straight = sides.length === 2 ? straightLine(layout, territory, blocked) : null;
    const boundaries = straight ? [[...straight]] : tracedLines(layout, territory, blocked.flat());
    const boxes = boundaries.flatMap(segmentsOf).flatMap(([a, b]) => {
      const steps = Math.ceil(distance(a, b) / 16);
      return Array.from({ length: steps + 1 }, (_, step) =>
        centered(between(a, b, step / steps), { width: 16, height: 16 }),
      );
    });
    return { sides, boundaries, boxes };
  });
}

/**
 * A client belongs to the side of its home server. If it stands between two servers of another
 * side, it belongs to that side instead, because a boundary around it would separate the two.
 */
function territoryOf(
  layout: Layout,
  sides: Host[][],
  connections: ReadonlyMap<Host, Host>,
): Territory {
  const sideOf = (host: Host): number => sides.findIndex((side) => side.includes(host));
  const hosts = [...layout.servers].flatMap(([host, { zone, details }]) =>
    [zone, details].map((box) => ({ box, side: sideOf(host) })),
  );
  const bounds = cropped(grown(union(hosts.map(({ box }) => box)), REACH), layout, MARGIN);

  const linesBySide = sides.map((servers) =>
    linksBetween(servers.flatMap((host) => layout.servers.get(host)?.zone ?? [])),
  );
  const withinSide = new Map(connections);
  for (const [host, { box, home }] of layout.clients) {
    const homeSide = sideOf(home ?? "");
    const around = linesBySide.findIndex((lines) =>
      lines.some((line) => lengthInside(...line, box) > 0),
    );
    const side = around < 0 ? homeSide : around;
    if (side !== homeSide) withinSide.delete(host);
    if (side >= 0) hosts.push({ box, side });
  }
  return { hosts, working: workingLinks(layout, sides, withinSide), bounds };
}

/** One line that crosses every blocked link between two sides and nothing else, if there is one. */
function straightLine(
  layout: Layout,
  { hosts, working, bounds }: Territory,
  blocked: Segment[][],
): Segment | null {
  const boxesOf = (side: number): Box[] =>
    hosts.filter((host) => host.side === side).map(({ box }) => box);
  const line = straightBoundary(boxesOf(0), boxesOf(1), bounds, layout.reserved);
  if (!line) return null;

  const isFree =
    hostAreas(layout).every((box) => lengthInside(...line, box) === 0) &&
    working.every(({ segment }) => gapBetween(line, segment) > LINK_CLEARANCE);
  const isComplete = blocked.every((link) => link.some((part) => crosses(...line, ...part)));
  return isFree && isComplete ? line : null;
}

/** Lines that bend around the hosts, halfway between the sides. */
function tracedLines(layout: Layout, territory: Territory, blocked: Segment[]): Point[][] {
  const obstacles = [...hostAreas(layout), ...layout.reserved].map((box) => grown(box, 12));
  const isFree = (a: Point, b: Point): boolean =>
    obstacles.every((box) => lengthInside(a, b, box) === 0) &&
    territory.working.every(({ segment }) => gapBetween([a, b], segment) > LINK_CLEARANCE);
  const lines = chain(borderEdges(layout, territory))
    .filter((points) => points.length > SHORTEST / CELL)
    .map((points) => simplify(points, isFree));
  // A piece that crosses no blocked link would only confuse.
  const crossing = lines.filter((points) =>
    segmentsOf(points).some((part) => blocked.some((link) => crosses(...part, ...link))),
  );
  return crossing.length > 0 ? crossing : lines;
}

function gapBetween([a, b]: Segment, [c, d]: Segment): number {
  if (crosses(a, b, c, d)) return 0;
  return Math.min(
    ...[a, b].map((end) => distanceToSegment(end, c, d)),
    ...[c, d].map((end) => distanceToSegment(end, a, b)),
  );
}

const linkSegments = (layout: Layout, a: Host, b: Host): Segment[] =>
  segmentsOf(trackBetween(layout, a, b)?.points ?? []);

function blockedLinks(layout: Layout, sides: Host[][]): Segment[][] {
  return sides.flatMap((side, index) => {
    const others = sides.slice(index + 1).flat();
    return side.flatMap((a) => others.map((b) => linkSegments(layout, a, b)));
  });
}

/** The direct links within a side that a boundary can avoid, including those of clients. */
function workingLinks(
  layout: Layout,
  sides: Host[][],
  connections: ReadonlyMap<Host, Host>,
): SideLink[] {
  const links = sides.flatMap((servers, side) => {
    const pairs = servers.flatMap((a, index) => [
      ...servers.slice(index + 1).map((b) => linkSegments(layout, a, b)),
      ...[...connections].flatMap(([b, server]) =>
        server === a ? [linkSegments(layout, a, b)] : [],
      ),
    ]);
    // A link that is only slightly bent passes a figure's details, and not a server.
    const isDirect = (link: Segment[]): boolean =>
      link.every(
        ([point]) =>
          distanceToSegment(point, link[0]?.[0] ?? point, link.at(-1)?.[1] ?? point) < SLIGHT_BEND,
      );
    return pairs.filter(isDirect).flatMap((link) => link.map((segment) => ({ segment, side })));
  });
  return links.filter(({ segment, side }) =>
    links.every((other) => other.side === side || !crosses(...segment, ...other.segment)),
  );
}

/**
 * Assigns each grid cell to the side of the nearest host or working link, and returns the edges
 * between sides.
 */
function borderEdges(layout: Layout, { hosts, working, bounds }: Territory): [Point, Point][] {
  // With the whole handicap, a link that passes close to another side's figure would fall to it.
  const gaps = working.flatMap(({ segment, side }) => {
    const points = [0, 0.25, 0.5, 0.75, 1].map((share) => between(...segment, share));
    return hosts
      .filter((host) => host.side !== side)
      .flatMap(({ box }) => points.map((point) => distanceToBox(point, box)));
  });
  const handicap = Math.min(
    LINK_HANDICAP,
    ...gaps.filter((gap) => gap > CELL).map((gap) => gap / 2),
  );
  const sideAt = (point: Point): number => {
    let nearest = 0;
    let least = Infinity;
    for (const { box, side } of hosts) {
      const away = distanceToBox(point, box);
      if (away < least) [nearest, least] = [side, away];
    }
    for (const { segment, side } of working) {
      if (least <= handicap) break;
      const away = distanceToSegment(point, segment[0], segment[1]) + handicap;
      if (away < least) [nearest, least] = [side, away];
    }
    return nearest;
  };
  // Boundaries do not block clients, so they leave a gap where one stands.
  const clients = [...layout.clients.values()];
  const openings = [...layout.reserved, ...clients.map(({ box }) => grown(box, -6))];
  const right = bounds.x + bounds.width;
  const bottom = bounds.y + bounds.height;
  const edges: [Point, Point][] = [];
  const add = (from: Point, to: Point): void => {
    if (openings.every((box) => distanceToBox(from, box) > 14)) edges.push([from, to]);
  };
  let above: number[] = [];
  for (let y = Math.round(bounds.y); y < bottom; y += CELL) {
    const row: number[] = [];
    for (let x = Math.round(bounds.x); x < right; x += CELL) {
      const side = sideAt({ x: x + CELL / 2, y: y + CELL / 2 });
      if (side !== (row.at(-1) ?? side)) add({ x, y }, { x, y: y + CELL });
      if (side !== (above[row.length] ?? side)) add({ x, y }, { x: x + CELL, y });
      row.push(side);
    }
    above = row;
  }
  return edges;
}

/** Joins edges that share an end into polylines. */
function chain(edges: [Point, Point][]): Point[][] {
  const keyOf = ({ x, y }: Point): string => `${x} ${y}`;
  const unused = new Set(edges);
  const touching = new Map<string, [Point, Point][]>();
  for (const edge of edges) {
    for (const key of edge.map(keyOf)) touching.set(key, [...(touching.get(key) ?? []), edge]);
  }
  const extend = (line: Point[]): Point[] => {
    for (;;) {
      const key = keyOf(line.at(-1) as Point);
      const edge = touching.get(key)?.find((candidate) => unused.has(candidate));
      if (!edge) return line;
      unused.delete(edge);
      line.push(keyOf(edge[0]) === key ? edge[1] : edge[0]);
    }
  };
  const lines: Point[][] = [];
  for (const edge of unused) {
    unused.delete(edge);
    lines.push(extend(extend([...edge]).reverse()));
  }
  return lines;
}

/** Straightens a polyline as far as the obstacles allow (Douglas-Peucker). */
function simplify(points: Point[], isFree: (a: Point, b: Point) => boolean): Point[] {
  const first = points[0] as Point;
  const last = points.at(-1) as Point;
  const errors = points.map((point) => distanceToSegment(point, first, last));
  const worst = Math.max(...errors);
  if (worst <= (isFree(first, last) ? SLACK : CELL * 1.3)) return [first, last];
  const split = errors.indexOf(worst);
  const head = points.slice(0, split + 1);
  const tail = points.slice(split);
  return [...simplify(head, isFree), ...simplify(tail, isFree).slice(1)];
}

/** The width of the opening through which a working link passes a boundary. */
const OPENING = 64;

/** Splits a boundary where it would cross working links, such as that of a client. */
export function withOpenings(boundary: Point[], links: readonly Segment[]): Point[][] {
  const parts = segmentsOf(boundary);
  if (!parts.some((part) => links.some((link) => crosses(...part, ...link)))) return [boundary];
  const pieces: Point[][] = [[]];
  for (const [a, b] of parts) {
    const steps = Math.ceil(distance(a, b) / CELL);
    for (let step = 0; step <= steps; step += 1) {
      const point = between(a, b, step / steps);
      if (links.some((link) => distanceToSegment(point, ...link) < OPENING / 2)) pieces.push([]);
      else pieces.at(-1)?.push(point);
    }
  }
  return pieces.filter(({ length }) => length > 2);
}

export function boundaryMarks(points: readonly Point[], width: number): Mark[] {
  const line = { d: linePath(points), join: "round" as const };
  return [
    { ...line, stroke: "shadow", width, dx: 3, dy: 4, cap: "round" },
    { ...line, stroke: "stone-lo", width, cap: "round" },
    { ...line, stroke: "stone-hi", width: width - 4, dash: "20 2.5" },
    { ...line, stroke: "stone-lo", width: 1.5 },
  ];
}
