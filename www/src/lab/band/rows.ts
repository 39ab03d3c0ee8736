// The frame of the band's logs: one row per server, under a heading.
import type { ServerFrame } from "../../engine/types";
import { memoized } from "../../ui/cache";
import { at, type Mark, type Size } from "../../stage/pieces/marks";
import { roleOf, type ServerLook, serverPiece } from "../../stage/pieces/server";
import { label, type TextStyle } from "../../stage/pieces/text";

export const HEADING: TextStyle = { size: 13, weight: 750, fill: "text" };
export const NOTE: TextStyle = { size: 12, weight: 600, fill: "muted" };
export const HEADING_HEIGHT = 22;
/** Where the content of a row begins. */
export const ROWS_LEFT = 48;

const PITCH_MAX = 32;

export const rowPitch = (rows: number, { height }: Size): number =>
  Math.min(PITCH_MAX, Math.floor((height - HEADING_HEIGHT) / Math.max(1, rows)));

/** The piece is too small for its id, which stands beside it. */
const head = memoized((name: string, look: ServerLook, observer: boolean, size: number): Mark => {
  const piece = serverPiece({ id: "", look, observer, size });
  const style = { ...HEADING, fill: look === "Down" ? "muted" : "text" };
  return at(0, 0, [at(9, -1, piece.marks), label(name, 22, 0, style)]);
});

/** The role and the name of a row's server. The origin is at the left, in the middle of the row. */
export function rowHead(server: ServerFrame, pitch: number): Mark {
  const { sid, observer } = server;
  return head(`S${sid}`, roleOf(server), observer, Math.min(16, pitch - 4));
}
