// Arranges the dock: a column with all panels, or a strip with the most important ones.
import { notableDeadlines } from "../../../engine/model/picture/timer-deadlines";
import type { Picture, Selection } from "../../../engine/model/picture/picture";
import type { Piece, Point, Size } from "../../pieces/marks";
import type { StagePart } from "../detail-levels";
import { comparisonOf, describeComparison, describeCount, tallyOf } from "./content";
import { comparisonPanel, deadlinePanel, tallyPanel } from "./panels";

/** `text` states the panel's content for screen readers. */
export type Panel = { key: string; origin: Point; piece: Piece; text: string };

/** `size` is in sixteenths of a rem. */
export type DockOptions = Size & { selection: Selection; hidden: readonly StagePart[] };

/** A lower dock is a strip. */
const COLUMN_HEIGHT = 250;
const GAP = 16;
const STRIP_PANEL = 270;

/** The panels that change only with a step, and the space that they leave for the deadlines. */
export function stepPanels(
  picture: Picture,
  options: DockOptions,
): { panels: Panel[]; rest: Point & Size } {
  const { width, height, hidden, selection } = options;
  const tally = tallyOf(picture, selection);
  const hasVotes = !hidden.includes("votes") && !hidden.includes("names");
  const comparison = hasVotes ? comparisonOf(picture, tally) : null;
  const drawers: [key: string, text: string, draw: (space: Size) => Piece][] = [];
  if (comparison) {
    const text = describeComparison(comparison);
    drawers.push(["comparison", text, (space) => comparisonPanel(comparison, space)]);
  }
  if (tally && !hidden.includes("tally")) {
    const text = `${tally.title}: ${describeCount(tally)}`;
    drawers.unshift(["tally", text, (space) => tallyPanel(tally, space)]);
  }
  const isColumn = height >= COLUMN_HEIGHT;
  const across = Math.min(STRIP_PANEL, (width + GAP) / Math.max(1, drawers.length) - GAP);
  const rest = { x: 0, y: 0, width, height };
  const panels = drawers.map(([key, text, draw]) => {
    const piece = draw(isColumn ? { width, height } : { width: across, height });
    const origin = { x: rest.x, y: rest.y };
    if (isColumn)
      [rest.y, rest.height] = [
        rest.y + piece.box.height + GAP,
        rest.height - piece.box.height - GAP,
      ];
    else [rest.x, rest.width] = [rest.x + across + GAP, rest.width - across - GAP];
    return { key, origin, piece, text };
  });
  return { panels, rest };
}

/** The deadlines at this instant, if there is room for them. */
export function timerPanel(picture: Picture, { x, y, width, height }: Point & Size): Panel | null {
  const { at_us } = picture;
  const deadlines = notableDeadlines(picture);
  const piece =
    width >= 230 &&
    deadlinePanel(deadlines, at_us, picture, { width: Math.min(width, 380), height });
  return piece ? { key: "deadlines", origin: { x, y }, piece, text: "" } : null;
}
