// A host's cell: its piece, and the slots for everything that is written about it.
import type { Box, Point, Size } from "../../pieces/marks";
import { centered, moved } from "../geometry";
import type { Metrics } from "./sizes";

export type Cell = {
  /** The center of the piece, where its links end. */
  anchor: Point;
  /** Holds the piece and its timer ring. */
  zone: Box;
  /** The line for the role and the epoch. Without it, they are the first of the notes. */
  status: Box | null;
  /** The end of a server's log, or an acceptor's state. */
  column: Box | null;
  notes: Box;
  /** A second slot, at the right of the piece, for the latter half of the notes. */
  spill?: Box | undefined;
  aside?: Aside | undefined;
  /** The outline around an acceptor, where its links end instead. */
  card?: Box | undefined;
  /** A client's color buttons. */
  buttons: Box | null;
  /** Where a line stands in its slot: 0 is left, 0.5 the middle and 1 right. */
  align: number;
  /** Whether the notes begin at the top of their slot, at its bottom, or are centered. */
  flow: "down" | "up" | "middle";
  /** The direction in which a vote for itself is drawn, in degrees clockwise from the right. */
  loopAngle: number;
};

/** A slot for a server's count, and for the notes that have no room in their own. */
export type Aside = Pick<Cell, "align" | "flow"> & { box: Box };

/** The side of a piece on which its slots are, and the direction in which they follow each other. */
export type Facing = { side: "left" | "right" | "across"; flow: Cell["flow"] };

/** The size of a cell's slots. A height of 0 means that there is no such slot. */
export type SlotSizes = { width: number; column: number; notes: number; buttons?: Size | null };

const TEXT_GAP = 4;

export const zoneAt = (anchor: Point, { zone }: Metrics): Box =>
  centered(anchor, { width: zone, height: zone });

/** The slots in which a cell has text. */
export const slotsOf = ({ status, column, notes, spill, aside, buttons }: Cell): Box[] =>
  [status, column, notes, spill ?? null, aside?.box ?? null, buttons].filter(
    (slot) => slot !== null,
  );

export const areasOf = (cell: Cell): Box[] =>
  cell.card ? [cell.card] : [cell.zone, ...slotsOf(cell)];

/** A cell around the origin, whose slots are stacked. `reach` is that of the piece towards them. */
export function stackedCell(
  metrics: Metrics,
  { side, flow }: Facing,
  { width, column, notes, buttons }: SlotSizes,
  reach = metrics.zone / 2,
): Cell {
  const anchor = { x: 0, y: 0 };
  const align = { left: 1, across: 0.5, right: 0 }[side];
  const start = { left: -1, across: 0, right: 1 }[side] * (metrics.zone / 2 + TEXT_GAP);

  // Beside a piece, the first line is level with its center.
  let offset = side === "across" ? reach : -metrics.line / 2;
  const next = (size: Size): Box => {
    const y = { down: offset, up: -offset - size.height, middle: -size.height / 2 }[flow];
    offset += size.height;
    return { x: start - align * size.width, y, ...size };
  };

  return {
    anchor,
    zone: zoneAt(anchor, metrics),
    buttons: buttons ? next(buttons) : null,
    status: column > 0 ? next({ width, height: metrics.line }) : null,
    column: column > 0 ? next({ width, height: column }) : null,
    notes: next({ width, height: notes + (column > 0 ? 0 : metrics.line) }),
    align,
    flow,
    loopAngle: side === "across" ? 0 : (flow === "up" ? -1 : 1) * (side === "left" ? 50 : 130),
  };
}

export function movedCell(cell: Cell, by: Point): Cell {
  const { anchor, zone, status, column, notes, spill, aside, card, buttons } = cell;
  return {
    ...cell,
    anchor: { x: anchor.x + by.x, y: anchor.y + by.y },
    zone: moved(zone, by),
    status: status && moved(status, by),
    column: column && moved(column, by),
    notes: moved(notes, by),
    spill: spill && moved(spill, by),
    aside: aside && { ...aside, box: moved(aside.box, by) },
    card: card && moved(card, by),
    buttons: buttons && moved(buttons, by),
  };
}
