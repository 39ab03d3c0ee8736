// Divides the band between the logs and the evidence for the step.
import type { Size } from "../../stage/pieces/marks";
import { UPRIGHT_HEIGHT, uprightFits } from "./upright-logs";
import { HEADING_HEIGHT } from "./rows";

export type Panes = {
  /** The evidence is under the logs, beside them, or takes turns with them. */
  shape: "column" | "row" | "either";
  logs: (Size & { isUpright: boolean }) | null;
  evidence: Size;
};

export const PADDING = { x: 14, y: 6 };
export const CHOICES_WIDTH = 40;
const LEAST_PANE: Size = { width: 290, height: 140 };
const CARD_WIDTH = 420;
/** The share of a row's width that the logs get. */
const LOGS_SHARE = 0.45;
const ROW_HEIGHT = 28;
const RULE_HEIGHT = 200;

/** `servers` is the number of logs to show. */
export function arrangePanes(space: Size, servers: number, showsRule: boolean): Panes {
  const width = Math.floor(space.width) - 2 * PADDING.x;
  const height = Math.floor(space.height) - 2 * PADDING.y;
  const isColumn = height >= 2 * LEAST_PANE.height;
  const card = (room: number): Size => ({
    width: Math.min(room, CARD_WIDTH),
    height: Math.min(height, LEAST_PANE.height),
  });
  if (servers === 0 || width <= 0) {
    return { shape: isColumn ? "column" : "row", logs: null, evidence: card(width) };
  }

  if (isColumn) {
    const room = height - LEAST_PANE.height - 2 * PADDING.y;
    const spare = room - (showsRule ? RULE_HEIGHT : 0);
    const rows = HEADING_HEIGHT + servers * ROW_HEIGHT;
    const fitsUpright = uprightFits(servers, width) && room >= UPRIGHT_HEIGHT.least;
    const isUpright = fitsUpright && (spare >= UPRIGHT_HEIGHT.least || rows > UPRIGHT_HEIGHT.least);
    const upright = UPRIGHT_HEIGHT[spare < UPRIGHT_HEIGHT.full ? "least" : "full"];
    const wanted = isUpright ? upright : rows;
    const logs = { width, height: Math.min(room, wanted), isUpright };
    return { shape: "column", logs, evidence: card(width) };
  }

  const shared = width - 2 * PADDING.x;
  if (shared < 2 * LEAST_PANE.width) {
    const narrowed = width - CHOICES_WIDTH;
    const logs = { width: narrowed, height, isUpright: false };
    return { shape: "either", logs, evidence: card(narrowed) };
  }
  const logsWidth = Math.max(LEAST_PANE.width, Math.round(shared * LOGS_SHARE));
  const logs = { width: logsWidth, height, isUpright: false };
  return { shape: "row", logs, evidence: card(shared - logsWidth) };
}
