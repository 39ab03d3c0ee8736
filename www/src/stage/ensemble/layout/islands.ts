// A partitioned ensemble: the islands side by side, each with its servers in two lanes, and the
// clients in a strip above them, so that no client's link has to pierce a partition.
import { groupBy } from "../../../engine/model/group-by";
import type { Box, Size } from "../../pieces/marks";
import { grown, union } from "../geometry";
import { type Cell, type Facing, movedCell, stackedCell, zoneAt } from "./cell";
import {
  extentOf,
  type FrameStyle,
  isPartitioned,
  type Seated,
  WIDE_FRAMES,
  withFrames,
} from "./frames";
import { crownTop, type Range, within } from "./sizes";
import type { Arrange, LayoutInput, Plan, Seat } from "./types";

type IslandStyle = {
  /** Whether the text is beside the pieces, or else above and below them. */
  isBeside: boolean;
  frames: FrameStyle;
  textWidth: Range;
  /** The distance between two islands, in which blocked messages wait. */
  gap: Range;
  /** The distances between two columns and between the lanes, as multiples of a piece's zone. */
  pitch: Range;
  corridor: Range;
};

const GAP = 4;
/** The width of a client's text, if it has no buttons. */
const CLIENT_TEXT_WIDTH = 144;
/** Over a gap within this share of the width, a client has its buttons at its right. */
const LEFT_SHARE = 0.45;

export const suitsIslands = (seats: readonly Seat[], { isCalm, column }: LayoutInput): boolean =>
  isCalm === true && !column && isPartitioned(seats) && seats.every(({ site }) => site === null);

/** A client has its buttons at one side, and its text under them. It stands level with the text. */
function clientCell(seat: Seat, { metrics, buttons }: Plan, textWidth: number, side: number): Cell {
  const anchor = { x: 0, y: 0 };
  const size = buttons.get(seat.host);
  const radius = metrics.zone / 2;
  const beside = (slot: Size, y: number): Box => ({
    x: side < 0 ? -radius - slot.width : radius,
    y,
    ...slot,
  });
  const width = Math.max(size?.width ?? CLIENT_TEXT_WIDTH, textWidth);
  const text = { width, height: metrics.line * (size ? 1 : 2) };
  const textTop = radius - text.height;
  return {
    anchor,
    zone: zoneAt(anchor, metrics),
    status: null,
    column: null,
    buttons: size ? beside(size, textTop - size.height) : null,
    notes: beside(text, textTop),
    align: side < 0 ? 1 : 0,
    flow: "down",
    loopAngle: 0,
  };
}

/** The first client stands over `gap`, from where its link can enter the island on either side. */
function stripOver(ground: Box, gap: number, plan: Plan, textWidth: number): Seated[] {
  const { seats, metrics, corners } = plan;
  const clients = seats.filter(({ isClient }) => isClient);
  const isNarrow = textWidth === 0;
  const turnsLeft = clients.length > 1 || gap > LEFT_SHARE * ground.width;
  const cells = clients.map((seat, index) => {
    const cell = clientCell(seat, plan, textWidth, index === 0 && turnsLeft ? -1 : 1);
    return [{ seat: { ...seat, side: null }, cell }];
  });
  const row = inRow(cells, GAP, plan);
  const strip = union(row.map((one) => extentOf(one, metrics)));

  // On a narrow stage, it stays between the controls in the corners.
  const [left, right] = isNarrow ? corners : [0, 0];
  const wanted = gap - (row[0]?.cell.anchor.x ?? 0);
  const x = Math.round(Math.max(left, Math.min(wanted, ground.width - right - strip.width)));
  const y = ground.y - GAP - strip.height - strip.y;
  return row.map(({ seat, cell }) => ({ seat, cell: movedCell(cell, { x, y }) }));
}

