// A server card: role, epoch, the tail of the log, and the vote or the value of a znode. The origin
// is the top left corner.
import type { LogEntry, ServerFrame } from "../core/types";
import { formatZxid } from "../i18n/format";
import { t } from "../i18n/t.svelte";
import type { Read } from "../model/data";
import type { LogTail } from "../model/logs";
import { epochChip, flag } from "../pieces/chip";
import { at, explained, sized, type Mark, type Piece } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { pieceOf, roleOf } from "../pieces/server";
import { ellipsize, label, textWidth } from "../pieces/text";
import { logTile, shownState, tileWidth, type TileOptions } from "../pieces/tile";
import { voteBox, type VoteField } from "../pieces/vote";
import { flagRow, type Flag } from "./flags";
import { CARD_SLOTS, OVERHANG, type CardSize } from "./sizes";

export type CardContent = {
  server: ServerFrame;
  tail: LogTail;
  /** The field that decided the server's last vote switch. */
  decisive: VoteField | null;
  /** The result of reading the shown znode from this server. */
  read: (Read & { path: string }) | null;
  flags: Flag[];
  /** A last row, as wide as `logWidth`. */
  footer?: Piece;
};
export type CardStyle = {
  size: CardSize;
  present: boolean;
  /** The parts that a lesson has not introduced yet. */
  hides?: { epoch: boolean; log: boolean; vote: boolean };
};

const METRICS = {
  full: { pad: 11, piece: 58, role: 15, epoch: 14, tile: 28, zxid: 14, row: 26, value: 19 },
  compact: { pad: 8, piece: 44, role: 12.5, epoch: 12.5, tile: 26, zxid: 14, row: 20, value: 16 },
  mini: { pad: 5, piece: 32, role: 0, epoch: 12, tile: 20, zxid: 12, row: 20, value: 13 },
};
const PRESENT_METRICS = { ...METRICS.full, role: 17, epoch: 15.5, zxid: 18, value: 21 };
const TILE_GAP = 4;
const CORNERS = { full: 16, compact: 14, mini: 12 };

const metricsOf = ({ size, present }: CardStyle): typeof METRICS.full =>
  present && size === "full" ? PRESENT_METRICS : METRICS[size];

export const logWidth = (style: CardStyle): number =>
  CARD_SLOTS[style.size].width - 2 * metricsOf(style).pad;

/** The number of log tiles on each card. Long zxids take more room. */
export function logColumns(servers: readonly ServerFrame[], style: CardStyle): number {
  if (style.size === "mini") return 1;
  const most = style.size === "compact" ? 2 : style.present ? 3 : 4;
  const { zxid: size } = metricsOf(style);
  const tails = servers.flatMap(({ log }) => log.slice(-most));
  const widest = Math.max(1, ...tails.map(({ zxid }) => tileWidth(zxid, size)));
  const fitting = Math.floor((logWidth(style) - TILE_GAP) / (widest + TILE_GAP));
  return Math.max(1, Math.min(most, fitting));
}

export type CardLook = "up" | "down" | "deposed";

/** The background of a card. The returned box includes its lower edge. */
export function cardFrame(width: number, height: number, size: CardSize, look: CardLook): Piece {
  const d = box(0, 0, width, height, CORNERS[size]);
  const lip = size === "mini" ? 3 : 4;
  const marks: Record<CardLook, Mark[]> = {
    up: [
      { d, fill: "peg", dy: lip },
      { d, fill: "surface", stroke: "peg", width: 1.2 },
    ],
    down: [{ d, fill: "board", stroke: "down", width: 1.2 }],
    deposed: [{ d, fill: "surface", stroke: "danger", width: 2, dash: "7 4" }],
  };
  return sized(width, height + lip, marks[look]);
}

