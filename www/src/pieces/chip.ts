// Small labels: epochs, zxids and flags. The origin is the top left corner.
import type { Zxid } from "../core/types";
import { formatZxid } from "../i18n/format";
import { epochLook } from "./epoch";
import { icon, type IconName } from "./icons";
import { sized, type Ink, type Piece } from "./marks";
import { box } from "./outlines";
import { label, textWidth } from "./text";

/** "epoch 2". The term is the same in all languages. */
export function epochChip(epoch: number, size = 14): Piece {
  const text = `epoch ${epoch}`;
  const style = { size, weight: 700, fill: "cell-ink" };
  const height = Math.round(size * 1.55);
  const width = Math.ceil(textWidth(text, style) + (size > 12 ? 1.25 * size : 10));
  return sized(width, height, [
    { d: box(0, 0, width, height, height), fill: epochLook(epoch).fill, stroke: "edge" },
    label(text, width / 2, height / 2 - 0.5, style, "middle"),
  ]);
}

/** A text on the color of an epoch or a Paxos round. */
export function numberChip(text: string, epoch: number, size = 13): Piece {
  const style = { size, weight: 700, fill: "cell-ink" };
  const height = Math.round(size * 1.54);
  const width = Math.ceil(textWidth(text, style) + 12);
  return sized(width, height, [
    { d: box(0, 0, width, height, 6), fill: epochLook(epoch).fill, stroke: "edge" },
    label(text, width / 2, height / 2, style, "middle"),
  ]);
}

export const zxidChip = (zxid: Zxid, size = 13): Piece =>
  numberChip(formatZxid(zxid), zxid.epoch, size);

/** Red for a stale belief, black for a fault, gray for waiting, green for a lock. */
export type FlagTone = "stale" | "fault" | "neutral" | "ok";

const TONES: Record<FlagTone, [fill: Ink, text: Ink]> = {
  stale: ["danger", "surface"],
  fault: ["ink-btn", "ink-btn-text"],
  neutral: ["groove", "text"],
  ok: ["ok", "surface"],
};

export const FLAG_HEIGHT = 20;

/** A status label. With an empty text, only the icon is drawn. */
export function flag(text: string, tone: FlagTone, iconName?: IconName): Piece {
  const [fill, ink] = TONES[tone];
  const style = { size: 12, weight: 700, fill: ink };
  const start = iconName ? 21 : 8;
  const width = text ? Math.ceil(start + textWidth(text, style) + 8) : FLAG_HEIGHT;
  const middle = FLAG_HEIGHT / 2;
  return sized(width, FLAG_HEIGHT, [
    { d: box(0, 0, width, FLAG_HEIGHT, middle), fill },
    ...(iconName ? [icon(iconName, text ? 12 : middle, middle, ink)] : []),
    ...(text ? [label(text, start, middle - 0.3, style)] : []),
  ]);
}
