// The smallest form of a message, centered on the origin: the shape and color of its category.
import type { MessageFrame } from "../../engine/types";
import { icon } from "./icons";
import type { Mark, PathMark, Piece } from "./marks";
import { disc, notched, square } from "./outlines";

export type Family = MessageFrame["family"] | "paxos1" | "paxos2" | "paxosNack";
export type TokenState = "flight" | "held" | "dropped";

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

const RADIUS = 8;

function outlineOf(family: Family): Pick<PathMark, "d" | "turn"> {
  if (family === "sync") return { d: square(1.9 * RADIUS, 3) };
  if (family === "broadcast") return { d: square(1.7 * RADIUS, 3), turn: 45 };
  return { d: family.startsWith("paxos") ? notched(RADIUS) : disc(RADIUS) };
}

/** Replies to clients are hollow. */
export function token(family: Family, isHollow: boolean, state: TokenState): Piece {
  const ink = state === "dropped" ? "lost" : INKS[family];
  const fill = isHollow ? "surface" : `m-${ink}`;
  const marks: Mark[] = [{ ...outlineOf(family), fill, stroke: `m-${ink}`, width: 2 }];
  if (state !== "flight")
    marks.push(icon(state === "held" ? "pause" : "cross", 0, 0, isHollow ? "text" : `i-${ink}`));
  const reach = RADIUS + 3;
  return { marks, box: { x: -reach, y: -reach, width: 2 * reach, height: 2 * reach } };
}
