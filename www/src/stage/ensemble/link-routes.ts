// The route of each link: straight if possible, otherwise curved around the hosts in between. A link
// never passes through a server. It passes behind a client or a label only if it has no other way.
import type { Host } from "../../engine/types";
import { type Box, fix, type Point } from "../pieces/marks";
import { cachePer } from "./cache";
import { clientAreas } from "./client-layout";
import { angleOnCurve, type Curve, pointOnCurve, sampled, straight } from "./curves";
import { between, distance, fitsIn, grown, segmentsOf } from "./geometry";
import { slotOf, type Layout } from "./layout";
import { avoidsServers, detour, hiddenLength, type Terrain } from "./link-detours";

/** Most tracks are one curve. `points` approximates all of them as a polyline. */
export type Track = {
  from: Point;
  to: Point;
  curves: (Curve & { length: number })[];
  points: Point[];
  length: number;
};

/** The name of a link, which is the same for both directions. */
export const linkName = (a: Host, b: Host): string => (a < b ? `${a} ${b}` : `${b} ${a}`);

const SAMPLES = 10;
/** The sideways offsets of the control point, in order of preference. */
const BENDS = [0, 30, -30, 60, -60, 90, -90, 120, -120, 155, -155, 190, -190, 230, -230, 270, -270];
/** A wider curve around its own labels could take a link across a partition. */
const GENTLE_BENDS = BENDS.filter((bend) => Math.abs(bend) <= 120);
/** The distance of the middle of a link from a figure. Links between small pieces are thinner. */
const FIGURE_GAP = 8;
const SMALL_FIGURE_GAP = 5;
const STAGE_MARGIN = 5;

/** The curve that holds a share of a track, and the share of that curve. */
function locate({ curves, length }: Track, share: number): [Curve, number] {
  let rest = share * length;
  for (const curve of curves) {
    if (rest <= curve.length || curve === curves.at(-1)) return [curve, rest / curve.length];
    rest -= curve.length;
  }
  throw new Error("a track has no curve");
}

export const pointAt = (track: Track, share: number): Point =>
  pointOnCurve(...locate(track, share));

/** The direction of a track in degrees, clockwise from the right. */
export const angleAt = (track: Track, share: number): number =>
  angleOnCurve(...locate(track, share));

/** The point at `share`, moved by `offset` to the right of the direction of travel. */
export function pointBeside(track: Track, share: number, offset: number): Point {
  const { x, y } = pointAt(track, share);
  const { from, to } = track;
  const scale = offset / (distance(from, to) || 1);
  return { x: x - (to.y - from.y) * scale, y: y + (to.x - from.x) * scale };
}

export function trackPath({ from, curves }: Track): string {
  const parts = curves.map(
    ({ via, to }) => `Q${fix(via.x)} ${fix(via.y)} ${fix(to.x)} ${fix(to.y)}`,
  );
  return `M${fix(from.x)} ${fix(from.y)}${parts.join("")}`;
}

const tracks = cachePer<Track | null>(1000);

export function trackBetween(layout: Layout, from: Host, to: Host): Track | null {
  return tracks(layout).get(`${from} ${to}`, () => {
    if (from <= to) return route(layout, from, to);
    const back = trackBetween(layout, to, from);
    return back && reversed(back);
  });
}

const reversed = ({ from, to, curves, points, length }: Track): Track => ({
  from: to,
  to: from,
  curves: curves.map((curve) => ({ ...curve, from: curve.to, to: curve.from })).reverse(),
  points: [...points].reverse(),
  length,
});

function trackOf(from: Point, to: Point, parts: readonly Curve[]): Track {
  const points = [from];
  let total = 0;
  const curves = parts.map((curve) => {
    const isStraight = distance(curve.via, between(curve.from, curve.to, 0.5)) < 0.01;
    const line = sampled(curve, isStraight ? 1 : SAMPLES);
    const length = segmentsOf(line).reduce((sum, [a, b]) => sum + distance(a, b), 0);
    points.push(...line.slice(1));
    total += length;
    return { ...curve, length };
  });
  return { from, to, curves, points, length: total };
}

/**
 * The distances of a link from the center of another server. The first keeps it off the highlight
 * and the selection ring too. The second is for tight spots: it clears the timer ring, or only the
 * piece on a stage that has zoomed out for a crowd.
 */
const clearancesOf = ({ metrics: { zone }, zoom }: Layout): number[] => [
  0.65 * zone,
  zoom < 1 ? 0.54 * zone : zone / 2 + 6.5,
];

function terrainOf(layout: Layout, a: Host, b: Host, clearance: number): Terrain {
  const isOther = ([host]: [Host, unknown]): boolean => host !== a && host !== b;
  const servers = [...layout.servers].filter(isOther).map(([, slot]) => slot);
  const clients = [...layout.clients].filter(isOther).map(([, slot]) => slot);
  const figures = [
    ...servers.map(({ details }) => details),
    ...clients.flatMap(clientAreas),
    ...layout.reserved,
  ];
  const gap = layout.size === "mini" || layout.size === "micro" ? SMALL_FIGURE_GAP : FIGURE_GAP;
  return {
    servers: servers.map(({ anchor }) => anchor),
    clearance,
    figures: figures.map((box) => grown(box, gap)),
    isOnStage: (point) => fitsIn({ ...point, width: 0, height: 0 }, layout, STAGE_MARGIN),
  };
}

/** A client's link also avoids the labels of its own two ends, if a gentle curve is enough for that. */
function ownLabels({ servers, clients }: Layout, a: Host, b: Host): Box[] {
  const client = clients.get(a) ?? clients.get(b);
  const server = servers.get(a) ?? servers.get(b);
  return client && server ? [server.details, ...clientAreas(client).slice(1)] : [];
}

function route(layout: Layout, a: Host, b: Host): Track | null {
  const from = slotOf(layout, a)?.anchor;
  const to = slotOf(layout, b)?.anchor;
  if (!from || !to || a === b) return null;

  // No layout has pieces that touch each other all around a host, so this is always replaced.
  let best = trackOf(from, to, [straight(from, to)]);
  let leastHidden = Infinity;
  for (const clearance of clearancesOf(layout)) {
    const terrain = terrainOf(layout, a, b, clearance);
    const withOwn = { ...terrain, figures: [...terrain.figures, ...ownLabels(layout, a, b)] };
    const curve = clearCurve(withOwn, from, to, GENTLE_BENDS) ?? clearCurve(terrain, from, to);
    if (curve) return trackOf(from, to, [curve]);

    const curves = detour(terrain, from, to);
    if (!curves) continue;
    const track = trackOf(from, to, curves);
    const hidden = hiddenLength(terrain, track.points);
    if (hidden < leastHidden) {
      best = track;
      leastHidden = hidden;
    }
    if (hidden === 0) break;
  }
  return best;
}

/** The flattest curve that stays on the stage and touches no other host, if there is one. */
function clearCurve(terrain: Terrain, from: Point, to: Point, bends = BENDS): Curve | null {
  const middle = between(from, to, 0.5);
  const span = distance(from, to);
  for (const bend of bends) {
    const via = {
      x: middle.x - ((to.y - from.y) * bend) / span,
      y: middle.y + ((to.x - from.x) * bend) / span,
    };
    const points = sampled({ from, via, to }, bend === 0 ? 1 : SAMPLES);
    const isClear = avoidsServers(terrain, points) && hiddenLength(terrain, points) === 0;
    if (isClear && points.every(terrain.isOnStage)) return { from, via, to };
  }
  return null;
}
