// The walls that stand for cuts, and the ways that lead over them. Loaded when the stage is drawn: nothing is cut in the
// first moment. Pure.
import type { Host, LinkDirection } from "../core/types";
import { serverHost } from "../model/hosts";
import { along, chevrons, type Point } from "../pieces/board";
import { type Box, fix, type Mark } from "../pieces/marks";
import { MORTAR, wall } from "../pieces/wall";
import type { DrawnGroove } from "./Board.svelte";
import { clientBox } from "./clients";
import { around, distance, toBox, toSegment } from "./geometry";
import { lane, linkName, trackBetween, type Wall } from "./links";
import type { Layout, PlacedServer } from "./placed";
import { isEqual } from "./steady";

const STUB = 54;
/** How far a long wall goes on: not so far that it seems to stop the clients beside it, too. */
const PAST = 36;

/** The walls that stand for these cuts. */
export function walls(layout: Layout, cuts: LinkDirection[]): Wall[] {
  const key = (a: Host, b: Host): string => `${a}>${b}`;
  const cut = new Set(cuts.map((way) => key(way.from, way.to)));
  const whole = new Set<string>();
  for (const way of cuts) if (cut.has(key(way.to, way.from))) whole.add(linkName(way.from, way.to));
  const groups = groupsOf(layout.servers, (a, b) => !whole.has(linkName(`s${a}`, `s${b}`)));
  const made: Wall[] = [];
  const covered = new Set<string>();
  // In columns there is no chord between a group and the rest: each cut link has its own bit of wall.
  if (groups.length > 1 && !layout.servers.some((one) => one.half)) {
    const main = groups.reduce((most, one) => (one.length > most.length ? one : most));
    for (const group of groups) {
      if (group === main && groups.length > 1) continue;
      // A wall is honest only if it stops every link that it crosses.
      const others = layout.servers.filter((one) => !group.includes(one.sid));
      if (!group.every((a) => others.every((b) => whole.has(linkName(`s${a}`, `s${b.sid}`))))) continue;
      const line = chord(layout, group);
      if (!line) continue;
      made.push({ ...line, oneWay: null, sides: [group.map(serverHost), others.map(({ sid }) => serverHost(sid))] });
      for (const a of group) for (const b of others) covered.add(linkName(`s${a}`, `s${b.sid}`));
    }
  }
  for (const way of cuts) {
    const name = linkName(way.from, way.to);
    if (covered.has(name)) continue;
    const both = whole.has(name);
    if (both) covered.add(name);
    const stub = stubOn(layout, way, both);
    if (stub) made.push(stub);
  }
  return made;
}

/** Servers that can still reach each other, whole links only. */
function groupsOf(servers: PlacedServer[], linked: (a: number, b: number) => boolean): number[][] {
  const left = new Set(servers.map((one) => one.sid));
  const groups: number[][] = [];
  for (const { sid } of servers) {
    if (!left.delete(sid)) continue;
    const group = [sid];
    for (const one of group) {
      for (const other of [...left]) {
        if (linked(one, other)) {
          left.delete(other);
          group.push(other);
        }
      }
    }
    groups.push(group);
  }
  return groups;
}

/** The chord between a group and the rest; null if the group is not one stretch of the ring. */
function chord(layout: Layout, group: number[]): { from: Point; to: Point } | null {
  const ring = layout.servers;
  const n = ring.length;
  const member = ring.map((one) => group.includes(one.sid));
  const borders: [PlacedServer, PlacedServer][] = [];
  for (let i = 0; i < n; i++) {
    const next = (i + 1) % n;
    const [a, b] = [ring[i], ring[next]];
    if (a && b && member[i] !== member[next]) borders.push([a, b]);
  }
  const [first, second] = borders;
  if (borders.length !== 2 || !first || !second) return null;
  const half = ([a, b]: [Point, Point]): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
  let a = half(first);
  let b = half(second);
  if (distance(a, b) < 40) {
    // Two servers: the wall stands across the one link.
    const [p, q] = first;
    const long = Math.max(1, distance(p, q));
    const off = { x: (-(q.y - p.y) / long) * 30, y: ((q.x - p.x) / long) * 30 };
    [a, b] = [{ x: a.x - off.x, y: a.y - off.y }, { x: a.x + off.x, y: a.y + off.y }];
  }
  const long = distance(a, b);
  const unit = { x: (b.x - a.x) / long, y: (b.y - a.y) / long };
  const past = Math.min(PAST, layout.width * 0.14);
  const reach = (from: Point, sign: number): Point => {
    const clear = obstacles(layout);
    let best = from;
    for (let step = 0; step <= past; step += 3) {
      const p = { x: from.x + unit.x * step * sign, y: from.y + unit.y * step * sign };
      if (p.x < 20 || p.y < 20 || p.x > layout.width - 20 || p.y > layout.height - 20) break;
      if (clear.some((box) => toBox(p, box) < 12 + 13)) break;
      best = p;
    }
    return best;
  };
  const start = reach(a, -1);
  const end = reach(b, 1);
  // From top to bottom, so that the same wall is built the same way.
  return start.y <= end.y ? { from: start, to: end } : { from: end, to: start };
}

