// The ring of free play on a portrait screen. The servers' text fills the corners around the ring,
// and the clients stand under it, from where their links enter it between the two lowest servers.
import type { Box, Point, Size } from "../../pieces/marks";
import { type Cell, zoneAt } from "./cell";
import { framedRing, hasBorders, type Seated } from "./frames";
import { crownTop, type Metrics, TOP_BAR, within } from "./sizes";
import type { Arrange, LayoutInput, Plan, Seat } from "./types";

/** At an `edge`, the text is above the server, and at the `base` under it. Else it is beside it. */
type Row = "top" | "edge" | "base" | "upper" | "lower";
/** The side is -1 on the left, and 1 on the right. */
type Place = readonly [row: Row, side: number];

/** From left to right, by the number of servers. */
// prettier-ignore
const PLACES: Readonly<Record<number, readonly Place[]>> = {
  3: [["base", -1], ["top", 0], ["base", 1]],
  4: [["lower", -1], ["upper", -1], ["lower", 1], ["upper", 1]],
  5: [["edge", -1], ["lower", -1], ["top", 0], ["lower", 1], ["edge", 1]],
};
const CLIENTS_MAX = 2;

/**
 * In multiples of the font size. A slot has a line for the role, and one for each note. Three notes
 * are a vote, the seats of a count and their label.
 */
const SLOT_EMS = { width: 7.4, role: 1.5, line: 1.65 };
const HALF_WIDTH_MAX = 240;
const SPARE_HEIGHT = 130;
/** Half the least distance between two servers in one row, in multiples of a piece's zone. */
const HALF_LINK = 0.95;
/** The links of the top server pass under its slots, which end this far below its center. */
const TOP_SLOT_DROP = 10;
const GAP = 2;

export function suitsPortraitRing(seats: readonly Seat[], input: LayoutInput): boolean {
  const clients = seats.filter(({ isClient }) => isClient).length;
  const hasPlaces = seats.length - clients in PLACES && clients <= CLIENTS_MAX;
  const isFreePlay = input.buttons !== undefined && !input.column;
  return hasPlaces && isFreePlay && !hasBorders(seats);
}

/** The origin is in the middle of the top edge. `bottom` is where the servers end. */
type Area = { half: number; bottom: number; slot: Size };

function cellAt(anchor: Point, notes: Box, metrics: Metrics, rest: Partial<Cell>): Cell {
  const empty = { status: null, column: null, buttons: null };
  const zone = zoneAt(anchor, metrics);
  return { anchor, zone, notes, ...empty, align: 0.5, flow: "down", loopAngle: -90, ...rest };
}

/** Its slots lie between the controls in the stage's corners. */
function topCell({ metrics, corners: [left, right] }: Plan, { half }: Area): Cell {
  const y = crownTop(metrics);
  const inner = metrics.zone / 2;
  const height = y + TOP_SLOT_DROP;
  const notes = { x: left - half, y: 0, width: half - left - inner, height };
  const box = { x: inner, y: 0, width: half - right - inner, height };
  const aside = { box, align: 0, flow: "up" } as const;
  return cellAt({ x: 0, y }, notes, metrics, { align: 1, flow: "up", aside });
}

function serverCell([row, side]: Place, plan: Plan, area: Area): Cell {
  const { metrics } = plan;
  const { half, bottom, slot } = area;
  const radius = metrics.zone / 2;
  const slotAt = (y: number): Box => ({ x: side < 0 ? -half : half - slot.width, y, ...slot });
  const besideSlot = side * (half - slot.width - radius);
  const towardsPiece = side < 0 ? 1 : 0;

  switch (row) {
    case "top":
      return topCell(plan, area);
    case "edge": {
      const highest = TOP_BAR + slot.height + crownTop(metrics);
      const lowest = bottom - slot.height - radius;
      const y = Math.round(highest + (lowest - highest) / 4);
      const notes = slotAt(y - crownTop(metrics) - slot.height);
      const anchor = { x: side * (half - slot.width / 2 + 2 * GAP), y };
      return cellAt(anchor, notes, metrics, { flow: "up", loopAngle: 90 + 15 * -side });
    }
    case "base": {
      const anchor = { x: side * (half - slot.width / 2), y: bottom - slot.height - radius };
      return cellAt(anchor, slotAt(bottom - slot.height), metrics, {});
    }
    case "upper": {
      const anchor = { x: besideSlot, y: TOP_BAR + GAP };
      return cellAt(anchor, slotAt(TOP_BAR), metrics, { align: towardsPiece });
    }
    case "lower": {
      const anchor = { x: besideSlot, y: bottom - radius - 2 * GAP };
      const rest = { align: towardsPiece, flow: "middle", loopAngle: 90 + 40 * side } as const;
      return cellAt(anchor, slotAt(bottom - slot.height), metrics, rest);
    }
  }
}

