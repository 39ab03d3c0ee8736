// A log entry as a tile. The fill shows the epoch. It is solid, with a check mark, once the server
// knows that the entry is committed, and has a broken border before. The origin is the top left.
import type { LogEntryState, ServerFrame, Zxid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { epochLook } from "./epoch-colors";
import { icon, type IconName } from "./icons";
import { at, sized, type Mark, type Piece } from "./marks";
import { box, disc } from "./outlines";
import { fitZxid, label, textWidth } from "./text";

/** `damaged`: the record can no longer be read from the disk. `stored`: the server is down. */
export type TileState = LogEntryState | "damaged" | "stored";
export type TileOptions = {
  width?: number | undefined;
  height?: number;
  size?: number;
  /** Omits the zxid, for a sample of the style. */
  blank?: boolean;
  /** The value that the entry writes. It follows the zxid if there is room. */
  value?: string | undefined;
  /** Adds the sign of a snapshot to a tile that otherwise looks like any other. */
  inSnapshot?: boolean;
};

/** A server cannot know that a quorum has an entry, and one that is down awaits no commit. */
export function shownState(
  { up }: ServerFrame,
  state: LogEntryState,
): Exclude<LogEntryState, "acked"> | "stored" {
  if (state !== "disk" && state !== "acked") return state;
  return up ? "disk" : "stored";
}

/** A small tree on a tile's corner. The origin is its center. */
const snapshotSign = (x: number, y: number): Mark =>
  at(x, y, [
    { d: disc(6.5), fill: "surface", stroke: "line", width: 1 },
    at(0, -0.3, [icon("tree", 0, 0, "text")], { scale: 0.72 }),
  ]);

const CHECK_WIDTH = 11;
const PADDING = 6;

/** The smallest tile width that fits a zxid and its check mark. */
export const tileWidth = (zxid: Zxid, size = 14): number =>
  Math.ceil(textWidth(formatZxid(zxid), { size, weight: 700 }) + CHECK_WIDTH + PADDING);

export function logTile(zxid: Zxid, state: TileState, options: TileOptions = {}): Piece {
  const { height = 28, size = 14, width = Math.max(50, tileWidth(zxid, size)) } = options;
  const { fill, lip } = epochLook(zxid.epoch);
  const corner = height / 4;
  const face = box(0, 0, width, height, corner);
  const border = { d: box(0.9, 0.9, width - 1.8, height - 1.8, corner - 0.9), width: 1.8 };
  const blank: Mark = { d: face, fill: "surface" };
  const tinted: Mark[] = [blank, { d: face, fill, fillAlpha: 0.3 }];
  const dotted = { ...border, dash: "0.1 3.6", cap: "round" as const };

  const content = (ink: string, sign?: IconName): Mark[] => {
    if (options.blank) return sign ? [icon(sign, width / 2, height / 2, ink)] : [];
    const extra = sign ? CHECK_WIDTH : 0;
    const style = { size, weight: 700, fill: ink };
    const whole = `${formatZxid(zxid)} "${options.value}"`;
    const hasValue = options.value && textWidth(whole, style) <= width - CHECK_WIDTH - PADDING;
    const text = hasValue ? whole : fitZxid(formatZxid(zxid), width - extra - 3, style);
    const fitted = textWidth(text, style);
    const left = (width - fitted - extra) / 2;
    return [
      label(text, left + fitted / 2, height / 2, style, "middle"),
      ...(sign ? [icon(sign, left + fitted + 6.5, height / 2, ink)] : []),
    ];
  };

  // A snapshot stands for every transaction up to its zxid.
  const range = (): Mark[] => {
    const style = { size, weight: 700, fill: "cell-ink" };
    if (options.blank) return [];
    const last = fitZxid(formatZxid(zxid), width - CHECK_WIDTH - 3, style);
    return [label(`≤${last}`, width / 2, height / 2, style, "middle")];
  };

  const marks = (): Mark[] => {
    switch (state) {
      case "memory":
        return [blank, { ...dotted, stroke: "line" }, ...content("text")];
      case "acked":
      case "disk":
        return [...tinted, { ...border, stroke: "text", dash: "5 3" }, ...content("text")];
      case "stored":
        return [...tinted, { ...border, stroke: "line" }, ...content("text")];
      case "committed":
        return [
          { d: face, fill },
          { ...border, stroke: "ok", width: 3 },
          ...content("cell-ink", "check"),
        ];
      case "applied":
      case "snapshot":
        return [
          { d: face, fill: lip, dy: 2 },
          { d: face, fill, stroke: "cell-ink", width: 1 },
          ...(state === "snapshot" ? range() : content("cell-ink", "check")),
        ];
      case "damaged":
      case "torn": {
        const crack = `M${width - 5} 1l-4 ${height * 0.3}l4 ${height * 0.25}l-5 ${height * 0.38}`;
        return [
          blank,
          { ...border, stroke: "danger" },
          { d: crack, stroke: "danger", width: 1.6, join: "round" },
          at(-3, 0, content("danger")),
        ];
      }
      case "truncated": {
        const strike: Mark = { d: `M7 ${height / 2}H${width - 7}`, stroke: "m-sync", width: 1.2 };
        const tile = [blank, { ...border, stroke: "m-sync" }, ...content("muted"), strike];
        return [at(width / 2, height / 2, [at(-width / 2, -height / 2, tile)], { turn: 5 })];
      }
    }
  };
  const hasSign = options.inSnapshot || state === "snapshot";
  const sign = options.blank ? snapshotSign(width / 2, height / 2) : snapshotSign(2, 3);
  return sized(width, height, hasSign ? [...marks(), sign] : marks());
}
