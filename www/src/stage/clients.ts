// Where clients stand: on the outer ring between the servers, first at the sides, clear of every piece and word. A client
// goes from server to server, and only its link moves: so each stands where the links to all of them can be seen. Pure.
import type { Host } from "../core/types";
import type { Point } from "../pieces/board";
import type { Box } from "../pieces/marks";
import type { Layout, PlacedClient } from "./placed";
import { distance, inside, lengthInside, overlap } from "./geometry";

/** From its middle to the ring round it when it is selected: so far it keeps off the edge. */
const RIM = 42;
const APART = 58;
const GRID = 18;

/** The room that a pawn takes. */
export const clientBox = (at: Point, scale: number): Box =>
  ({ x: at.x - 22 * scale, y: at.y - 31 * scale, width: 44 * scale, height: 66 * scale });

function scales(layout: Layout): number[] {
  const roomy = layout.width >= 700 && layout.height >= 520 && layout.servers.length <= 5;
  return roomy ? [1, 0.85, 0.72, 0.6, 0.5] : [0.72, 0.6, 0.5];
}

export function placeClients(hosts: Host[], layout: Layout, obstacles: Box[]): PlacedClient[] {
  if (!hosts.length) return [];
  let last: PlacedClient[] = [];
  for (const scale of scales(layout)) {
    last = placeAll(hosts, layout, obstacles, scale);
    if (last.every((one) => one.free)) return last;
  }
  return last;
}

/** Where clients would stand if each were alone: half-way between two servers, those at the sides first. */
function wishes({ middle, width, height, r, rx, ry, servers }: Layout, scale: number): Point[] {
  const count = servers.length === 1 ? 3 : servers.length;
  const angles = Array.from({ length: count }, (_, i) => (servers[0]?.angle ?? 0) + ((i + 0.5) * 2 * Math.PI) / count);
  const aside = (angle: number): number => Math.round(Math.abs(Math.sin(angle)) * 100);
  // A single server has no ring: its clients take that room, so that their messages have a way to go.
  const [across, down] = servers.length === 1 ? [width / 5, height / 4] : [rx, ry];
  return angles.sort((a, b) => aside(b) - aside(a)).map((angle) => ({
    x: Math.max(RIM * scale, Math.min(width - RIM * scale, middle.x + (across + r + 62) * Math.sin(angle))),
    y: Math.max(RIM * scale, Math.min(height - RIM * scale, middle.y - (down + r + 14) * Math.cos(angle))),
  }));
}

/** From one rim to the other, in steps of about the grid. */
function places(length: number, rim: number): number[] {
  const steps = Math.max(1, Math.ceil((length - 2 * rim) / GRID));
  return Array.from({ length: steps + 1 }, (_, i) => rim + ((length - 2 * rim) * i) / steps);
}

function placeAll(hosts: Host[], layout: Layout, obstacles: Box[], scale: number): PlacedClient[] {
  const { width, height } = layout;
  const spots: Point[] = [];
  for (const y of places(height, RIM * scale)) {
    for (const x of places(width, RIM * scale)) {
      const box = clientBox({ x, y }, scale);
      if (inside(box, width, height, 2) && !obstacles.some((other) => overlap(other, box, 2))) spots.push({ x, y });
    }
  }
  const wished = wishes(layout, scale);
  const placed: PlacedClient[] = [];
  for (const [i, host] of hosts.entries()) {
    const wish = wished[i % wished.length] ?? layout.middle;
    let best: Point | null = null;
    let bestCost = Infinity;
    // The nearest first, so that few have to be looked at.
    for (const { spot, near } of spots.map((spot) => ({ spot, near: distance(spot, wish) })).sort((a, b) => a.near - b.near)) {
      if (near >= bestCost) break;
      const box = clientBox(spot, scale);
      if (placed.some((other) => overlap(clientBox(other, scale), box, 4))) continue;
      const cost = near + penalty(spot, box, layout, placed, obstacles);
      if (cost < bestCost) {
        bestCost = cost;
        best = spot;
      }
    }
    placed.push({ host, ...(best ?? wish), scale, free: best !== null });
  }
  return placed;
}

function penalty(spot: Point, box: Box, layout: Layout, placed: PlacedClient[], obstacles: Box[]): number {
  const { middle, rx, ry, r, servers } = layout;
  let cost = 0;
  const ring = ((spot.x - middle.x) / (rx + r)) ** 2 + ((spot.y - middle.y) / (ry + r)) ** 2;
  if (ring < 1) cost += 300 * (1.2 - ring);
  for (const other of placed) {
    const apart = distance(spot, other);
    if (apart < APART) cost += (APART - apart) * 2;
  }
  const share = 1 / servers.length;
  for (const server of servers) {
    // A client right beside a server would have no link to see.
    const long = distance(spot, server) - r;
    if (long < 52) cost += (52 - long) * 5;
    for (const one of servers) {
      if (one === server) continue;
      cost += lengthInside(spot, server, { x: one.x - r, y: one.y - r, width: 2 * r, height: 2 * r }) * 8 * share;
    }
    for (const one of obstacles) cost += lengthInside(spot, server, one) * (one.height < 70 && one.width > 30 ? 0.9 : 0) * share;
    // Nobody stands on the link of another.
    for (const other of placed) {
      cost += (lengthInside(spot, server, clientBox(other, other.scale)) + lengthInside(other, server, box)) * 6;
    }
  }
  return cost;
}
