// The line-up turned for a portrait screen: each host is a row, and the links are arcs at the left.
import type { Box } from "../../pieces/marks";
import { union } from "../geometry";
import { type Cell, movedCell, zoneAt } from "./cell";
import { borderBetween, extentOf, type FrameStyle, type Seated, withFrames } from "./frames";
import { within } from "./sizes";
import { type Arrange, type Frame, LINE_UP_MAX, type Plan, type Seat } from "./types";

const TEXT_WIDTH = { least: 220, most: 440 };
/** The room for the arcs beside the pieces. */
const ARC_ROOM = { least: 26, most: 72 };
/** Rows without a column need less width for their text. */
const ARC_ROOM_WITHOUT_COLUMN = 190;
const ARC_CLEARANCE = 9;
const ROW_SPARE_MAX = 34;
const SLOT_GAP = 4;
/** The links leave a piece at its left. */
const LOOP_ANGLE = -48;
/** The share of a row's text that is its column. */
const COLUMN_SHARE = { log: 0.475, acceptor: 0.6 };
const FRAMES: FrameStyle = {
  padding: 2,
  gap: 12,
  siteCaption: 15,
  countLine: 22,
  isNamedAbove: true,
};

/** A log takes one line of its row, which leaves the rest of the row's height for a count. */
function logAboveCount(log: Box, height: number): Pick<Cell, "column" | "aside"> {
  const y = -Math.min(height / 2, log.height);
  const box = { ...log, y: y + log.height, height: height / 2 - y - log.height };
  return { column: { ...log, y }, aside: { box, align: 1, flow: "down" } };
}

function rowOf(seat: Seat, { metrics, column, lines, buttons }: Plan, width: number): Cell {
  const anchor = { x: 0, y: 0 };
  const left = metrics.zone / 2 + SLOT_GAP;
  const atEnd = (size: { width: number; height: number }) => ({
    x: left + width - size.width,
    y: -size.height / 2,
    ...size,
  });

  const size = buttons.get(seat.host);
  const columnBox =
    column && seat.hasColumn
      ? atEnd({
          width: Math.round(width * COLUMN_SHARE[column]),
          height: metrics.line * (column === "acceptor" && lines > 0 ? 2 : 1),
        })
      : null;
  const taken = (size ?? columnBox)?.width ?? -SLOT_GAP;
  // A client has the whole width for its text, so it needs fewer lines.
  const height = metrics.line * (1 + (seat.isClient && !size ? Math.max(0, lines - 1) : lines));
  return {
    anchor,
    zone: zoneAt(anchor, metrics),
    status: null,
    ...(column === "log" && columnBox && lines > 0
      ? logAboveCount(columnBox, height)
      : { column: columnBox }),
    notes: {
      x: size ? left + taken + SLOT_GAP : left,
      y: -height / 2,
      width: width - taken - SLOT_GAP,
      height,
    },
    buttons: size ? { ...atEnd(size), x: left } : null,
    align: 0,
    flow: "middle",
    loopAngle: LOOP_ANGLE,
  };
}

/** The room in which the longest arc between two servers passes the pieces next to its ends. */
function roomToClear(all: readonly Seated[], piece: number): number {
  const places = all.filter(({ seat }) => !seat.isClient).map(({ cell }) => cell.anchor.y);
  if (places.length <= LINE_UP_MAX) return 0;
  const gaps = places.slice(1).map((y, index) => y - (places[index] ?? y));
  const share = Math.min(...gaps) / gaps.reduce((sum, gap) => sum + gap, 0);
  return (piece / 2 + ARC_CLEARANCE) / (4 * share * (1 - share));
}

export const rows: Arrange = (plan, spare) => {
  const { seats, metrics } = plan;
  const width = Math.round(TEXT_WIDTH.least + (TEXT_WIDTH.most - TEXT_WIDTH.least) * spare.x);
  const most = plan.column ? ARC_ROOM.most : ARC_ROOM_WITHOUT_COLUMN;
  const room = within([ARC_ROOM.least, most], spare.x);

  const all: Seated[] = [];
  let end = 0;
  for (const seat of seats) {
    const cell = rowOf(seat, plan, width);
    const extent = extentOf({ seat, cell }, metrics);
    const previous = all.at(-1)?.seat;
    const border = previous ? borderBetween([previous, seat], plan, FRAMES, true) : null;
    // A crown may reach into the space for the timer ring above it.
    const tuck = border === null && !seat.isClient ? (metrics.zone - metrics.piece) / 2 : 0;
    const top = Math.min(extent.y + tuck, cell.notes.y, cell.column?.y ?? 0, cell.zone.y);
    const y = Math.round(end + (border ?? 0) + ROW_SPARE_MAX * spare.y - top);
    end = y + extent.y + extent.height;
    all.push({ seat, cell: movedCell(cell, { x: 0, y }) });
  }

  const arcRoom = Math.round(Math.max(metrics.zone / 2 + room, roomToClear(all, metrics.piece)));
  const whole = union(all.map((one) => extentOf(one, metrics)));
  const band = { x: -arcRoom - SLOT_GAP, width: whole.x + whole.width + arcRoom + SLOT_GAP };
  const framed = withFrames(all, plan, FRAMES, (box) => ({ ...box, ...band }));

  // The arcs pass at the left of the captions.
  const x = -metrics.piece / 4;
  const indented = (frame: Frame): Frame => ({
    ...frame,
    caption: { ...frame.caption, x, width: band.x + band.width - x },
  });
  const [islands = [], sites = []] = [framed.islands, framed.sites].map((some) =>
    some.map(indented),
  );
  return { ...framed, islands, sites, arcRoom };
};