/** A single client stands between its buttons and its text. */
function singleClient(seat: Seat, { metrics, buttons }: Plan, { half, bottom }: Area): Seated {
  const radius = metrics.zone / 2;
  const size = buttons.get(seat.host);
  const notes = { x: radius, y: bottom, width: half - radius, height: metrics.zone };
  const cell = cellAt({ x: 0, y: bottom + radius }, notes, metrics, {
    buttons: size ? { ...size, x: -radius - size.width, y: bottom + GAP } : null,
    align: 0,
    flow: "middle",
  });
  return { seat, cell };
}

/** Two clients stand next to each other, with their buttons and their text on their outer sides. */
function pairedClient(seat: Seat, side: number, { metrics, buttons }: Plan, area: Area): Seated {
  const { half, bottom } = area;
  const { zone, line } = metrics;
  const size = buttons.get(seat.host);
  const width = Math.max(size?.width ?? 0, half - zone - buttonsOverhang(metrics, buttons, half));
  const x = side < 0 ? -half : half - width;
  const y = bottom + GAP + (size?.height ?? 0);
  const notes = { x, y, width, height: size ? line : zone };
  const anchor = { x: side * (half - width - zone / 2), y: bottom + zone / 2 };
  const cell = cellAt(anchor, notes, metrics, {
    buttons: size ? { ...size, x: side < 0 ? x + width - size.width : x, y: bottom + GAP } : null,
    align: side < 0 ? 1 : 0,
    flow: "middle",
  });
  return { seat, cell };
}

const widestOf = (buttons: Plan["buttons"]): number =>
  Math.max(0, ...[...buttons.values()].map(({ width }) => width));

/** How far the buttons push their client past the middle. */
const buttonsOverhang = ({ zone }: Metrics, buttons: Plan["buttons"], half: number): number =>
  Math.max(0, widestOf(buttons) + zone - half);

export const portraitRing: Arrange = (plan, spare) => {
  const { seats, metrics } = plan;
  const { font, zone } = metrics;
  const servers = seats.filter(({ isClient }) => !isClient);
  const clients = seats.filter(({ isClient }) => isClient);
  const places = PLACES[servers.length] ?? [];

  const slot = {
    width: Math.round(SLOT_EMS.width * font),
    height: Math.round((SLOT_EMS.role + plan.lines * SLOT_EMS.line) * font),
  };
  const hasTextBeside = places.some(([row]) => row === "lower");
  const least = Math.max(
    hasTextBeside ? slot.width + zone / 2 + HALF_LINK * zone : 0,
    widestOf(plan.buttons) + (plan.buttons.size > 1 ? zone : zone / 2),
  );
  const half = within([least, Math.max(least, HALF_WIDTH_MAX)], spare.x);

  // Under the controls in the corners, each edge has two slots, or a slot and a link, and a piece.
  const lowest = TOP_BAR + 2 * slot.height + crownTop(metrics) + zone / 2;
  const height = servers.length === 5 ? lowest : lowest - slot.height / 2;
  const area = { half, slot, bottom: within([height, height + SPARE_HEIGHT], spare.y) };

  const placed = servers.map((seat, index): Seated => ({
    seat,
    cell: serverCell(places[index] ?? ["top", 0], plan, area),
  }));
  const below = clients.map((seat, index) =>
    clients.length === 1
      ? singleClient(seat, plan, area)
      : pairedClient(seat, index === 0 ? -1 : 1, plan, area),
  );
  return framedRing([...placed, ...below], plan);
};
