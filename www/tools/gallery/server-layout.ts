// Places the servers of a card: in a ring, on both sides of a partition, or by site. They are
// in the order of the stage, from left to right and then from top to bottom.
import { serverHost } from "../../src/engine/model/hosts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { ServerFrame } from "../../src/engine/types";
import { COVER } from "../../src/course/stories/cards";
import { sidesOf } from "../../src/stage/ensemble/sides";
import { wallMarks } from "../../src/stage/pieces/partition";
import type { Mark, Point } from "../../src/stage/pieces/marks";
import { box } from "../../src/stage/pieces/outlines";
import { label } from "../../src/stage/pieces/text";
import { CENTER, MARGIN, MUTED, type Side, spread } from "./drawing";

/** `notes` is the side that has room for notes, if one has. */
export type Place = Point & { server: ServerFrame; notes: Side | null };

/** `size` is the diameter of a server. */
export type ServerLayout = { places: Place[]; size: number; sites: Mark[]; boundaries: Mark[] };

type Group = { name?: string; members: ServerFrame[] };

export function layOutServers({ servers, cuts, faults }: Picture): ServerLayout {
  const hosts = servers.map(({ sid }) => serverHost(sid));
  const sides = sidesOf(hosts, cuts).map((side) => ({
    members: servers.filter(({ sid }) => side.includes(serverHost(sid))),
  }));
  const sites = faults?.sites?.map((site) => ({
    name: site.name,
    members: servers.filter(({ sid }) => site.servers.includes(sid)),
  }));

  if (sites?.length) return inColumns(sites, sides);
  if (sides.length > 2) return inColumns(sides, sides);
  return sides.length === 2 ? onTwoSides(sides) : inRing(servers);
}

function inRing(servers: readonly ServerFrame[]): ServerLayout {
  const isSmall = servers.length <= 3;
  const radius = isSmall ? { x: 56, y: 48 } : { x: 62, y: 50 };
  const middle = CENTER.y + (isSmall ? 13 : 6);
  const corners = servers
    .map((_, index): Point => {
      const angle = (2 * Math.PI * index) / servers.length;
      const x = Math.round(CENTER.x + radius.x * Math.sin(angle));
      return { x, y: middle - radius.y * Math.cos(angle) };
    })
    .sort((a, b) => a.x - b.x || a.y - b.y);
  const places = servers.map((server, index): Place => {
    const { x, y } = corners[index] ?? CENTER;
    return { server, x, y, notes: x < CENTER.x - 1 ? "left" : "right" };
  });
  return { places, size: isSmall ? 46 : 37, sites: [], boundaries: [] };
}

/** On each side, the leader has a column of its own, between those of the servers around it. */
function onTwoSides(sides: readonly Group[]): ServerLayout {
  const y = CENTER.y - 8;
  const places = sides.flatMap(({ members }, side): Place[] => {
    const leader = members.findIndex(({ up }) => up?.role === "Leading");
    const nearest = side === 0 ? members.length - 1 : 0;
    const front = leader < 0 ? nearest : leader;
    const columns = [
      members.slice(0, front),
      members.slice(front, front + 1),
      members.slice(front + 1),
    ].filter((column) => column.length > 0);

    const middle = CENTER.x + (side === 0 ? -1 : 1) * (columns.length > 1 ? 92 : 80);
    return columns.flatMap((column, index) =>
      column.map((server, row): Place => {
        const x = spread(middle, columns.length > 2 ? 54 : 72, index, columns.length);
        if (server === members[front]) return { server, x, y, notes: "below" };
        // Beside a leader in the middle, the others leave the room for its notes.
        const center = columns.length > 2 && column.length === 1 ? y - 30 : y;
        const pitch = Math.min(76, 132 / column.length);
        return { server, x, y: spread(center, pitch, row, column.length), notes: null };
      }),
    );
  });
  return { places, size: 42, sites: [], boundaries: boundaryAt(CENTER.x) };
}

/** A boundary stands between two columns if none of their servers are on the same side. */
function inColumns(groups: readonly Group[], sides: readonly Group[]): ServerLayout {
  const shares = (a: Group, b: Group): boolean => a.members.some((one) => b.members.includes(one));
  const seated = sides.flatMap(({ members }) => members);
  const seatOf = ({ members }: Group): number => seated.findIndex((one) => members.includes(one));
  const columns = [...groups].sort((a, b) => seatOf(a) - seatOf(b));
  const pitch = COVER.width / columns.length;

  // A site's name stands below its servers.
  const hasNames = columns.some(({ name }) => name);
  const [middle, height] = hasNames ? [CENTER.y - 8, 108] : [CENTER.y - 3, 112];
  const rows = Math.max(...columns.map(({ members }) => members.length));
  const size = Math.min(36, height / rows - 2);

  const layout: ServerLayout = { places: [], size, sites: [], boundaries: [] };
  for (const [column, group] of columns.entries()) {
    const { name, members } = group;
    const x = spread(CENTER.x, pitch, column, columns.length);
    for (const [row, server] of members.entries()) {
      const y = spread(middle, height / members.length, row, members.length);
      layout.places.push({ server, x, y, notes: null });
    }
    if (name) layout.sites.push(...siteAt(x, pitch - 2 * MARGIN, name));

    const next = columns[column + 1];
    if (next && !sides.some((side) => shares(side, group) && shares(side, next))) {
      layout.boundaries.push(...boundaryAt(x + pitch / 2));
    }
  }
  return layout;
}

function siteAt(x: number, width: number, name: string): Mark[] {
  const d = box(x - width / 2, MARGIN, width, COVER.height - 2 * MARGIN, 12);
  return [
    { d, fill: "bg", stroke: "peg" },
    label(name, x, COVER.height - MARGIN - 11, MUTED, "middle"),
  ];
}

function boundaryAt(x: number): Mark[] {
  const ends = [16, COVER.height - 16].map((y) => ({ x, y }));
  return wallMarks(ends, 9);
}
