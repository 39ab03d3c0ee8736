// The route of each link. In a line-up it is an arc, in Paxos a straight line, and in the ring the
// flattest curve that passes no other piece and no text.
import type { Host } from "../../engine/types";
import { fix, type Point } from "../pieces/marks";
import { cachePer } from "../../ui/cache";
import { angleOnCurve, type Curve, pointOnCurve, sampled } from "./curves";
import {
  between,
  centered,
  centerOf,
  distance,
  distanceToLine,
  fitsIn,
  grown,
  lengthInside,
  segmentsOf,
} from "./geometry";
import { type Cell, cellOf, gapsOf, type Layout } from "./layout";
import { slotsOf } from "./layout/cell";

export type Track = Curve & {
  /** The curve as a polyline. */
  points: Point[];
  length: number;
  /** The shares at which the curve leaves the sender's rim, and reaches the receiver's. */
  first: number;
  last: number;
};

/** The name of a link, which is the same for both directions. */
export const linkName = (a: Host, b: Host): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

const SAMPLES = 10;
/** The sideways offsets of the control point, in order of preference. */
const BENDS = [0, 30, 60, 90, 120, 155, 190, 230, 270].flatMap((bend) =>
  bend ? [bend, -bend] : 0,
);
/** The distance of the middle of a link from a text or a timer ring. */
const CLEARANCE = 5;
const CRACK_WIDTH = 24;
/** The costs of entering a piece or a partition and of leaving the stage, as lengths of link behind text. */
const PIECE_COST = 4;
const CRACK_COST = 20;
/** A link that is hidden behind buttons seems to end at them. */
const BUTTONS_COST = 60;
const OUTSIDE_COST = 1000;
/** The radius of a server's piece as a share of its size, and the most that a pawn hides. */
const SERVER_RIM = 0.42;
const PAWN_RIM_MAX = 26;
/** The height of the arc between neighbors, as a share of the highest one. */
const LOWEST_ARC = 0.58;
/** The highest arc between two cards: in layout units, and as a share of the way to a proposer. */
const CARD_ARC = { most: 150, share: 0.75 };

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
  const { first, last } = track;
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
  first: 1 - track.last,
  last: 1 - track.first,
});

/** How much of a link is hidden at one of its ends. Nothing is at the edge of a card. */
function insetAt({ metrics, servers, clients }: Layout, end: Point): number {
  const standsThere = (cells: Layout["servers"]): boolean =>
    [...cells.values()].some(({ anchor }) => distance(anchor, end) < 1);
  if (standsThere(servers)) return SERVER_RIM * metrics.piece;
  return standsThere(clients) ? Math.min(SERVER_RIM * metrics.piece, PAWN_RIM_MAX) : 0;
}

function trackOf(layout: Layout, curve: Curve): Track {
  const isStraight = distance(curve.via, between(curve.from, curve.to, 0.5)) < 0.01;
  const points = sampled(curve, isStraight ? 1 : SAMPLES);
  const length = segmentsOf(points).reduce((sum, [a, b]) => sum + distance(a, b), 0);
  const hidden = (end: Point): number =>
    Math.min(0.45, insetAt(layout, end) / (2 * distance(end, curve.via) || 1));
  return { ...curve, points, length, first: hidden(curve.from), last: 1 - hidden(curve.to) };
}

function route(layout: Layout, a: Host, b: Host): Track | null {
  const [start, end] = [cellOf(layout, a), cellOf(layout, b)];
  if (!start || !end || a === b) return null;
  if (start.card || end.card) return toCard(layout, start, end);
  const isInLine = Math.abs(start.anchor.y - end.anchor.y) < layout.metrics.zone;
  const isArc = layout.shape === "rows" || (layout.shape === "line-up" && isInLine);
  return isArc ? arc(layout, start.anchor, end.anchor) : flattestCurve(layout, start, end);
}

