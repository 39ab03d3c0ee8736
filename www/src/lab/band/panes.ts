// Divides the band between the logs and the evidence. What does not fit is offered by a button.
import type { Box, Size } from "../../stage/pieces/marks";
import type { Card } from "./evidence";

export type Pane = "logs" | "causes" | "calls" | Card["kind"];
/** `isDivided`: a line separates the pane from the one at its left. */
export type Place = { pane: Pane; box: Box; isDivided: boolean };
export type Arrangement = { places: Place[]; choices: Pane[] };

const PADDING = { x: 14, y: 6 };
const GAP = 24;
const CHOICES_WIDTH = 40;
const LEAST_PANE: Size = { width: 290, height: 140 };
/** The share of the width that the logs get beside the evidence. */
const LOGS_SHARE = 0.36;
/** The same if a text names log entries, and there is only one piece of evidence. */
const NAMED_LOGS_SHARE = 0.52;

/** How many panes fit side by side, or in a tall band one above the other. */
function capacityOf({ width, height }: Size): { count: number; isColumn: boolean } {
  const across = Math.floor((width - 2 * PADDING.x + GAP) / (LEAST_PANE.width + GAP));
  const down = Math.floor((height - 2 * PADDING.y) / LEAST_PANE.height);
  return down > across
    ? { count: down, isColumn: true }
    : { count: Math.max(1, across), isColumn: false };
}

function boxesFor(panes: readonly Pane[], area: Box, isColumn: boolean, share: number): Box[] {
  if (isColumn) {
    const height = Math.floor(area.height / panes.length);
    return panes.map((_, index) => ({ ...area, y: area.y + index * height, height }));
  }
  const isSplit = panes[0] === "logs" && panes.length > 1;
  const logs = isSplit ? Math.max(LEAST_PANE.width, Math.round(area.width * share)) : 0;
  const left = isSplit ? logs + GAP : 0;
  const others = panes.length - Number(isSplit);
  const width = Math.floor((area.width - left + GAP) / others) - GAP;
  const boxes = Array.from({ length: others }, (_, index) => {
    return { ...area, x: area.x + left + index * (width + GAP), width };
  });
  return isSplit ? [{ ...area, width: logs }, ...boxes] : boxes;
}

/** `chosen` is the pane that the user last asked for. With no evidence, the logs take all the space. */
export function arrangePanes(
  evidence: readonly Pane[],
  hasLogs: boolean,
  chosen: Pane | null,
  space: Size,
  namesEntries = false,
): Arrangement {
  const { count, isColumn } = capacityOf(space);
  const logs: Pane[] = hasLogs || evidence.length === 0 ? ["logs"] : [];
  const all = [...logs, ...evidence];
  const fixed = count > 1 ? logs : [];
  const choices = all.length > count ? all.filter((pane) => !fixed.includes(pane)) : [];
  const preferred = namesEntries && evidence[0] === "rule" ? "logs" : null;
  const wanted = ([chosen, "causes", preferred, evidence[0]] as const).find(
    (pane) => pane && choices.includes(pane),
  );
  const shown = wanted ? [...fixed, wanted] : all;
  const area = {
    ...PADDING,
    width: Math.floor(space.width) - 2 * PADDING.x,
    height: Math.floor(space.height) - 2 * PADDING.y,
  };
  const isWide = namesEntries && shown.length === 2 && count > 2;
  const boxes = boxesFor(shown, area, isColumn, isWide ? NAMED_LOGS_SHARE : LOGS_SHARE);
  const places = shown.map((pane, index) => {
    const box = boxes[index] as Box;
    const width = box.width - (pane === wanted ? CHOICES_WIDTH : 0);
    return { pane, box: { ...box, width }, isDivided: index > 0 && !isColumn };
  });
  return { places, choices };
}
