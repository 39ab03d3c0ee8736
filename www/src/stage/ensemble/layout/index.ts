// Chooses the shape, the size of the pieces and the zoom, and centers the picture. The result depends
// only on the stage, on which hosts exist and on the partitions, never on the state of a host.
import type { Host } from "../../../engine/types";
import type { Box, Size } from "../../pieces/marks";
import { Cache } from "../../../ui/cache";
import { centerOf, isClear, moved, union } from "../geometry";
import { areasOf, type Cell, movedCell } from "./cell";
import { isPartitioned } from "./frames";
import { lowIslands, narrowIslands, suitsIslands, wideIslands } from "./islands";
import { lineUp, lowLineUp } from "./line-up";
import { type CardForm, paxosColumn, paxosRow } from "./paxos";
import { suitsPentagon, widePentagon } from "./pentagon";
import { portraitRing, suitsPortraitRing } from "./portrait-ring";
import { narrowRing, wideRing } from "./ring";
import { rows } from "./rows";
import { fontFor, METRICS, type Metrics, TOP_BAR } from "./sizes";
import type { Arrange, Frame, Layout, LayoutInput, Placement, Plan, Seat, Shape } from "./types";

export type { Cell, Layout };

type Attempt = Pick<Plan, "metrics" | "lines" | "logRows" | "hasHighArcs"> & {
  shape: Shape;
  arrange: Arrange;
  /** Whether the shape can place these hosts at all. */
  suits: (seats: readonly Seat[], input: LayoutInput) => boolean;
  zoom: number;
  hasKey: boolean;
  /** The most lines for counts under an ensemble that is not partitioned. */
  countLines: number;
  /** Whether the picture is not centered, but starts after the upper left corner's controls. */
  isIndented: boolean;
};