/** Places the servers of one island around x = 0. Every second one is in the upper lane. */
function islandOf(
  seats: readonly Seat[],
  { metrics, lines }: Plan,
  sizes: { width: number; pitch: number; corridor: number; isBeside: boolean },
): Seated[] {
  const { width, pitch, corridor } = sizes;
  const isAlone = seats.length === 1;
  return seats.map((seat, index) => {
    const isUpper = index % 2 === 1;
    const inLane = Math.floor((seats.length + Number(!isUpper)) / 2);
    const column = Math.floor(index / 2) - (inLane - 1) / 2;
    const beside = column < 0 || (column === 0 && seats.length > 2) ? "left" : "right";
    const facing: Facing = {
      side: sizes.isBeside && !isAlone && seats.length <= 4 ? beside : "across",
      flow: isUpper ? "up" : "down",
    };
    const reach = isUpper ? crownTop(metrics) : metrics.zone / 2;
    const cell = stackedCell(
      metrics,
      facing,
      { width, column: 0, notes: lines * metrics.line },
      reach,
    );
    const y = isAlone ? corridor / 2 : isUpper ? 0 : corridor;
    return { seat, cell: movedCell(cell, { x: Math.round(column * pitch), y: Math.round(y) }) };
  });
}

/** Puts groups side by side from x = 0. */
function inRow(groups: readonly Seated[][], gap: number, { metrics }: Plan): Seated[] {
  let end = 0;
  return groups.flatMap((group) => {
    const { x, width } = union(group.map((one) => extentOf(one, metrics)));
    const by = { x: end - x, y: 0 };
    end += width + gap;
    return group.map(({ seat, cell }) => ({ seat, cell: movedCell(cell, by) }));
  });
}

function islands({ isBeside, ...style }: IslandStyle): Arrange {
  return (plan, spare) => {
    const { seats, metrics } = plan;
    // The links get their room first.
    const between = Math.round(within(style.gap, Math.max(0, 2 * spare.x - 1)));
    const frames = { ...style.frames, gap: between };
    const width = within(style.textWidth, Math.min(1, 2 * spare.x));
    const inZones = ([least, most]: Range, share: number): number =>
      within([least * metrics.zone, most * metrics.zone], share);
    const sizes = {
      width,
      isBeside,
      pitch: Math.max(inZones(style.pitch, spare.x), isBeside ? 0 : width + GAP),
      corridor: inZones(style.corridor, spare.y),
    };

    const sides = groupBy(
      seats.filter(({ isClient }) => !isClient),
      ({ side }) => side,
    );
    const groups = [...sides.values()].map((side) => islandOf(side, plan, sizes));
    const servers = inRow(groups, frames.gap + 2 * frames.padding, plan);
    const ground = union(servers.map((one) => extentOf(one, metrics)));

    const first = servers.filter(({ seat }) => seat.side === servers[0]?.seat.side);
    const gap =
      union(first.map((one) => extentOf(one, metrics))).width + frames.padding + frames.gap / 2;
    const clients = stripOver(grown(ground, frames.padding), gap, plan, isBeside ? width : 0);

    const { y, height } = ground;
    const framed = withFrames([...clients, ...servers], plan, frames, (box) => ({
      ...box,
      y,
      height,
    }));
    return { ...framed, arcRoom: 0 };
  };
}

export const wideIslands = islands({
  isBeside: true,
  frames: WIDE_FRAMES,
  gap: [40, 130],
  textWidth: [150, 190],
  pitch: [2, 3.4],
  corridor: [1.9, 3.2],
});

const NARROW_STYLE: IslandStyle = {
  isBeside: false,
  frames: { ...WIDE_FRAMES, padding: 3, countLine: 22 },
  gap: [20, 130],
  textWidth: [86, 130],
  pitch: [2, 3.6],
  corridor: [2.3, 3.8],
};

export const narrowIslands = islands(NARROW_STYLE);
/** On a low phone, short links are better than rows. */
export const lowIslands = islands({ ...NARROW_STYLE, corridor: [1.3, 2.3] });
