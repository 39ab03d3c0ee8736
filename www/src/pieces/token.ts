// The smallest form of a message, centered on the origin: the shape and color of its category, and
// the initials of its name.
import type { MessageFrame } from "../core/types";
import { icon } from "./icons";
import { at, type Ink, type Mark, type PathMark, type Piece } from "./marks";
import { box, disc, notched, square } from "./outlines";
import { label, textWidth } from "./text";

export type Family = MessageFrame["family"] | "paxos1" | "paxos2";
export type TokenState = "flight" | "held" | "dropped";
export type TokenOptions = {
  family: Family;
  letters: string;
  /** The radius. */
  s?: number;
  /** Replies to clients are hollow. */
  reply?: boolean;
  state?: TokenState;
};

const INKS: Record<Family, string> = {
  election: "election",
  sync: "sync",
  broadcast: "broadcast",
  client: "client",
  heartbeat: "heartbeat",
  link: "heartbeat",
  paxos1: "election",
  paxos2: "broadcast",
};

/** The suffix of a family's color tokens: `m-…` (fill), `i-…` (text) and `lip-m-…`. */
export const familyInk = (family: Family): string => INKS[family];

/** The width of a client's token, which grows with its text. */
const pillWidth = (letters: string, s: number): number =>
  Math.max(2.1 * s, textWidth(letters, { size: (s * 12) / 14, weight: 700 }) + 0.6 * s);

function outlineOf({ family, letters, s = 14 }: TokenOptions): Pick<PathMark, "d" | "turn"> {
  if (!letters) return { d: box(-3, -0.86 * s, 6, 1.72 * s, 3) };
  if (family === "sync") return { d: square(1.9 * s, 0.36 * s) };
  if (family === "broadcast") return { d: square(1.7 * s, 0.36 * s), turn: 45 };
  if (family === "client") {
    const width = pillWidth(letters, s);
    return { d: box(-width / 2, -0.8 * s, width, 1.6 * s, s) };
  }
  return { d: family === "paxos1" || family === "paxos2" ? notched(s) : disc(s) };
}

export function token(options: TokenOptions): Piece {
  const { family, letters, s = 14, state = "flight" } = options;
  const ink = state === "dropped" ? "lost" : INKS[family];
  const hollow = options.reply && family === "client" && state !== "dropped";
  const outline = outlineOf(options);
  const fill: Ink = hollow ? "text" : `i-${ink}`;
  const marks: Mark[] = [
    { ...outline, fill: `lip-m-${ink}`, dy: 0.18 * s },
    hollow
      ? { ...outline, fill: "surface", stroke: `m-${ink}`, width: 2 }
      : { ...outline, fill: `m-${ink}` },
    label(letters, 0, 0, { size: (s * 12) / 14, weight: letters[2] ? 700 : 800, fill }, "middle"),
  ];
  if (state !== "flight") {
    const badge = [
      { d: disc(8), fill: "ink-btn" },
      icon(state === "held" ? "pause" : "cross", 0, 0, "ink-btn-text"),
    ];
    marks.push(at(0.75 * s, -0.75 * s, badge, { scale: s / 17 }));
  }
  const reach = s + 2;
  const width = Math.max(2 * reach, family === "client" ? pillWidth(letters, s) : 0);
  return { marks, box: { x: -width / 2, y: -reach, width, height: 2 * reach } };
}