export function serverCard(content: CardContent, style: CardStyle): Piece {
  const { server } = content;
  const { size } = style;
  const { width } = CARD_SLOTS[size];
  const { pad, piece } = metricsOf(style);
  const inner = logWidth(style);
  const marks = size === "mini" ? miniHeader(server, style) : header(server, style);
  let y = size === "mini" ? 52 : pad + piece + (size === "full" ? 5 : 4);
  const addRow = (row: Piece, gap: number): void => {
    marks.push(at(pad, y, row.marks));
    y += row.box.height + gap;
  };
  if (size !== "mini" && !style.hides?.log) addRow(logRow(content, style), size === "full" ? 7 : 6);

  let { flags } = content;
  const vote = server.up?.role === "Looking" && !style.hides?.vote ? server.up.vote : null;
  if (vote && !(server.up?.read_only && content.read)) {
    const options = {
      full: { size: style.present ? 20 : 18, width: 176 },
      compact: { size: 15, width: inner },
      mini: { size: 13, width: inner, headings: false },
    }[size];
    const ballot = voteBox(vote, { ...options, decisive: content.decisive });
    const row: Mark[] = [explained("vote", inner - ballot.box.width, 0, ballot)];
    const word = { size: 14, weight: 600, fill: "muted" };
    if (size === "full") row.push(label(t("stage.vote"), 3, ballot.box.height / 2, word));
    addRow(sized(inner, ballot.box.height, row), size === "mini" ? 4 : 6);
  } else if (content.read && server.up) {
    addRow(valueRow(content.read, style), size === "mini" ? 3 : 5);
  }
  if (server.deposed && size === "full") {
    addRow(deposedRow(inner), 3);
    flags = flags.filter(({ topic }) => topic !== "deposed");
  }
  if (content.footer) addRow(content.footer, 3);

  const look = server.deposed ? "deposed" : server.up ? "up" : "down";
  const frame = cardFrame(width, y + (size === "mini" ? 0 : 1), size, look);
  // Flags leave room for the crown and the other marks above a piece. A follower has none.
  const beside = size === "mini" ? width - 36 : width - piece - 2 * pad - 6;
  const room = server.up?.role === "Following" ? width - 2 * pad : beside;
  const top = size === "mini" ? -OVERHANG : 2 - OVERHANG;
  return { ...frame, marks: [...frame.marks, ...marks, ...flagRow(flags, width - pad, top, room)] };
}

const epochOf = (server: ServerFrame): number =>
  server.up?.epochs.current ?? server.current_epoch ?? 0;

/** The disk of a stopped server is still shown, but faded. */
const fade = (server: ServerFrame, marks: Mark[]): Mark[] =>
  server.up ? marks : [{ marks, alpha: 0.7 }];

function header(server: ServerFrame, style: CardStyle): Mark[] {
  const { pad, piece, role, epoch } = metricsOf(style);
  const left = 2 * pad + piece;
  const middle = pad + piece / 2 - 1;
  const word = { size: role, weight: 800, fill: server.up ? "text" : "muted" };
  const chip = explained("epoch", left, middle + 1, epochChip(epochOf(server), epoch));
  return [
    at(pad + piece / 2, middle, pieceOf(server, piece).marks),
    label(roleOf(server).toUpperCase(), left, middle - (style.hides?.epoch ? 0 : role * 0.8), word),
    ...fade(server, style.hides?.epoch ? [] : [chip]),
  ];
}

function miniHeader(server: ServerFrame, style: CardStyle): Mark[] {
  const { pad, piece, epoch, tile, zxid } = metricsOf(style);
  const left = piece + 6;
  const width = CARD_SLOTS.mini.width - left - pad;
  const chip = epochChip(epochOf(server), epoch);
  const last = server.log.findLast(({ state }) => state !== "truncated") ?? server.log.at(-1);
  return [
    at(3 + piece / 2, 29, pieceOf(server, piece).marks),
    ...fade(
      server,
      [
        explained("epoch", left + (width - chip.box.width) / 2, 7, chip),
        last
          ? tileOf(server, last, left, 28, { width, height: tile - 1, size: zxid })
          : at(left, 28, emptyLog(width, tile, 5)),
      ].filter((_, row) => !style.hides?.[row ? "log" : "epoch"]),
    ),
  ];
}

function tileOf(
  server: ServerFrame,
  entry: LogEntry,
  x: number,
  y: number,
  options: TileOptions,
): Mark {
  const name = formatZxid(entry.zxid);
  const state =
    server.damaged && formatZxid(server.damaged) === name
      ? "damaged"
      : shownState(server, entry.state);
  return explained(`tile ${name} ${state}`, x, y, logTile(entry.zxid, state, options));
}

function emptyLog(width: number, height: number, corner: number): Mark[] {
  const style = { size: 12, weight: 500, fill: "muted" };
  const text = t(width > 100 ? "stage.log.empty" : "stage.log.emptyShort");
  return [
    { d: box(0, 0, width, height, corner), fill: "holec", stroke: "edge" },
    label(text, width / 2, height / 2, style, "middle"),
  ];
}