const obstacles = (layout: Layout): Box[] => [
  ...layout.servers.map((one) => around(one, layout.r - 4)),
  ...layout.servers.flatMap((one) => (one.label ? [one.label.box] : [])),
  ...layout.clients.map((one) => clientBox(one, one.scale)),
];

/** A bit of wall across one link: in the middle if both directions are cut, else on the lane of the one that is. */
function stubOn(layout: Layout, way: LinkDirection, both: boolean): Wall | null {
  const [from, to] = both && way.from > way.to ? [way.to, way.from] : [way.from, way.to];
  const track = trackBetween(layout, from, to);
  if (!track) return null;
  const moved = both ? track : lane(track, 15);
  const share = both ? 0.5 : 0.76;
  const on = { x: moved.from.x + (moved.to.x - moved.from.x) * share, y: moved.from.y + (moved.to.y - moved.from.y) * share };
  if (track.via) {
    on.x += (track.via.x - (track.from.x + track.to.x) / 2) * 2 * share * (1 - share);
    on.y += (track.via.y - (track.from.y + track.to.y) / 2) * 2 * share * (1 - share);
  }
  const long = Math.max(1, distance(track.from, track.to));
  const half = (both ? STUB : STUB * 0.6) / 2;
  const off = { x: (-(track.to.y - track.from.y) / long) * half, y: ((track.to.x - track.from.x) / long) * half };
  const ends: [Point, Point] = [{ x: on.x - off.x, y: on.y - off.y }, { x: on.x + off.x, y: on.y + off.y }];
  if (ends[0].y > ends[1].y) ends.reverse();
  return { from: ends[0], to: ends[1], oneWay: both ? null : way, sides: [[from], [to]] };
}


/** How far a way is clear of the wall that it leads over. */
const CLEAR = 4;
/** How finely a way is followed over a wall. */
const FOLLOWED = 3;

/**
 * The walls as they are drawn. Those that were not there `before` are laid brick by brick: so much of them is `built`.
 * A way that is not cut leads over them: a client is not separated from its server by a wall between servers.
 */
export function wallMarks(all: Wall[], before: Wall[] | null, built: number, grooves: readonly DrawnGroove[], cuts: readonly LinkDirection[]): Mark[] {
  const laid = all.map((one) => {
    const isNew = before?.every((old) => !isEqual(old, one)) ?? false;
    const about = [one.oneWay ? "oneWay" : "wall", ...one.sides.map((hosts) => hosts.join(","))].join(" ");
    return wall(one.from, one.to, isNew ? built : 1, about);
  });
  const free = all.length > 0 ? grooves.filter(({ key }) => !isCut(key, cuts)) : [];
  return [...laid, ...free.flatMap((one) => all.flatMap((wall) => over(one, wall)))];
}

/** Whether a wall is meant for this groove: for its direction, or for either if nothing is on its way there. */
function isCut(groove: string, cuts: readonly LinkDirection[]): boolean {
  const [a, b, direction] = groove.split(" ");
  return cuts.some(({ from, to }) => (direction !== "<" && from === a && to === b) || (direction !== ">" && from === b && to === a));
}

/** The part of a way that lies on a wall, as a breach in it. */
function over({ track, width, alpha, used }: DrawnGroove, { from, to }: Wall): Mark[] {
  const long = Math.max(1, distance(from, to));
  const unit = { x: (to.x - from.x) / long, y: (to.y - from.y) / long };
  const reach = MORTAR / 2 + CLEAR;
  const isOn = ({ x, y }: Point): boolean => {
    const ahead = (x - from.x) * unit.x + (y - from.y) * unit.y;
    const aside = (y - from.y) * unit.x - (x - from.x) * unit.y;
    return ahead > -reach && ahead < long + reach && Math.abs(aside) < reach;
  };
  const count = Math.ceil(distance(track.from, track.to) / FOLLOWED);
  const points = Array.from({ length: count + 1 }, (_, i) => along(track, i / count)).filter(isOn);
  const [first, last] = [points[0], points.at(-1)];
  if (!first || !last || first === last) return [];
  const d = points.map(({ x, y }, i) => `${i === 0 ? "M" : "L"}${fix(x)} ${fix(y)}`).join(" ");
  return [
    { d, stroke: "board", width: width + 2 * CLEAR, cap: "butt" },
    { d, stroke: "groove", strokeAlpha: alpha, width, cap: "butt" },
    ...(used ? chevrons(track).filter((mark) => isOn({ x: mark.dx ?? 0, y: mark.dy ?? 0 })) : []),
  ];
}
