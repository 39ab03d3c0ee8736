// The colors of a message's category, and the shapes that all tokens share. They are centered on
// the origin.
import type { MessageFrame } from "../../engine/types";
import { at, type Ink, type PathMark, type Piece, sized } from "./marks";
import { box, disc } from "./outlines";
import { label, textWidth } from "./text";

export type Family = MessageFrame["family"] | "paxos1" | "paxos2" | "paxosNack";

const INKS: Record<Family, string> = {
  election: "election",
  sync: "sync",
  broadcast: "broadcast",
  client: "client",
  heartbeat: "heartbeat",
  link: "heartbeat",
  paxos1: "sync",
  paxos2: "broadcast",
  paxosNack: "heartbeat",
};

/** The suffix of a family's color tokens: `m-…` (fill), `i-…` (text) and `lip-m-…`. */
export const familyInk = (family: Family): string => INKS[family];

const DOT_RADIUS = 4;

/** A message that does not matter now. */
export const DOT: Piece = {
  marks: [{ d: disc(DOT_RADIUS), fill: "line", fillAlpha: 0.7 }],
  box: { x: -DOT_RADIUS, y: -DOT_RADIUS, width: 2 * DOT_RADIUS, height: 2 * DOT_RADIUS },
};

/** A line of a token's text. The origin is the top left corner. */
export function word(text: string, size: number, fill: Ink): Piece {
  const style = { size, weight: 700, fill };
  const height = size + 2;
  return sized(textWidth(text, style), height, [label(text, 0, height / 2, style)]);
}

/** Moves the origin from the top left corner to the center. */
export function centeredPiece({ marks, box: { width, height } }: Piece): Piece {
  const [x, y] = [-width / 2, -height / 2];
  return { marks: [at(x, y, marks)], box: { x, y, width, height } };
}

const PADDING = { x: 6, y: 4.5 };

/** Puts a token's content on its background. A refusal has sharp corners. */
export function capsule(content: Piece, paint: Omit<PathMark, "d">, isRefusal = false): Piece {
  const height = Math.ceil(content.box.height + 2 * PADDING.y);
  const width = Math.max(height, Math.ceil(content.box.width + 2 * PADDING.x));
  const d = box(0.5, 0.5, width - 1, height - 1, isRefusal ? 2 : 12);
  const text = at((width - content.box.width) / 2, PADDING.y, content.marks);
  return centeredPiece(sized(width, height, [{ d, ...paint }, text]));
}
