// Puts cells one after the other, and encloses the sites and the sides of a partition.
import type { Host } from "../../../engine/types";
import type { Box } from "../../pieces/marks";
import { union } from "../geometry";
import { areasOf, type Cell } from "./cell";
import { crownTop, type Metrics } from "./sizes";
import type { Frame, Placement, Plan, Seat } from "./types";

export type Seated = { seat: Seat; cell: Cell };

/** The dimensions of the frames. `padding` is on each side, and a caption is added to it. */
export type FrameStyle = {
  padding: number;
  /** The gap that a partition opens. */
  gap: number;
  siteCaption: number;
  countLine: number;
  /** Whether a site's name stands above its servers. */
  isNamedAbove: boolean;
};

export const WIDE_FRAMES: FrameStyle = {
  padding: 7,
  gap: 40,
  siteCaption: 20,
  countLine: 26,
  isNamedAbove: true,
};

export const isPartitioned = (seats: readonly Seat[]): boolean =>
  seats.some(({ side }) => side !== null && side > 0);

/** Whether a partition or sites divide the servers. */
export const hasBorders = (seats: readonly Seat[]): boolean =>
  isPartitioned(seats) || seats.some(({ site }) => site !== null);

/** All that a cell can cover, including a crown. */
export function extentOf({ seat, cell }: Seated, metrics: Metrics): Box {
  const crown = { ...cell.anchor, y: cell.anchor.y - crownTop(metrics), width: 0, height: 0 };
  return union([...areasOf(cell), ...(seat.isClient ? [] : [crown])]);
}

/** The room that the frames need between two neighbors, or null if no frame ends between them. */
export function borderBetween(
  [a, b]: [Seat, Seat],
  { seats, countLines }: Plan,
  style: FrameStyle,
  isVertical = false,
): number | null {
  const { padding, gap, siteCaption, countLine } = style;
  const hasIslands = isPartitioned(seats);
  const isShore = a.side !== b.side && (hasIslands || (isVertical && countLines > 0));
  const sites = isShore || a.site !== b.site ? [a, b].filter(({ site }) => site !== null) : [];
  if (!isShore && sites.length === 0) return null;

  const islands = isShore && hasIslands ? [a, b].filter(({ side }) => side !== null) : [];
  const count = isShore && a.side !== null ? countLine * (hasIslands ? 1 : countLines) : 0;
  const name = sites.includes(b) ? siteCaption : 0;
  const between = islands.length === 2 ? gap : padding;
  return between + padding * (sites.length + islands.length) + (isVertical ? count + name : 0);
}

/** Splits a list wherever the key changes, and leaves out the entries without a key. */
function runsOf(all: readonly Seated[], keyOf: (seat: Seat) => string | null): Seated[][] {
  const runs: Seated[][] = [];
  all.forEach((one, index) => {
    const key = keyOf(one.seat);
    const previous = all[index - 1];
    if (key === null) return;
    if (previous && keyOf(previous.seat) === key) runs.at(-1)?.push(one);
    else runs.push([one]);
  });
  return runs;
}

function enclosing(content: Box, padding: number, height: number, isAbove: boolean) {
  const box = {
    x: content.x - padding,
    y: content.y - padding - (isAbove ? height : 0),
    width: content.width + 2 * padding,
    height: content.height + 2 * padding + height,
  };
  const y = isAbove ? box.y + padding / 2 : content.y + content.height + padding / 2;
  return { box, caption: { x: content.x, y, width: content.width, height } };
}

/** `stretch` gives all frames the same height, or in rows the same width. */
export function withFrames(
  all: readonly Seated[],
  { metrics, seats, countLines }: Plan,
  style: FrameStyle,
  stretch: (content: Box) => Box,
): Omit<Placement, "arcRoom"> {
  const { padding, siteCaption, countLine, isNamedAbove } = style;
  const contentOf = (run: Seated[]): Box =>
    stretch(union(run.map((one) => extentOf(one, metrics))));
  const hostsOf = (run: Seated[]): Host[] => run.map(({ seat }) => seat.host);

  const sites = runsOf(all, ({ side, site }) => (site === null ? null : `${side} ${site}`)).map(
    (run): Frame => ({
      ...enclosing(contentOf(run), padding, siteCaption, isNamedAbove),
      hosts: hostsOf(run),
      index: run[0]?.seat.site ?? 0,
    }),
  );

  const hasIslands = isPartitioned(seats);
  const islands = runsOf(all, ({ side }) => (side === null ? null : String(side))).map(
    (run): Frame => {
      const hosts = hostsOf(run);
      const inside = sites.filter((site) => hosts.includes(site.hosts[0] ?? ""));
      const content = union([contentOf(run), ...inside.map(({ box }) => box)]);
      const height = countLine * (hasIslands ? 1 : countLines);
      const index = run[0]?.seat.side ?? 0;
      return { ...enclosing(content, hasIslands ? padding : 0, height, false), hosts, index };
    },
  );

  const cellsOf = (isClient: boolean): Map<Host, Cell> =>
    new Map(
      all.flatMap(({ seat, cell }) => (seat.isClient === isClient ? [[seat.host, cell]] : [])),
    );
  return { servers: cellsOf(false), clients: cellsOf(true), islands, sites };
}

/** The frames of a ring, which all have its full height. */
export function framedRing(all: readonly Seated[], plan: Plan): Placement {
  const { y, height } = union(all.map((one) => extentOf(one, plan.metrics)));
  return { ...withFrames(all, plan, WIDE_FRAMES, (box) => ({ ...box, y, height })), arcRoom: 0 };
}
