// The ways between the things on the board: tracks between two hosts, lanes, and where a wall stops them. Pure.
import type { Host, LinkDirection } from "../core/types";
import { sidOf } from "../model/hosts";
import type { Point, Track } from "../pieces/board";
import { distance, lengthInside, meeting, toSegment } from "./geometry";
import { pieceBox } from "./layout";
import type { Layout } from "./placed";

/** The name of a link, the same for both directions. */
export const linkName = (a: Host, b: Host): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

/** Where a host stands, and how far out its edge is. */
export function standing(layout: Layout, host: Host): (Point & { reach: number; half?: Point }) | null {
  const sid = sidOf(host);
  const server = sid === null ? undefined : layout.servers.find((one) => one.sid === sid);
  if (server) return { x: server.x, y: server.y, reach: layout.r, ...(server.half ? { half: server.half } : {}) };
  const client = layout.clients.find((one) => one.host === host);
  return client ? { x: client.x, y: client.y - 2 * client.scale, reach: 24 * client.scale } : null;
}

/** Tracks are asked for many times a frame and change only with the layout. */
const known = new WeakMap<Layout, Map<string, Track | null>>();

/** The track from one host to another, from edge to edge; bowed towards the middle if it would run over a third server. */
export function trackBetween(layout: Layout, from: Host, to: Host): Track | null {
  let tracks = known.get(layout);
  if (!tracks) {
    tracks = new Map();
    known.set(layout, tracks);
  }
  const key = `${from} ${to}`;
  let track = tracks.get(key);
  if (track === undefined) {
    track = findTrack(layout, from, to);
    tracks.set(key, track);
  }
  return track;
}

function findTrack(layout: Layout, from: Host, to: Host): Track | null {
  const a = standing(layout, from);
  const b = standing(layout, to);
  if (!a || !b) return null;
  const long = distance(a, b);
  if (long < 1) return null;
  if (a.half && b.half) return betweenBoxes(layout, { ...a, half: a.half }, { ...b, half: b.half });
  const unit = { x: (b.x - a.x) / long, y: (b.y - a.y) / long };
  const ends: Track = {
    from: { x: a.x + unit.x * a.reach, y: a.y + unit.y * a.reach },
    to: { x: b.x - unit.x * b.reach, y: b.y - unit.y * b.reach },
  };
  const bow = bowOf(layout, a, b, [from, to]);
  if (!bow) return ends;
  const via = { x: (ends.from.x + ends.to.x) / 2 + bow.x * 2, y: (ends.from.y + ends.to.y) / 2 + bow.y * 2 };
  // The ends leave the pieces in the direction of the curve.
  const edge = (p: Point & { reach: number }): Point => {
    const d = Math.max(1, distance(p, via));
    return { x: p.x + ((via.x - p.x) / d) * p.reach, y: p.y + ((via.y - p.y) / d) * p.reach };
  };
  return { from: edge(a), to: edge(b), via };
}

type Boxed = Point & { half: Point };
/** How far out the control point of a bow lies. */
const BOW = 90;
/** Between two that stand closer than this nobody would see a message go. */
const CLOSE = 40;

/** From the middle of a side to the middle of a side; those that stand above or beside each other, with others or hardly
    anything between them, are joined by a bow. */
function betweenBoxes(layout: Layout, a: Boxed, b: Boxed): Track {
  const gap = { x: Math.abs(b.x - a.x) - a.half.x - b.half.x, y: Math.abs(b.y - a.y) - a.half.y - b.half.y };
  // On a ring, those that nearly touch are joined past their other sides.
  const isClose = !layout.axis && Math.min(gap.x, gap.y) < 0 && Math.max(gap.x, gap.y) < CLOSE;
  const along = layout.axis ?? ((gap.x >= gap.y) !== isClose ? "x" : "y");
  const side = (p: Boxed, axis: "x" | "y", sign: number): Point =>
    axis === "x" ? { x: p.x + sign * p.half.x, y: p.y } : { x: p.x, y: p.y + sign * p.half.y };
  if (gap[along] > 0) {
    const sign = b[along] > a[along] ? 1 : -1;
    return { from: side(a, along, sign), to: side(b, along, -sign) };
  }
  const across = along === "x" ? "y" : "x";
  const sign = b[across] > a[across] ? 1 : -1;
  const straight: Track = { from: side(a, across, sign), to: side(b, across, -sign) };
  const between = layout.servers.some((one) => one.half && lengthInside(straight.from, straight.to, pieceBox(one, 0)) > 12);
  if (!between && !isClose) return straight;
  const from = side(a, along, 1);
  const to = side(b, along, 1);
  const via = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const far = along === "x" ? layout.width : layout.height;
  if (via[along] + BOW / 2 > far - 20) {
    const back = { from: side(a, along, -1), to: side(b, along, -1) };
    return { ...back, via: { ...via, [along]: back.from[along] - BOW } };
  }
  via[along] += BOW;
  return { from, to, via };
}

/** How far the middle of a track moves so that it clears the others: twice the overlap, towards the middle of the board. */
function bowOf(layout: Layout, a: Point, b: Point, ends: Host[]): Point | null {
  let most = 0;
  let push: Point | null = null;
  for (const server of layout.servers) {
    if (ends.includes(`s${server.sid}`)) continue;
    const near = toSegment(server, a, b);
    const overlapping = layout.r + 12 - near.distance;
    if (near.share <= 0.05 || near.share >= 0.95 || overlapping <= most) continue;
    most = overlapping;
    const on = { x: a.x + (b.x - a.x) * near.share, y: a.y + (b.y - a.y) * near.share };
    let away = { x: on.x - server.x, y: on.y - server.y };
    let d = Math.hypot(away.x, away.y);
    if (d < 1) {
      away = { x: layout.middle.x - server.x, y: layout.middle.y - server.y };
      d = Math.max(1, Math.hypot(away.x, away.y));
    }
    push = { x: (away.x / d) * 2 * overlapping, y: (away.y / d) * 2 * overlapping };
  }
  return push;
}

/** The same track, moved to the right of its own direction. */
export function lane(track: Track, by: number): Track {
  if (by === 0) return track;
  const long = Math.max(1, distance(track.from, track.to));
  const off = { x: (-(track.to.y - track.from.y) / long) * by, y: ((track.to.x - track.from.x) / long) * by };
  const move = (p: Point): Point => ({ x: p.x + off.x, y: p.y + off.y });
  return { from: move(track.from), to: move(track.to), ...(track.via ? { via: move(track.via) } : {}) };
}

/** A wall, whom it separates, and whether it stops only one direction (then it is a stub on that lane). */
export type Wall = { from: Point; to: Point; oneWay: LinkDirection | null; sides: readonly [readonly Host[], readonly Host[]] };

/** Where on a track the first wall stands in the way, as a share; null if none does. */
export function wallOn(track: Track, all: Wall[]): number | null {
  let first: number | null = null;
  for (const one of all) {
    const share = meeting(track.from, track.to, one.from, one.to);
    if (share !== null && (first === null || share < first)) first = share;
  }
  return first;
}