function logRow({ server, tail }: CardContent, style: CardStyle): Piece {
  const { tile, zxid } = metricsOf(style);
  const width = logWidth(style);
  const height = tile + 10;
  const count = tail.slots.length;
  const pitch = (width - TILE_GAP) / count;
  const options = { width: pitch - TILE_GAP, height: tile, size: zxid };
  // A lagging log gives up its last column, so that it does not look up to date.
  const gapShown = tail.lagging && count > 1;
  const slots = gapShown ? tail.slots.filter(Boolean).slice(1 - count) : tail.slots;
  const tiles = slots.flatMap((entry, index) =>
    entry ? [tileOf(server, entry, TILE_GAP + index * pitch, 4, options)] : [],
  );
  const text = { size: 12, weight: 600, fill: "muted" };
  // The entries before a snapshot are not missing: the snapshot contains them.
  const covered = slots.findIndex(Boolean);
  if (covered > 0 && slots[covered]?.state === "snapshot") {
    const long = t("stage.log.snapshot");
    const word = textWidth(long, text) <= covered * pitch ? long : t("stage.log.snapshotShort");
    tiles.push(label(word, (covered * pitch + TILE_GAP) / 2, height / 2, text, "middle"));
  }
  if (gapShown) {
    tiles.push(label(t("stage.log.shorter"), width - pitch / 2 - 2, height / 2, text, "middle"));
  }
  // A chevron in the card's padding shows that the log continues to the left.
  const [oldest] = slots;
  if (oldest && (server.earlier > 0 || oldest !== server.log[0])) {
    const d = `M-2 ${height / 2 - 4}l-3.5 4l3.5 4`;
    tiles.push({ d, stroke: "muted", width: 1.6, cap: "round", join: "round" });
  }
  const isEmpty = server.log.length === 0 && server.earlier === 0;
  const marks: Mark[] = isEmpty
    ? emptyLog(width, height, 10)
    : [{ d: box(0, 0, width, height, 10), fill: "holec", stroke: "edge" }, ...fade(server, tiles)];
  return sized(width, height, [explained("log", 0, 0, sized(width, height, marks))]);
}

function valueRow(read: Read & { path: string }, style: CardStyle): Piece {
  const { row: height, value: size } = metricsOf(style);
  const width = logWidth(style);
  const mini = style.size === "mini";
  const middle = height / 2;
  const data = read.refused ? null : read.znode && (read.znode.data ?? "");
  const valueStyle =
    data === null
      ? { size: mini ? 12 : 13, weight: 600, fill: "muted" }
      : { size, weight: 700, fill: "text", mono: true };
  const stale = read.stale ? flag(t("stage.flag.stale"), "stale") : null;
  const staleWidth = stale ? stale.box.width + 4 : 0;
  const text =
    data === null
      ? t(
          read.refused
            ? "stage.read.refused"
            : mini && stale
              ? "stage.read.none"
              : "stage.read.absent",
        )
      : `"${data}"`;
  const pathStyle = {
    size: style.size === "full" ? 13.5 : 12,
    weight: 500,
    fill: "muted",
    mono: true,
  };
  const pathShare = mini || (stale && style.size !== "full") ? 0 : 50;
  const value = ellipsize(text, width - 4 - staleWidth - pathShare, valueStyle);
  const valueWidth = textWidth(value, valueStyle);
  const pathRoom = width - 10 - valueWidth - staleWidth;
  const legible = pathRoom >= Math.min(58, textWidth(read.path, pathStyle));
  const path = legible ? ellipsize(read.path, pathRoom, pathStyle, true) : "";
  const marks: Mark[] = [
    label(path, 2, middle, pathStyle),
    label(value, width - 2, middle, valueStyle, "end"),
  ];
  if (stale) {
    // The red value covers the plain one, so that hiding the spoiler leaves no hint.
    const warning: Mark[] = [
      { d: box(width - valueWidth - 3, 0, valueWidth + 3, height, 0), fill: "surface" },
      label(value, width - 2, middle, { ...valueStyle, fill: "danger" }, "end"),
      at(path ? textWidth(path, pathStyle) + 7 : 0, middle - 10, stale.marks),
    ];
    marks.push({ marks: warning, spoiler: true });
  }
  return sized(width, height, [explained("value", 0, 0, sized(width, height, marks))]);
}

function deposedRow(width: number): Piece {
  const row = sized(width, 20, [
    { d: box(0, -3, width, 21, 8), fill: "danger" },
    label(t("stage.deposed"), width / 2, 7.3, { size: 13, weight: 700, fill: "surface" }, "middle"),
  ]);
  return sized(width, 20, [{ ...explained("deposed", 0, 0, row), spoiler: true }]);
}
