// The route of each link. In a line-up it is an arc, and in the ring the flattest curve that passes
// no other piece and no text.
import type { Host } from "../../engine/types";
import { fix, type Point } from "../pieces/marks";
import { cachePer } from "../../ui/cache";
import { angleOnCurve, type Curve, pointOnCurve, sampled } from "./curves";
import {
  between,
  distance,
  distanceToLine,
  fitsIn,
  grown,
  lengthInside,
  segmentsOf,
} from "./geometry";
import { type Cell, cellOf, type Layout } from "./layout";
import { slotsOf } from "./layout/cell";

/** `points` approximates the curve as a polyline. `inset` is what a piece hides of each end. */
export type Track = Curve & { points: Point[]; length: number; inset: number };

/** The name of a link, which is the same for both directions. */
export const linkName = (a: Host, b: Host): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

const SAMPLES = 10;
/** The sideways offsets of the control point, in order of preference. */
const BENDS = [0, 30, 60, 90, 120, 155, 190, 230, 270].flatMap((bend) =>
  bend ? [bend, -bend] : 0,
);
/** The distance of the middle of a link from a text or a timer ring. */
const CLEARANCE = 5;
/** The costs of entering a piece and of leaving the stage, as lengths of link behind text. */
const PIECE_COST = 4;
const OUTSIDE_COST = 1000;
/** A pawn hides no more of a link than this. */
const INSET_MAX = 26;
/** The height of the arc between neighbors, as a share of the highest one. */
const LOWEST_ARC = 0.58;

export const pointAt: (track: Track, share: number) => Point = pointOnCurve;

/** The direction of a track in degrees, clockwise from the right. */
export const angleAt: (track: Track, share: number) => number = angleOnCurve;

/** The point at `share`, moved by `offset` to the right of the direction of travel. */
export function pointBeside(track: Track, share: number, offset: number): Point {
  const { x, y } = pointAt(track, share);
  const { from, to } = track;
  const scale = offset / (distance(from, to) || 1);
  return { x: x - (to.y - from.y) * scale, y: y + (to.x - from.x) * scale };
}

/** The part between the pieces, because a dimmed piece is translucent. */
export function trackPath(track: Track): string {
  const hidden = (control: Point): number =>
    Math.min(0.45, track.inset / (2 * distance(control, track.via) || 1));
  const [first, last] = [hidden(track.from), 1 - hidden(track.to)];
  const [from, to] = [pointAt(track, first), pointAt(track, last)];
  const via = between(
    between(track.from, track.via, first),
    between(track.via, track.to, first),
    last,
  );
  return `M${fix(from.x)} ${fix(from.y)}Q${fix(via.x)} ${fix(via.y)} ${fix(to.x)} ${fix(to.y)}`;
}

const tracks = cachePer<Track | null>(1000);

export function trackBetween(layout: Layout, from: Host, to: Host): Track | null {
  return tracks(layout).get(`${from} ${to}`, () => {
    if (from <= to) return route(layout, from, to);
    const back = trackBetween(layout, to, from);
    return back && reversed(back);
  });
}

const reversed = (track: Track): Track => ({
  ...track,
  from: track.to,
  to: track.from,
  points: [...track.points].reverse(),
});

function trackOf({ metrics }: Layout, curve: Curve): Track {
  const isStraight = distance(curve.via, between(curve.from, curve.to, 0.5)) < 0.01;
  const points = sampled(curve, isStraight ? 1 : SAMPLES);
  const length = segmentsOf(points).reduce((sum, [a, b]) => sum + distance(a, b), 0);
  return { ...curve, points, length, inset: Math.min(0.42 * metrics.piece, INSET_MAX) };
}

function route(layout: Layout, a: Host, b: Host): Track | null {
  const [start, end] = [cellOf(layout, a), cellOf(layout, b)];
  if (!start || !end || a === b) return null;
  const atRest = layout.destination && trackBetween(layout.destination, a, b);
  if (atRest) return withMovedEnds(layout, atRest, start.anchor, end.anchor);
  const isInLine = Math.abs(start.anchor.y - end.anchor.y) < layout.metrics.zone;
  const isArc = layout.shape === "rows" || (layout.shape === "line-up" && isInLine);
  return isArc ? arc(layout, start.anchor, end.anchor) : flattestCurve(layout, start, end);
}

/** A link between sliding pieces keeps its bend, because choosing one again would make it flip. */
function withMovedEnds(layout: Layout, track: Track, from: Point, to: Point): Track {
  const [before, after] = [between(track.from, track.to, 0.5), between(from, to, 0.5)];
  const via = { x: track.via.x + after.x - before.x, y: track.via.y + after.y - before.y };
  return trackOf(layout, { from, via, to });
}

/** An arc is higher the more hosts it spans, so that the arcs of one host end apart. */
function arc(layout: Layout, from: Point, to: Point): Track {
  const { shape, servers, clients, arcRoom } = layout;
  const along = shape === "rows" ? "y" : "x";
  const cells = [...servers.values(), ...clients.values()].filter(
    ({ anchor }) => shape === "rows" || anchor.y === from.y,
  );
  const spanned = cells.filter(
    ({ anchor }) => (anchor[along] - from[along]) * (anchor[along] - to[along]) < 0,
  );
  const share = Math.sqrt(spanned.length / Math.max(1, cells.length - 2));
  const offset = 2 * (arcRoom - 4) * (LOWEST_ARC + (1 - LOWEST_ARC) * share);
  const { x, y } = between(from, to, 0.5);
  return trackOf(layout, {
    from,
    via: shape === "rows" ? { x: x - offset, y } : { x, y: y - offset },
    to,
  });
}

function flattestCurve(layout: Layout, start: Cell, end: Cell): Track {
  const [from, to] = [start.anchor, end.anchor];
  const cells = [...layout.servers.values(), ...layout.clients.values()];
  const pieces = cells.filter((cell) => cell !== start && cell !== end);
  const captions = [...layout.islands, ...layout.sites].map(({ caption }) => caption);
  const texts = [...cells.flatMap(slotsOf), ...captions, ...layout.reserved].map((box) =>
    grown(box, CLEARANCE),
  );
  const costOf = ({ points }: Track): number => {
    const isOutside = points.some((point) => !fitsIn({ ...point, width: 0, height: 0 }, layout));
    let cost = isOutside ? OUTSIDE_COST : 0;
    for (const { anchor, zone } of pieces) {
      const depth = zone.width / 2 + CLEARANCE - distanceToLine(anchor, points);
      cost += PIECE_COST * Math.max(0, depth) ** 2;
    }
    for (const [a, b] of segmentsOf(points))
      for (const box of texts) cost += lengthInside(a, b, box);
    return cost;
  };

  const middle = between(from, to, 0.5);
  const span = distance(from, to) || 1;
  const bent = (bend: number): Track => {
    const x = middle.x - ((to.y - from.y) * bend) / span;
    return trackOf(layout, { from, via: { x, y: middle.y + ((to.x - from.x) * bend) / span }, to });
  };
  let best = { track: bent(0), cost: Infinity };
  for (const bend of BENDS) {
    const track = bent(bend);
    const cost = costOf(track);
    if (cost < best.cost) best = { track, cost };
    if (cost === 0) break;
  }
  return best.track;
}
