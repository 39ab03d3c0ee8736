// The ring of five servers on a wide stage: a pentagon of the stage's height. All text is outside of
// it, and a client stands in the gap between the two servers on its side.
import type { Point } from "../../pieces/marks";
import { moved } from "../geometry";
import { type Cell, movedCell, stackedCell } from "./cell";
import { framedRing, hasBorders, type Seated } from "./frames";
import { crownTop, type Range, STATUS_EMS, within } from "./sizes";
import type { Arrange, LayoutInput, Plan, Seat } from "./types";

/** From left to right, as shares of half the pentagon's width and of its height. */
const VERTICES: readonly Point[] = [
  { x: -1, y: 0.35 },
  { x: -0.58, y: 1 },
  { x: 0, y: 0 },
  { x: 0.58, y: 1 },
  { x: 1, y: 0.35 },
];
/** Half the pentagon's width, in multiples of a piece's zone. */
const HALF_WIDTH: Range = [1.9, 3.1];
const HEIGHT_MAX = 4.4;
const TEXT_WIDTH_MAX = 200;
/** A slot has room for a role, a vote and a count with its label. */
const SLOT_LINES = 3.6;
/** The share of a slot that is above the center of its piece. */
const SLOT_LIFT = 0.4;
/** The links of the top server pass under its slots, which end this many lines below its center. */
const TOP_SLOT_DROP = 0.5;
const ASIDE_SHARE = 0.72;
/** How far a client stands outside of the outermost server, in multiples of a piece's zone. */
const CLIENT_OFFSET = 0.3;
const CLIENT_GAP = 4;

export function suitsPentagon(seats: readonly Seat[], { column }: LayoutInput): boolean {
  const between = seats.filter(
    ({ isClient }, index) => !isClient || (index > 0 && index < seats.length - 1),
  );
  const hasFiveServers = between.length === VERTICES.length && !between.some((one) => one.isClient);
  return hasFiveServers && !column && !hasBorders(seats);
}

const sideOf = (x: number): "left" | "right" => (x < 0 ? "left" : "right");

function sideCell({ metrics }: Plan, vertex: Point, width: number): Cell {
  const height = Math.round(SLOT_LINES * metrics.line);
  const slots = { width, column: 0, notes: height - metrics.line };
  const cell = stackedCell(metrics, { side: sideOf(vertex.x), flow: "down" }, slots);
  return {
    ...cell,
    notes: { ...cell.notes, y: -Math.round(SLOT_LIFT * height) },
    loopAngle: vertex.y === 1 ? 90 : -90,
  };
}

/** The top server has little height beside it, so its count stands on its other side. */
function topCell({ metrics }: Plan, width: number): Cell {
  const height = crownTop(metrics) + Math.round(TOP_SLOT_DROP * metrics.line);
  const slot = (side: "left" | "right", slotWidth: number): Cell => {
    const slots = { width: slotWidth, column: 0, notes: height - metrics.line };
    const cell = stackedCell(metrics, { side, flow: "up" }, slots);
    return { ...cell, notes: { ...cell.notes, y: -crownTop(metrics) } };
  };
  const { notes: box, align, flow } = slot("left", Math.round(ASIDE_SHARE * width));
  return { ...slot("right", width), aside: { box, align, flow }, loopAngle: -90 };
}

function clientCell(seat: Seat, plan: Plan, sign: number, width: number): Cell {
  const { metrics } = plan;
  const buttons = plan.buttons.get(seat.host) ?? null;
  const slots = { width, column: 0, notes: metrics.line * (buttons ? 0.7 : 2), buttons };
  const cell = stackedCell(metrics, { side: sideOf(sign), flow: "down" }, slots);

  // The slots are level with the pawn.
  const top = (cell.buttons ?? cell.notes).y;
  const by = { x: 0, y: -Math.round((top + cell.notes.y + cell.notes.height) / 2) };
  return {
    ...cell,
    notes: moved(cell.notes, by),
    flow: buttons ? "down" : "middle",
    buttons: cell.buttons && moved(cell.buttons, by),
  };
}

export const widePentagon: Arrange = (plan, spare) => {
  const { seats, metrics } = plan;
  const { zone, font, line } = metrics;
  const half = within([HALF_WIDTH[0] * zone, HALF_WIDTH[1] * zone], spare.x);
  const width = within([Math.ceil(STATUS_EMS * font), TEXT_WIDTH_MAX], Math.min(1, 2 * spare.x));

  const offset = Math.round(CLIENT_OFFSET * zone);
  const first = seats.findIndex(({ isClient }) => !isClient);
  const clients = seats.flatMap((seat, index) => {
    const sign = index < first ? -1 : 1;
    return seat.isClient ? { seat, sign, cell: clientCell(seat, plan, sign, width - offset) } : [];
  });

  // The two servers on one side leave room for their slots, and for a client between these.
  const slot = SLOT_LINES * line;
  const clientHeight = Math.max(
    0,
    ...clients.map(({ cell }) => Math.max(zone, 2 * (cell.notes.y + cell.notes.height))),
  );
  const upper = VERTICES[0]?.y ?? 0;
  const least = (Math.max(slot + clientHeight, 1.8 * zone) + 4 * CLIENT_GAP) / (1 - upper);
  const height = within([least, Math.max(least, HEIGHT_MAX * zone)], spare.y);
  const clientY = Math.round((height * (1 + upper)) / 2 + (0.5 - SLOT_LIFT) * slot);

  const all = seats.map((seat, index): Seated => {
    const client = clients.find((one) => one.seat === seat);
    if (client) {
      return {
        seat,
        cell: movedCell(client.cell, { x: client.sign * (half + offset), y: clientY }),
      };
    }
    const vertex = VERTICES[index - first] ?? { x: 0, y: 0 };
    const cell = vertex.y === 0 ? topCell(plan, width) : sideCell(plan, vertex, width);
    const place = { x: Math.round(vertex.x * half), y: Math.round(vertex.y * height) };
    return { seat, cell: movedCell(cell, place) };
  });
  return framedRing(all, plan);
};