/** Turns the smallest text, 12 units, into 20 px in presentation mode at 1920 by 1080. */
const PRESENT_ZOOM = 1.05;
/** A last resort for crowds and very small stages, because it makes text smaller than 12 px. */
const SHRUNK_ZOOMS = [0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/** What a shrunk picture wins back of the last step between these zooms, if it has the room. */
const ZOOM_GAINS = [0.08, 0.06, 0.04, 0.02, 0];
const BOTTOM_BAR = 88;
const KEY_STRIP = 21;
const MARGIN = 3;
const WIDE_MARGIN = 14;
const NARROW = 520;
/** The width of stage that each client with color buttons needs. */
const WIDTH_PER_BUTTONS = 480;
/** The shares of spare room that are tried, from the most to none. */
const SPARE = Array.from({ length: 21 }, (_, index) => 1 - index / 20);

const { huge, large, medium, row, small, tiny, least } = METRICS;

const tries =
  (shape: Shape, arrange: Arrange, suits: Attempt["suits"] = () => true) =>
  (metrics: Metrics, lines: number, zooms = [1], more: Partial<Attempt> = {}): Attempt[] =>
    zooms.map((zoom) => ({
      shape,
      arrange,
      suits,
      metrics,
      lines,
      logRows: 3,
      zoom,
      hasKey: true,
      countLines: 2,
      isIndented: false,
      ...more,
    }));

const wide = tries("ring", wideRing);
const narrow = tries("ring", narrowRing);
// Both clients of a partitioned run can stand at one end, which leaves less width for the servers.
const narrowSides = tries("ring", narrowRing, (_, { seats, otherSeats }) =>
  [seats, ...otherSeats].some(isPartitioned),
);
const apart = tries("ring", wideIslands, suitsIslands);
const closeApart = tries("ring", narrowIslands, suitsIslands);
const lowApart = tries("ring", lowIslands, suitsIslands);
const pentagon = tries("ring", widePentagon, suitsPentagon);
const portrait = tries("ring", portraitRing, suitsPortraitRing);
const line = tries("line-up", lineUp);
const low = tries("line-up", lowLineUp);
const turned = tries("rows", rows);
const between = (form: CardForm, link: number) => tries("paxos", paxosColumn(form, link));
const across = (form: CardForm, link: number) => tries("paxos-turned", paxosRow(form, link));
const NO_KEY = { hasKey: false };
const NO_TITLES = { hasKey: false, countLines: 0 };
const HIGH_ARCS = { hasHighArcs: true };
const BARE = { hasKey: false, countLines: 1 };

// Each list goes from the most generous to the most frugal.
const RINGS = [
  apart(huge, 2, [1.3, 1.15]),
  apart(large, 2, [1.15, 1]),
  apart(medium, 2, [1.1, 1]),
  closeApart(medium, 2),
  closeApart(row, 2, [1], NO_KEY),
  closeApart(small, 2, [1], NO_KEY),
  closeApart(small, 1, [1], NO_KEY),
  lowApart(small, 1, [1], NO_KEY),
  pentagon(huge, 3, [1.3, 1.15]),
  wide(huge, 3, [1.3, 1.15]),
  wide(huge, 2, [1.15]),
  pentagon(huge, 3, [1.05]),
  pentagon(large, 3, [1.15]),
  wide(large, 3, [1.15]),
  wide(huge, 2, [1.05]),
  wide(large, 2, [1.15]),
  wide(huge, 2),
  pentagon(large, 3),
  wide(large, 2),
  narrowSides(large, 2),
  wide(medium, 2, [1.1, 1]),
  narrow(large, 2),
  pentagon(medium, 3, [1.2, 1.1, 1]),
  narrow(medium, 3),
  narrow(medium, 2),
  portrait(medium, 3),
  portrait(medium, 3, [1], NO_KEY),
  portrait(METRICS.portrait, 3),
  portrait(METRICS.portrait, 3, [1], NO_KEY),
  portrait(METRICS.portrait, 2, [1], NO_KEY),
  wide(small, 2),
  narrow(small, 2),
  portrait(small, 3, [1], NO_KEY),
  portrait(small, 2, [1], NO_KEY),
].flat();
const LINE_UPS = [
  line(large, 3, [1.5, 1.3, 1.15], HIGH_ARCS),
  line(large, 2, [1.15], HIGH_ARCS),
  line(large, 3, [1], HIGH_ARCS),
  line(large, 2, [1], HIGH_ARCS),
  line(medium, 3, [1.1], HIGH_ARCS),
  line(medium, 2, [1.1], HIGH_ARCS),
  line(medium, 2),
  low(large, 2),
  low(medium, 2, [1.1, 1]),
  line(small, 2),
  low(small, 2),
  line(small, 2, [1], { logRows: 2, ...NO_KEY }),
].flat();
const ROWS = [
  turned(row, 3),
  turned(row, 2),
  turned(small, 2),
  turned(small, 2, [1], NO_KEY),
  turned(small, 1),
  turned(tiny, 1),
  turned(tiny, 1, [1], NO_KEY),
].flat();
// The messages of Paxos need long links more than its pieces need size.
const PAXOS_COLUMNS = [
  between("tall", 320)(large, 6, [1.5, 1.3, 1.15, 1.05]),
  between("tall", 280)(large, 5),
  between("tall", 260)(medium, 5, [1.1, 1]),
  between("tall", 240)(medium, 4, [1], NO_KEY),
  between("flat", 330)(row, 5, [1.3, 1.15]),
  between("flat", 260)(row, 5),
  between("line", 300)(small, 5, [1.15]),
  between("line", 240)(small, 5),
  between("tall", 170)(row, 4, [1], NO_KEY),
  between("tall", 150)(small, 4, [1], NO_KEY),
  between("line", 170)(small, 4, [1], NO_KEY),
  between("tall", 170)(small, 3, [1], NO_KEY),
  between("line", 170)(tiny, 4, [1], NO_KEY),
  between("tall", 115)(small, 4, [1], NO_KEY),
  between("flat", 150)(small, 3, [1], NO_TITLES),
  between("line", 150)(least, 2, [1], NO_TITLES),
].flat();
const PAXOS_ROWS = [
  across("narrow", 110)(row, 3),
  across("narrow", 100)(small, 3, [1], NO_KEY),
  across("narrow", 95)(tiny, 2, [1], NO_KEY),
  across("tall", 75)(tiny, 2, [1], NO_KEY),
  across("narrow", 65)(tiny, 2, [1], NO_KEY),
  across("tall", 55)(tiny, 2, [1], NO_TITLES),
  across("tall", 40)(least, 2, [1], NO_TITLES),
  across("slender", 65)(tiny, 2, [1], NO_KEY),
].flat();
const FRUGAL = [
  wide(small, 1, [1], BARE),
  turned(least, 1, [1], BARE),
  narrow(small, 1, [1], BARE),
  turned(tiny, 0, [1], BARE),
  turned(least, 0, [1], BARE),
  wide(small, 0, [1], BARE),
  narrow(small, 0, [1], BARE),
  narrow(small, 1, [1], { ...BARE, isIndented: true }),
].flat();

function attemptsFor(input: LayoutInput): Attempt[] {
  const { arrangement, seats, width, present } = input;
  const hasAcceptors = seats.some(({ paxosRole }) => paxosRole === "acceptor");
  const paxos = hasAcceptors ? [...(width < NARROW ? [] : PAXOS_COLUMNS), ...PAXOS_ROWS] : [];
  const lineUps = width < NARROW ? ROWS : LINE_UPS;
  const rings = input.column ? RINGS : [...RINGS, ...narrow(small, 1)];
  const order = arrangement === "ring" && !hasAcceptors ? [rings, lineUps] : [lineUps, rings];
  return [...paxos, ...order.flat(), ...(width < NARROW ? [] : ROWS), ...FRUGAL].map((attempt) => ({
    ...attempt,
    zoom: Math.max(attempt.zoom, present ? PRESENT_ZOOM : 1),
  }));
}

const layouts = new Cache<Layout | null>(64);

/** Returns null if the stage is too small for any picture. */
export function layOut(input: LayoutInput): Layout | null {
  return layouts.get(JSON.stringify(input), () => {
    const attempts = attemptsFor(input);
    const kept = withKeptClients(input);
    const current = { ...kept, otherSeats: [] };
    return (
      firstFit(input, attempts) ??
      firstFit(kept, attempts) ??
      firstFit(current, attempts) ??
      shrunkToFit(current)
    );
  });
}

function shrunkToFit(input: LayoutInput): Layout | null {
  const shrunk = SHRUNK_ZOOMS.flatMap((zoom) => FRUGAL.map((attempt) => ({ ...attempt, zoom })));
  const found = shrunk.find((attempt) => fitAll(input, attempt));
  if (!found) return null;
  const enlarged = ZOOM_GAINS.flatMap((gain) => {
    const attempt = { ...found, zoom: found.zoom + gain };
    return [attempt, { ...attempt, isIndented: true }];
  });
  return firstFit(input, enlarged);
}

function firstFit(input: LayoutInput, attempts: readonly Attempt[]): Layout | null {
  for (const attempt of attempts) {
    const layouts = fitAll(input, attempt);
    if (layouts?.[0]) return { ...layouts[0], metrics: withLargestFont(attempt.metrics, layouts) };
  }
  return null;
}

/** The layouts for now and for the other times of the run, or null unless all of them fit. */
function fitAll(input: LayoutInput, attempt: Attempt): Layout[] | null {
  const layouts: Layout[] = [];
  for (const seats of [input.seats, ...input.otherSeats]) {
    const layout = attempt.suits(seats, input) ? fit(input, seats, attempt) : null;
    if (!layout) return null;
    layouts.push(layout);
  }
  return layouts;
}

/** Spare width has made the slots wider, which leaves room for larger text. */
function withLargestFont(metrics: Metrics, layouts: readonly Layout[]): Metrics {
  const cells = layouts.flatMap(({ servers }) => [...servers.values()]);
  // A row and an acceptor's card put more than a role and an epoch into one line.
  if (layouts.some((layout) => layout.shape === "rows" || hasCards(layout))) return metrics;
  const width = Math.min(...cells.map(({ notes }) => notes.width));
  return { ...metrics, font: fontFor(metrics, width) };
}

function withKeptClients(input: LayoutInput): LayoutInput {
  const kept = (seats: readonly Seat[]): Seat[] =>
    seats.filter(({ host, isClient }) => !isClient || (input.keptClients?.includes(host) ?? true));
  return { ...input, seats: kept(input.seats), otherSeats: input.otherSeats.map(kept) };
}

/** The buttons keep their size on the screen at any zoom. */
function buttonsOf({ buttons, width }: LayoutInput, seats: readonly Seat[], zoom: number) {
  if (!buttons) return new Map<Host, Size>();
  const size = { width: buttons.width / zoom, height: buttons.height / zoom };
  const clients = seats.filter(({ isClient }) => isClient).map(({ host }) => host);
  const first = clients.sort().slice(0, Math.max(1, Math.floor(width / WIDTH_PER_BUTTONS)));
  return new Map(first.map((host) => [host, size]));
}

function cornersOf({ corners }: LayoutInput, stage: Size, zoom: number): Box[] {
  const [left, right, bottom = 0] = corners.map((width = 0) => width / zoom) as [number, number];
  const [topHeight, bottomHeight] = [TOP_BAR / zoom, BOTTOM_BAR / zoom];
  return [
    { x: 0, y: 0, width: left, height: topHeight },
    { x: stage.width - right, y: 0, width: right, height: topHeight },
    { x: 0, y: stage.height - KEY_STRIP - bottomHeight, width: bottom, height: bottomHeight },
  ].filter(({ width }) => width > 0);
}

/** The boxes of a placement that hold something. */
function boxesOf({ servers, clients, islands, sites, titles = [] }: Placement): Box[] {
  const frames = islands.length > 1 ? [...islands, ...sites] : sites;
  return [
    ...[...servers.values(), ...clients.values()].flatMap(areasOf),
    ...frames.map(({ box }) => box),
    ...titles,
  ];
}

const boundsOf = (placement: Placement): Box =>
  union([...boxesOf(placement), ...placement.islands.map(({ box }) => box)]);

/** Returns the shares that fit, from the most to none. If one fits, so does each smaller one. */
function fittingShares(fits: (share: number) => boolean): number[] {
  let [low, high] = [0, SPARE.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (fits(SPARE[middle] ?? 0)) high = middle;
    else low = middle + 1;
  }
  return SPARE.slice(low);
}

/** Gives the picture as much spare room as the stage has outside its reserved corners. */
function fit(input: LayoutInput, seats: readonly Seat[], attempt: Attempt): Layout | null {
  const { shape, arrange, metrics, zoom, hasKey } = attempt;
  const { column, hasVoteCards = false } = input;
  const countLines = Math.min(input.countLines, attempt.countLines);
  const buttons = buttonsOf(input, seats, zoom);
  const upper = [input.corners[0] / zoom, input.corners[1] / zoom] as const;
  const plan = { ...attempt, seats, column, hasVoteCards, countLines, buttons, corners: upper };
  const stage = { width: input.width / zoom, height: input.height / zoom };
  const corners = cornersOf(input, stage, zoom);
  const bottom = stage.height - (hasKey ? KEY_STRIP + 2 : MARGIN);
  const key = hasKey
    ? { x: 12, y: bottom + 4, width: stage.width - 24, height: KEY_STRIP - 3 }
    : null;

  const tightest = boundsOf(arrange(plan, { x: 0, y: 0 }));
  const widthAt = (x: number, y: number): number => boundsOf(arrange(plan, { x, y })).width;
  const heightAt = (y: number): number => boundsOf(arrange(plan, { x: 0, y })).height;

  // Between the upper corners, a picture may have to be narrower than below them.
  let widest: { share: number; placement: Placement } | null = null;
  for (const top of corners.length > 0
    ? [MARGIN, TOP_BAR / zoom]
    : [input.width < NARROW ? MARGIN : 2 * MARGIN]) {
    const side = input.width < NARROW ? MARGIN : WIDE_MARGIN;
    const left = attempt.isIndented ? Math.max(side, (input.corners[0] ?? 0) / zoom) : side;
    const room = stage.width - side - left;
    const width = attempt.isIndented ? Math.min(room, tightest.width) : room;
    const area = { x: left, y: top, width, height: bottom - top };
    if (tightest.width > area.width || tightest.height > area.height) break;

    const [y = 0] = fittingShares((share) => heightAt(share) <= area.height);
    for (const x of fittingShares((share) => widthAt(share, y) <= area.width)) {
      if (widest && x <= widest.share) break;
      const placement = centeredIn(area, arrange(plan, { x, y }));
      const isInside = boundsOf(placement).width <= area.width;
      if (isInside && boxesOf(placement).every((box) => isClear(box, corners, 0))) {
        widest = { share: x, placement };
      }
    }
  }
  const reserved = key ? [...corners, key] : corners;
  return widest && { ...stage, ...widest.placement, zoom, shape, metrics, key, reserved };
}

/** Centers the pieces rather than their slots, which are seldom full. */
function centeredIn(area: Box, placement: Placement): Placement {
  const bounds = boundsOf(placement);
  const pieces = union([...placement.servers.values()].map(({ zone }) => zone));
  const wanted = centerOf(area).x - centerOf(pieces).x;
  const isRow = pieces.width < pieces.height && placement.arcRoom > 0;
  const spare = area.width - bounds.width;
  const left = isRow ? spare / 2 : Math.max(0, Math.min(spare, bounds.x + wanted - area.x));
  const by = {
    x: Math.round(area.x + left - bounds.x),
    y: Math.round(centerOf(area).y - centerOf(bounds).y),
  };

  const movedCells = (cells: ReadonlyMap<Host, Cell>): Map<Host, Cell> =>
    new Map([...cells].map(([host, cell]) => [host, movedCell(cell, by)]));
  const movedFrame = (frame: Frame): Frame => ({
    ...frame,
    box: moved(frame.box, by),
    caption: moved(frame.caption, by),
  });
  return {
    ...placement,
    servers: movedCells(placement.servers),
    clients: movedCells(placement.clients),
    islands: placement.islands.map(movedFrame),
    sites: placement.sites.map(movedFrame),
    titles: placement.titles?.map((title) => moved(title, by)),
  };
}

/** Whether the acceptors stand on cards between the proposers. */
export const hasCards = ({ shape }: Layout): boolean => shape.startsWith("paxos");

export const cellOf = (layout: Layout, host: Host): Cell | undefined =>
  layout.servers.get(host) ?? layout.clients.get(host);

/** The areas that hosts may fill in any state. */
export const hostAreas = ({ servers, clients }: Layout): Box[] =>
  [...servers.values(), ...clients.values()].flatMap(areasOf);

/** The gaps between the islands. */
export const gapsOf = ({ islands, shape }: Layout): Box[] =>
  islands.slice(1).map(({ box: next }, index): Box => {
    const { x, y, width, height } = islands[index]?.box ?? next;
    return shape === "rows"
      ? { x, y: y + height, width, height: next.y - y - height }
      : { x: x + width, y, width: next.x - x - width, height };
  });
