// A server on the stage: its piece, and beside it the role, the epoch, the end of the log and a
// value. It shows only what that server knows. The origin is the center of the piece.
import type { LogEntry, ServerFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { colorOf } from "../../engine/model/picture/value-colors";
import type { Read } from "../../engine/model/record/data-history";
import { awaitsCommit } from "../../engine/model/picture/uncommitted-writes";
import { epochChip } from "../pieces/chip";
import { at, explained, sized, type Mark, type Piece } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { roleOf, serverPiece, type ServerLook } from "../pieces/server";
import { ellipsize, label, textWidth } from "../pieces/text";
import { logTile, shownState, tileWidth, type TileState } from "../pieces/tile";
import { fitsFace, writeToken } from "../pieces/value";
import { voteText } from "../pieces/vote";
import type { StagePart } from "./detail-levels";
import { about, inRow, stack, textLine, type Figure } from "./figure-rows";
import { detailsOf, zoneOf, type Facing, type FigureMetrics, type FigureSize } from "./sizes";

type Tile = { zxid: LogEntry["zxid"]; state: TileState };

/** All that a figure shows. Most steps leave it unchanged. */
export type FigureContent = {
  sid: number;
  look: ServerLook;
  observer: boolean;
  paused: boolean;
  epoch: number;
  /** The end of the log, and whether it has earlier entries. */
  tiles: Tile[];
  hasEarlier: boolean;
  /** The current vote, while the server is LOOKING. */
  vote: string | null;
  /** The znode in the server's tree. `data` is null without one. */
  read: { path: string; data: string | null; refused: boolean } | null;
  /** The value of a logged write to that znode whose commit the server has not applied. */
  proposed: string | undefined;
  hidden: readonly StagePart[];
  /** A last row, in several forms. The longest that fits is shown. */
  footer?: string[];
};

export type FigureStyle = { size: FigureSize; metrics: FigureMetrics; facing: Facing };

const ROWS = {
  full: { head: 20, role: 13.5, epoch: 13, tile: 26, zxid: 14, line: 20, value: 16, gap: 3 },
  compact: { head: 19, role: 12, epoch: 12, tile: 23, zxid: 13, line: 18, value: 14, gap: 2 },
  mini: { head: 15, role: 12, epoch: 12, tile: 20, zxid: 12, line: 16, value: 13, gap: 1 },
  micro: { head: 15, role: 12, epoch: 12, tile: 19, zxid: 12, line: 16, value: 12, gap: 1 },
};
const TILES_MAX = 3;
const TILE_GAP = 3;
/** The width of the sign that the log continues to the left. */
const EARLIER = 13;
export const FOOTER_HEIGHT = 18;

export function figureContent(
  server: ServerFrame,
  read: (Read & { path: string }) | null,
  hasStarted: boolean,
  hidden: readonly StagePart[],
): FigureContent {
  const { sid, up, log, damaged, observer, paused } = server;
  const isDamaged = ({ zxid }: LogEntry): boolean =>
    damaged !== undefined && formatZxid(damaged) === formatZxid(zxid);
  const tiles = log.slice(-TILES_MAX).map((entry): Tile => ({
    zxid: entry.zxid,
    state: isDamaged(entry) ? "damaged" : shownState(server, entry.state),
  }));
  const write = log.findLast(({ path, state }) => path === read?.path && state !== "truncated");
  const isPending = write !== undefined && write.state !== "applied";
  // Between roles, the tree includes writes that may never commit. They stay beside the piece.
  const hidesTree = read?.refused && read.znode && awaitsCommit(server, read.znode);
  const data = hidesTree
    ? (log.findLast(({ path, state }) => path === read.path && state === "applied")?.value ?? null)
    : read?.znode && (read.znode.data ?? "");
  const isRunning = up !== null && up.role !== "Halted";
  return {
    sid,
    look: !hasStarted ? "Off" : isRunning && hidden.includes("roles") ? "Plain" : roleOf(server),
    observer,
    paused,
    epoch: up?.epochs.current ?? server.current_epoch ?? 0,
    tiles,
    hasEarlier: server.earlier > 0 || log.length > tiles.length || log[0]?.state === "snapshot",
    vote: up?.role === "Looking" && up.vote && !up.read_only ? voteText(up.vote) : null,
    read: up &&
      read && {
        path: read.path,
        data: data ?? null,
        refused: read.refused !== null,
      },
    proposed: isPending && (up?.serving || hidesTree) ? write.value : undefined,
    hidden,
  };
}

export function serverFigure(content: FigureContent, style: FigureStyle): Figure {
  const { sid, look, observer, paused, read, proposed } = content;
  const { size, metrics, facing } = style;
  const data = read?.data;
  const value = typeof data === "string" && fitsFace(data, metrics.piece) ? data : undefined;
  const marks = serverPiece({
    id: sid,
    look,
    size: metrics.piece,
    observer,
    paused,
    value,
    pale: read?.refused,
  }).marks;
  if (colorOf(proposed)) {
    const radius = Math.max(8, metrics.piece * 0.15);
    const offset = metrics.zone / 2 - radius - 1;
    marks.push(explained("proposed", offset, offset, writeToken(proposed, "proposed", radius)));
  }
  const rows = rowsOf(content, value !== undefined && !read?.refused, style);
  const details = stack(rows, detailsOf(metrics, facing), facing, ROWS[size].gap);
  return { marks: [...marks, ...details.marks], boxes: [zoneOf(metrics), ...details.boxes] };
}

function rowsOf(
  content: FigureContent,
  isOnFace: boolean,
  { size, metrics }: FigureStyle,
): Piece[] {
  const { look, epoch, footer } = content;
  const shows = (part: StagePart): boolean => !content.hidden.includes(part);
  const { width } = metrics.details;
  const rows = ROWS[size];
  const isStopped = look === "Down" || look === "Off";
  // The disk of a stopped server is still shown, but faded.
  const faded = (piece: Piece): Piece =>
    isStopped ? { ...piece, marks: [{ marks: piece.marks, alpha: 0.7 }] } : piece;
  const word = roleWord(content);
  const role = word
    ? [
        textLine(
          word,
          { size: rows.role, weight: 800, fill: isStopped ? "muted" : "text" },
          width,
          rows.head,
        ),
      ]
    : [];
  const chip = shows("epochs") ? [faded(about("epoch", epochChip(epoch, rows.epoch)))] : [];
  const log = (room: number, padding: number): Piece[] =>
    shows("logs") ? [faded(logRow(content, room, size, padding))] : [];
  const last = lastRow(content, isOnFace, size, width);
  const plain = { size: 12, weight: 500, fill: "muted" };
  const fitting = footer?.find((text) => textWidth(text, plain) <= width - 4) ?? footer?.at(-1);
  const foot = fitting ? [textLine(fitting, plain, width, FOOTER_HEIGHT - rows.gap)] : [];
  const blank = sized(0, rows.line, []);
  const joined = (pieces: Piece[]): Piece[] => (pieces.length > 0 ? [inRow(pieces, 3)] : []);
  if (size === "micro") return [...role, ...(last ? [last] : log(width, 0)), ...foot];
  if (size === "mini") {
    const room = width - (chip[0] ? chip[0].box.width + 3 : 0);
    return [...role, ...joined([...chip, ...log(room, 0)]), last ?? blank, ...foot];
  }
  return [...joined([...role, ...chip]), ...log(width, 3), last ?? blank, ...foot];
}

function roleWord({ look, hidden }: FigureContent): string {
  if (look === "Off") return t("stage.server.off");
  if (look === "Plain") return "";
  if (!hidden.includes("words") && !hidden.includes("roles"))
    return (look === "Down" ? t("stage.server.down") : look).toUpperCase();
  return look === "Down" || look === "Halted" ? t("stage.server.down") : "";
}

/** The server's own last entries, so that a gap can only mean that the log is short. */
function logRow(
  { tiles, hasEarlier }: FigureContent,
  width: number,
  size: FigureSize,
  padding: number,
): Piece {
  const { tile, zxid } = ROWS[size];
  const height = tile + 2 * padding;
  const marks: Mark[] = [
    { d: box(0, 0, width, height, 6 + padding), fill: "holec", stroke: "edge" },
  ];
  const muted = { size: 12, weight: 600, fill: "muted" };
  if (tiles.length === 0) {
    const text = t(width > 80 ? "stage.log.empty" : "stage.log.emptyShort");
    return about(
      "log",
      sized(width, height, [...marks, label(text, width / 2, height / 2, muted, "middle")]),
    );
  }
  const left = padding + (width > 80 ? EARLIER : 0);
  const room = width - left - padding + TILE_GAP;
  const widest = Math.max(...tiles.map((one) => tileWidth(one.zxid, zxid))) + TILE_GAP;
  const count = Math.max(1, Math.min(TILES_MAX, Math.floor(room / widest)));
  const isCut = left > padding && (hasEarlier || tiles.length > count);
  if (isCut) marks.push(label("…", left / 2 + 1, height / 2 - 3, muted, "middle"));
  const options = { width: room / count - TILE_GAP, height: tile, size: zxid };
  // A single tile shows the last zxid, which is not that of a truncated entry.
  const last = count === 1 ? tiles.findLast(({ state }) => state !== "truncated") : undefined;
  (last ? [last] : tiles.slice(-count)).forEach(({ zxid, state }, index) => {
    const x = (isCut ? left : padding) + (index * room) / count;
    marks.push(
      explained(`tile ${formatZxid(zxid)} ${state}`, x, padding, logTile(zxid, state, options)),
    );
  });
  return about("log", sized(width, height, [at(0, 0, marks)]));
}

/** The vote, or else what a read would return. A value on the face leaves only its path here. */
function lastRow(
  { look, vote, read, hidden }: FigureContent,
  isOnFace: boolean,
  size: FigureSize,
  width: number,
): Piece | null {
  const { line, value: valueSize } = ROWS[size];
  const muted = { size: 12, weight: 600, fill: "muted" };
  const isSimple = hidden.includes("names");
  if (vote && !hidden.includes("votes") && !isSimple) {
    const style = { size: Math.min(13.5, valueSize), weight: 700, fill: "text" };
    const named = `${t("stage.vote")} ${vote}`;
    return about(
      "vote",
      textLine(textWidth(named, style) <= width - 4 ? named : vote, style, width, line),
    );
  }
  // SETTLING is not one of ZooKeeper's states, so it needs an explanation.
  if (look === "Settling" && !isSimple)
    return textLine(t("stage.server.settling"), muted, width, line);
  if (!read || (isSimple && (isOnFace || read.refused))) return null;
  const { path } = read;
  const data = read.refused ? undefined : read.data;
  const style =
    typeof data === "string" ? { size: valueSize, weight: 700, fill: "text", mono: true } : muted;
  const text =
    typeof data === "string"
      ? `"${data}"`
      : t(data === null ? "stage.read.absent" : "stage.read.refused");
  const fitted = textWidth(text, style) <= width - 4 ? style : { ...style, size: 12 };
  const value = isOnFace ? [] : [textLine(text, fitted, width, line)];
  const pathStyle = { ...muted, weight: 500, mono: true };
  const room = width - (value[0]?.box.width ?? 0);
  const isLegible = data !== undefined && room - 4 >= Math.min(58, textWidth(path, pathStyle));
  // "not found" alone would seem to be about the server.
  if (data === null && !isLegible) {
    const short = ellipsize(t("stage.read.absentPath", { path }), width - 4, muted);
    return about("value", textLine(short, muted, width, line));
  }
  const name = isLegible
    ? [textLine(ellipsize(path, room - 4, pathStyle, true), pathStyle, room, line)]
    : [];
  return about("value", inRow([...name, ...value], 0));
}
