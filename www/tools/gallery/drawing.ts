// The shapes and placements that all pictures of the gallery share.
import { hasStarted } from "../../src/engine/model/hosts";
import type { ServerFrame } from "../../src/engine/types";
import { COVER } from "../../src/course/stories/cards";
import { between, distance, linePath } from "../../src/stage/ensemble/geometry";
import { at, type Mark, type Piece, type Point, sized } from "../../src/stage/pieces/marks";
import { roleOf, serverPiece } from "../../src/stage/pieces/server";
import { ellipsize, label, type TextStyle, textWidth } from "../../src/stage/pieces/text";
import type { CoverState } from "./cover-states";

export const CENTER: Point = { x: COVER.width / 2, y: COVER.height / 2 };
export const MARGIN = 10;

export const STRONG: TextStyle = { size: 13, weight: 700, fill: "text" };
export const MUTED: TextStyle = { size: 12, weight: 600, fill: "muted" };
export const CODE: TextStyle = { ...STRONG, mono: true };

const LINE_GAP = 3;

/** Returns the coordinate of one of `count` items that are `pitch` apart around `middle`. */
export const spread = (middle: number, pitch: number, index: number, count: number): number =>
  middle + (index - (count - 1) / 2) * pitch;

export function textPiece(text: string, style: TextStyle, room = COVER.width): Piece {
  const fitted = ellipsize(text, room, style);
  const height = style.size + 4;
  return sized(textWidth(fitted, style), height, [label(fitted, 0, height / 2, style)]);
}

export const centeredAt = ({ x, y }: Point, { marks, box }: Piece): Mark =>
  at(x - box.x - box.width / 2, y - box.y - box.height / 2, marks);

/** Puts pieces below each other. `align` is 0 for their left edges, and 1 for their right edges. */
export function stacked(pieces: readonly Piece[], align: number): Piece {
  const width = Math.max(0, ...pieces.map(({ box }) => box.width));
  const marks: Mark[] = [];
  let y = 0;
  for (const { box, marks: content } of pieces) {
    marks.push(at((width - box.width) * align - box.x, y - box.y, content));
    y += box.height + LINE_GAP;
  }
  return sized(width, Math.max(0, y - LINE_GAP), marks);
}

export type Side = "left" | "right" | "below";

/** Puts notes next to a piece that extends `reach` from its center. They shrink to fit the picture. */
export function notesAt({ x, y }: Point, reach: number, side: Side, notes: readonly Piece[]): Mark {
  const align = { right: 0, below: 0.5, left: 1 }[side];
  const { marks, box } = stacked(notes, align);
  if (side === "below") {
    const left = Math.min(x - box.width / 2, COVER.width - MARGIN / 2 - box.width);
    return at(Math.max(MARGIN / 2, left), y + reach, marks);
  }

  const edge = side === "left" ? x - reach : x + reach;
  const room = (side === "left" ? edge : COVER.width - edge) - MARGIN / 2;
  const scale = Math.min(1, room / box.width);
  return at(edge - align * box.width * scale, y - (box.height * scale) / 2, marks, { scale });
}

/** A connection, which is dotted while it is blocked. */
export function link(from: Point, to: Point, isBlocked = false): Mark {
  const line = { d: linePath([from, to]), stroke: "peg", width: 6, cap: "round" } as const;
  return isBlocked ? { ...line, width: 5, dash: "1 9" } : line;
}

/** Returns the ends of a line without its first and last `gap` units. */
export function trimmed(from: Point, to: Point, gap: number): [Point, Point] {
  const share = gap / distance(from, to);
  return [between(from, to, share), between(to, from, share)];
}

export const angleOf = (from: Point, to: Point): number =>
  (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;

export function serverAt(
  { x, y }: Point,
  server: ServerFrame,
  size: number,
  { picture }: CoverState,
): Mark {
  const { sid, observer, paused } = server;
  const look = hasStarted(server, picture) ? roleOf(server) : "Off";
  return at(x, y, serverPiece({ id: sid, look, size, observer, paused }).marks);
}
