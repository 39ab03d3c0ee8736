// Fits the table into the view. Rows depend only on the size and the number of servers. Columns
// that do not fit are folded, last of all those that a text names or that explain a repair.
import type { Zxid } from "../../engine/types";
import type { Size } from "../pieces/marks";
import { tileWidth } from "../pieces/tile";
import type { Row, Table } from "./align-by-zxid";

/** One column, or with `zxid: null` a fold of the columns from `first` to `last`. */
export type Slot = { zxid: Zxid | null; first: number; last: number; x: number; width: number };

export type Layout = Size & {
  /** True if there is no room beside the logs for role words and packet names. */
  isNarrow: boolean;
  /** The horizontal range of the logs. */
  left: number;
  right: number;
  /** The top of the first row's pins, and the bottom of the last row. */
  top: number;
  bottom: number;
  pitch: number;
  coin: number;
  tile: Size & { size: number };
  /** The space between two tiles. */
  gap: number;
  /** True if the operations are printed under the columns. */
  hasOperations: boolean;
  slots: readonly Slot[];
  slotOf: (column: number) => Slot | undefined;
  /** The middle of a server's row. */
  yOf: (sid: number) => number;
};

const NARROW = 640;
const HEADER = 30;
const FOOTER = 36;
export const OPERATIONS_HEIGHT = 22;
/** The number of columns that a view has room for before its tiles grow. Tall rows have fewer. */
const COLUMNS = 10;
/** The largest heights of a tile and of the pins above it. */
const TILE = 46;
const PINS = 34;
/** The least distance between two rows, and the least height of their tiles. */
const LEAST = { pitch: 30, tile: 20 };

const clamp = (value: number, min: number, max: number): number =>
  Math.floor(Math.max(min, Math.min(max, value)));

/** `required` are the columns that must not be folded, the most important first. */
export function layoutLogs(table: Table, room: Size, required: readonly number[] = []): Layout {
  const isNarrow = room.width < NARROW;
  const count = table.rows.length;
  const hasOperations =
    !isNarrow && room.height >= HEADER + FOOTER + OPERATIONS_HEIGHT + count * 52;
  const footer = FOOTER + (hasOperations ? OPERATIONS_HEIGHT : 0);
  // The first row and its pins need at most one pitch, and never more than the largest tile and pin.
  const free = room.height - HEADER - footer - 6;
  const fitted = Math.max(free / Math.max(1, count), (free - PINS - TILE) / Math.max(1, count - 1));
  const pitch = clamp(fitted, LEAST.pitch, 136);
  const coin = clamp(pitch * 0.68, Math.min(30, pitch - 6), isNarrow ? 38 : 58);
  const left = isNarrow ? 60 : coin + 148;
  const right = room.width - (isNarrow ? 10 : 152);
  const gap = isNarrow ? 5 : 10;
  const preferred =
    clamp((right - left) / (pitch > 110 ? COLUMNS - 2 : COLUMNS), isNarrow ? 50 : 66, 98) - gap;
  const height = clamp(Math.min(Math.max(preferred * 0.64, 30), pitch * 0.58), LEAST.tile, TILE);
  const size = clamp(height * 0.44, isNarrow ? 13 : 14, 19);
  const widths = table.columns.map((zxid) => (zxid ? tileWidth(zxid) : 0));
  const width = Math.min(
    120,
    Math.max(preferred, Math.ceil((Math.max(...widths) * size) / 14) + 4),
  );
  const pins = Math.min(PINS, pitch - height);
  const rowsHeight = pins + (count - 1) * pitch + height + 6;
  const top = HEADER + Math.max(0, Math.floor((room.height - HEADER - footer - rowsHeight) / 2));
  const place = (shown: ReadonlySet<number>): Slot[] =>
    placeSlots(table, shown, left, gap, width, isNarrow ? 22 : 36);

  const shown = new Set<number>();
  for (const column of new Set([...required, ...byImportance(table)])) {
    if (!table.columns[column]) continue;
    const last = place(shown.add(column)).at(-1);
    if (last && last.x + last.width > right) shown.delete(column);
  }
  const slots = place(shown);
  const ys = new Map(
    table.rows.map(({ server }, index) => [server.sid, top + pins + height / 2 + index * pitch]),
  );
  return {
    width: room.width,
    height: Math.max(room.height, top + rowsHeight + footer),
    isNarrow,
    left,
    right,
    top,
    bottom: top + rowsHeight,
    pitch,
    coin,
    tile: { width, height, size },
    gap,
    hasOperations,
    slots,
    slotOf: (column) => slots.find(({ first, last }) => first <= column && column <= last),
    yOf: (sid) => ys.get(sid) ?? 0,
  };
}

function placeSlots(
  { columns }: Table,
  shown: ReadonlySet<number>,
  left: number,
  gap: number,
  tile: number,
  fold: number,
): Slot[] {
  const slots: Slot[] = [];
  for (const [column, zxid] of columns.entries()) {
    const before = slots.at(-1);
    const isShown = shown.has(column);
    if (!isShown && before?.zxid === null) before.last = column;
    else {
      const x = before ? before.x + before.width + gap : left;
      slots.push({
        zxid: isShown ? zxid : null,
        first: column,
        last: column,
        x,
        width: isShown ? tile : fold,
      });
    }
  }
  return slots;
}

/** The last column that a row covers, or -1. */
export const endOf = ({ cells, base }: Row): number => Math.max(base?.end ?? -1, ...cells.keys());

/** More columns than any view has room for. */
const NEWEST = 48;

function byImportance({ columns, columnOf, rows, leader, committed }: Table): number[] {
  const repairs = rows
    .flatMap(({ repair }) => repair ?? [])
    .sort((a, b) => b.position - a.position);
  const faulty = rows.flatMap(({ cells }) =>
    [...cells].filter(([, { state }]) => state === "damaged").map(([column]) => column),
  );
  const [first = -1, last = -1] = [leader?.bracket?.first, leader?.bracket?.last];
  return [
    columns.length - 1,
    ...repairs.flatMap(({ last, choice }) => [columnOf(last), columnOf(choice?.to)]),
    ...rows.map(endOf),
    ...faulty,
    last,
    columnOf(committed),
    ...(first > 0 ? [first] : []),
    ...[...columns.keys()].slice(-NEWEST).reverse(),
  ];
}
