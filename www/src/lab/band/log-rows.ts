// The band's logs: the newest columns of the table of all logs, with what each transaction writes.
import type { LogEntry, Zxid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { colorOf } from "../../engine/model/picture/value-colors";
import type { WrongEntry } from "../../stage/ensemble/violation-marks";
import { DIMMED, dimmedIf, isOutside } from "../../stage/dimming";
import { memoized } from "../../ui/cache";
import { tileKey } from "../../stage/ensemble/legend-strip";
import { barEnd, baseSpans, type Row, type Table } from "../../stage/logs/align-by-zxid";
import { bar, columnHighlight } from "../../stage/logs/shapes";
import { at, explained, type Mark, type Size } from "../../stage/pieces/marks";
import { box } from "../../stage/pieces/outlines";
import { ellipsize, label, textWidth } from "../../stage/pieces/text";
import { logTile, type TileState, tileWidth } from "../../stage/pieces/tile";
import { writeToken } from "../../stage/pieces/value";
import { HEADING, HEADING_HEIGHT, NOTE, ROWS_LEFT, rowHead, rowPitch } from "./rows";

/** The entries that an ending names as its evidence. */
export type Marked = readonly WrongEntry[];

/** The columns from `first` on are drawn, each `pitch` wide, starting at `left`. */
type Columns = { first: number; left: number; pitch: number; tile: Size & { size: number } };

const GAP = 5;
const LEAST_TILE_WIDTH = 54;
/** The room for what precedes the first column. */
const EARLIER_WIDTH = 48;
/** Older entries seldom matter to a step, and they make a seek slow. The Logs view has them. */
const COLUMNS_MAX = 12;

const cachedTile = memoized(
  (zxid: Zxid, state: TileState, tile: Columns["tile"], inSnapshot: boolean, isNamed: boolean) =>
    logTile(zxid, state, { ...tile, inSnapshot, isNamed }),
  256,
);

function columnsOf({ columns, rows }: Table, space: Size, most: number): Columns {
  const height = Math.min(26, rowPitch(rows.length, space) - 3);
  const size = height < 22 ? 12 : 13;
  const widths = columns.map((zxid) => (zxid ? tileWidth(zxid, size) : 0));
  const width = Math.max(LEAST_TILE_WIDTH, ...widths);
  const pitch = width + GAP;
  const tile = { width, height, size };
  if (columns.length <= most && columns.length * pitch <= space.width - ROWS_LEFT)
    return { first: 0, left: ROWS_LEFT, pitch, tile };
  const left = ROWS_LEFT + EARLIER_WIDTH;
  const count = Math.min(most, Math.max(1, Math.floor((space.width - left) / pitch)));
  return { first: columns.length - count, left, pitch, tile };
}

/** The color or the value that a transaction writes, or else its operation. */
function columnNote({ op, value }: LogEntry, x: number, width: number): Mark {
  const y = HEADING_HEIGHT / 2 - 2;
  if (colorOf(value)) return at(x, y, writeToken(value, "solid", 7).marks);
  return label(ellipsize(value ? `"${value}"` : op, width, NOTE), x, y, NOTE, "middle");
}

function heading(table: Table, { first, left, pitch, tile }: Columns): Mark[] {
  const notes = table.columns.slice(first).flatMap((_, index) => {
    const entries = table.rows.map(({ cells }) => cells.get(first + index)?.entry);
    const entry = entries.find((one) => one?.op);
    return entry ? columnNote(entry, left + index * pitch + tile.width / 2, tile.width) : [];
  });
  return [label(t("view.logs"), 0, HEADING_HEIGHT / 2 - 2, HEADING), ...notes];
}

/** A log that ends before the first column still shows its last zxid. */
function earlierPart({ cells, base, server }: Row, { first, left }: Columns): Mark[] {
  if (server.isUnknown) return [label(t("stage.log.unknown"), ROWS_LEFT, 0, NOTE)];
  const columns = [...cells.keys(), ...(base && base.end >= 0 ? [base.end] : [])];
  if (columns.length === 0) return [label(t("stage.log.empty"), ROWS_LEFT, 0, NOTE)];
  if (first === 0 || (!base && columns.every((column) => column >= first))) return [];
  const last = server.log.findLast(({ state }) => state !== "truncated");
  const endsEarlier = last && columns.every((column) => column < first);
  const text = endsEarlier ? `…${formatZxid(last.zxid)}` : "…";
  return [label(ellipsize(text, EARLIER_WIDTH, NOTE, true), left - GAP, 0, NOTE, "end")];
}

function basePart(row: Row, { first, left, pitch, tile }: Columns): Mark[] {
  const { base } = row;
  if (!base) return [];
  const zxid = formatZxid(base.zxid);
  const kind = row.inSnapshot.size > 0 ? "earlier" : base.kind;
  const texts =
    kind === "earlier"
      ? [t("logs.earlier"), t("logs.earlier.short")]
      : [t("logs.snapshot", { zxid }), `≤${zxid}`];
  return baseSpans(row, first, barEnd(row)).map((span) => {
    const x = left + (span.first - first) * pitch;
    const size = { ...tile, width: (span.last - span.first + 1) * pitch - GAP };
    return at(x, -tile.height / 2, bar(kind, base.zxid.epoch, size, texts));
  });
}

/** A tile's topic is `tile ZXID STATE`, as on the stage. */
function tiles(
  { cells, inSnapshot, server }: Row,
  columns: Columns,
  marked: Marked,
  named: readonly string[],
  isDimmed: (zxid: string) => boolean,
): Mark[] {
  const { first, left, pitch, tile } = columns;
  return [...inSnapshot, ...cells].flatMap(([column, { entry, state }]): Mark[] => {
    if (column < first) return [];
    const x = left + (column - first) * pitch;
    const y = -tile.height / 2;
    const zxid = formatZxid(entry.zxid);
    const piece = cachedTile(entry.zxid, state, tile, inSnapshot.has(column), named.includes(zxid));
    const mark = explained(`tile ${zxid} ${state}`, x, y, piece);
    if (!marked.some((one) => one.zxid === zxid && one.sid === server.sid)) {
      return dimmedIf(isDimmed(zxid), [mark], DIMMED.entry);
    }
    const d = box(x - 1.5, y - 1.5, tile.width + 3, tile.height + 3, 7);
    return [mark, { d, stroke: "danger", width: 3 }];
  });
}

function highlights(
  table: Table,
  { first, left, pitch }: Columns,
  zxids: readonly string[],
  height: number,
): Mark[] {
  return table.columns.slice(first).flatMap((zxid, index) => {
    if (!zxid || !zxids.includes(formatZxid(zxid))) return [];
    const x = left + index * pitch - GAP / 2;
    return columnHighlight(zxid, { x, y: -1, width: pitch, height: height + 3 });
  });
}

/** The key to the tiles, if the columns leave room for it. */
function key({ rows }: Table, { first }: Columns, x: number, space: Size): Mark[] {
  const topics = rows.flatMap(({ cells, inSnapshot }) =>
    [...inSnapshot, ...cells].flatMap(([column, { entry, state }]) =>
      column < first
        ? []
        : `tile ${formatZxid(entry.zxid)} ${inSnapshot.has(column) ? "snapshot" : state}`,
    ),
  );
  const { marks, box: size } = tileKey(topics, space.width - x);
  return [at(space.width - size.width, HEADING_HEIGHT / 2 - 2, marks)];
}

/** The heading, and then one group of marks per server. */
export function drawLogs(
  table: Table,
  space: Size,
  marked: Marked,
  named: readonly string[] = [],
  focused: readonly string[] = [],
): Mark[][] {
  const namesEntries = marked.length > 0 || named.length > 0;
  const columns = columnsOf(table, space, namesEntries ? Infinity : COLUMNS_MAX);
  const pitch = rowPitch(table.rows.length, space);
  const shown = table.columns.length - columns.first;
  const right = Math.max(columns.left + shown * columns.pitch, textWidth(t("view.logs"), HEADING));
  const drawn = table.columns
    .slice(columns.first)
    .flatMap((zxid) => (zxid ? formatZxid(zxid) : []));
  const isDimmed = isOutside(new Set(focused), drawn);
  const rows = table.rows.map((row, index): Mark[] => [
    at(0, HEADING_HEIGHT + (index + 0.5) * pitch, [
      rowHead(row.server, pitch),
      ...earlierPart(row, columns),
      ...basePart(row, columns),
      ...tiles(row, columns, marked, named, isDimmed),
    ]),
  ]);
  const spots = highlights(table, columns, focused, HEADING_HEIGHT + rows.length * pitch);
  return [
    [...spots, ...heading(table, columns), ...key(table, columns, right + 16, space)],
    ...rows,
  ];
}
