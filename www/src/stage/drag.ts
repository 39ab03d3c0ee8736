// What a drag over the board means: a line cuts the links that it crosses, and a message is moved along its way, or off the
// board. Pure.
import type { MessageFrame } from "../core/types";
import { along, type Point } from "../pieces/board";
import { crosses, distance, inBox } from "./geometry";
import { trackBetween } from "./links";
import type { Layout } from "./placed";

export type Dragged =
  /** The first of each pair of servers is on the same side of the line. */
  | { is: "line"; links: [number, number][] }
  /** `share` is how much of its way it has behind it, at the place `at`. */
  | { is: "along"; id: string; share: number; at: Point }
  | { is: "off"; id: string };

/** Into how many places a way is divided, and how far from it a message is put back. */
const PLACES = 20;
const ASTRAY = 60;

export function lineOver({ servers }: Layout, from: Point, to: Point): Dragged | null {
  const isLeft = ({ x, y }: Point): boolean => (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);
  const links = servers.filter(isLeft).flatMap((a) =>
    servers.filter((b) => crosses(from, to, a, b)).map((b): [number, number] => [a.sid, b.sid]));
  return links.length > 0 ? { is: "line", links } : null;
}

export function messageTo(board: Layout, { id, from, to }: MessageFrame, point: Point): Dragged | null {
  if (!inBox(point, { x: 0, y: 0, width: board.width, height: board.height })) return { is: "off", id };
  const track = trackBetween(board, from, to);
  if (!track) return null;
  const nearest = Array.from({ length: PLACES + 1 }, (_, place) => ({ share: place / PLACES, at: along(track, place / PLACES) }))
    .reduce((best, one) => (distance(one.at, point) < distance(best.at, point) ? one : best));
  return distance(nearest.at, point) < ASTRAY ? { is: "along", id, ...nearest } : null;
}