/** A link ends in the middle of the nearer edge of a card. Two cards are joined by an arc. */
function toCard(layout: Layout, start: Cell, end: Cell): Track {
  const across = layout.shape === "paxos" ? "x" : "y";
  const endOf = ({ card, anchor }: Cell, other: Cell): Point => {
    if (!card) return anchor;
    const center = centerOf(card);
    const side = other.card ? -1 : Math.sign(other.anchor[across] - center[across]);
    const depth = across === "x" ? card.width : card.height;
    return { ...center, [across]: center[across] + (side * depth) / 2 };
  };

  const [from, to] = [endOf(start, end), endOf(end, start)];
  const middle = between(from, to, 0.5);
  const bend = start.card && end.card ? 2 * cardArcHeight(layout, from, to) : 0;
  return trackOf(layout, { from, via: { ...middle, [across]: middle[across] - bend }, to });
}

/** An arc is higher the more cards it spans, but stays clear of the proposers. */
function cardArcHeight({ shape, servers, metrics }: Layout, from: Point, to: Point): number {
  const across = shape === "paxos" ? "x" : "y";
  const cells = [...servers.values()];
  const rooms = cells
    .filter(({ card }) => !card)
    .map(({ anchor }) => Math.abs(anchor[across] - from[across]) - metrics.zone / 2);
  const cards = cells.filter(({ card }) => card).map(({ anchor }) => anchor);
  const longest = distance(cards[0] ?? from, cards.at(-1) ?? to);
  const highest = Math.min(CARD_ARC.most, CARD_ARC.share * Math.min(...rooms));
  return highest * Math.sqrt(distance(from, to) / longest);
}

/** The places of the hosts that stand in one line with a point, along that line. */
function placesInLine({ shape, servers, clients }: Layout, point: Point): number[] {
  const anchors = [...servers.values(), ...clients.values()].map(({ anchor }) => anchor);
  if (shape === "rows") return anchors.map(({ y }) => y);
  return anchors.filter(({ y }) => y === point.y).map(({ x }) => x);
}

/** The number of hosts between two that stand in a line. */
export function hostsBetween(layout: Layout, from: Point, to: Point): number {
  const along = layout.shape === "rows" ? "y" : "x";
  const isBetween = (place: number): boolean => (place - from[along]) * (place - to[along]) < 0;
  return placesInLine(layout, from).filter(isBetween).length;
}

/** An arc is higher the more hosts it spans, so that the arcs of one host end apart. */
function arc(layout: Layout, from: Point, to: Point): Track {
  const { shape, arcRoom } = layout;
  const most = Math.max(1, placesInLine(layout, from).length - 2);
  const share = Math.sqrt(hostsBetween(layout, from, to) / most);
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
  // A partition between servers does not stop a client above it, whose link goes around.
  const cracks = (layout.shape === "ring" ? gapsOf(layout) : [])
    .filter(({ y }) => Math.min(from.y, to.y) < y)
    .map((gap) => centered(centerOf(gap), { width: CRACK_WIDTH, height: gap.height }));
  const texts = [...cells.flatMap(slotsOf), ...captions, ...layout.reserved].map((box) =>
    grown(box, CLEARANCE),
  );
  const buttons = cells.flatMap((cell) => cell.buttons ?? []);
  const costOf = ({ points }: Track): number => {
    const isOutside = points.some((point) => !fitsIn({ ...point, width: 0, height: 0 }, layout));
    let cost = isOutside ? OUTSIDE_COST : 0;
    for (const { anchor, zone } of pieces) {
      const depth = zone.width / 2 + CLEARANCE - distanceToLine(anchor, points);
      cost += PIECE_COST * Math.max(0, depth) ** 2;
    }
    for (const [a, b] of segmentsOf(points)) {
      for (const box of texts) cost += lengthInside(a, b, box);
      for (const crack of cracks) cost += CRACK_COST * lengthInside(a, b, crack);
      for (const box of buttons) cost += BUTTONS_COST * lengthInside(a, b, box);
    }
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
