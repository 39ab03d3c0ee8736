// Finds free places for labels.
import { oncePer } from "../../ui/once-per";
import type { Box, Mark, Piece, Point, Size } from "../pieces/marks";
import { disc } from "../pieces/outlines";
import {
  centered,
  centerOf,
  distance,
  distanceToBox,
  fitsIn,
  freeSpots,
  grown,
  isClear,
  lengthInside,
  linePath,
  overlaps,
  union,
} from "./geometry";

export type Placed = { piece: Piece; box: Box };

/** Polylines that a label must not cover, and the distance to keep from their middles. */
export type Lines = { lines: readonly (readonly Point[])[]; gap: number };

export const NO_LINES: Lines = { lines: [], gap: 0 };

const boundsOf = oncePer((line: readonly Point[]) =>
  union(line.map((point) => ({ ...point, width: 0, height: 0 }))),
);

export function coversLine(box: Box, { lines, gap }: Lines): boolean {
  const area = grown(box, gap);
  for (const line of lines) {
    if (!overlaps(area, boundsOf(line))) continue;
    for (let index = 1; index < line.length; index += 1) {
      if (lengthInside(line[index - 1] as Point, line[index] as Point, area) > 0) return true;
    }
  }
  return false;
}

/** Places the largest form of a label that fits at one of the points, tried in order. */
export function placeLabel(
  stage: Size,
  forms: readonly Piece[],
  points: readonly Point[],
  obstacles: readonly Box[],
  lines = NO_LINES,
): Placed | null {
  for (const piece of forms) {
    for (const point of points) {
      const box = centered(point, piece.box);
      if (fitsIn(box, stage, 2) && isClear(box, obstacles, 2) && !coversLine(box, lines))
        return { piece, box };
    }
  }
  return null;
}

/** Returns the free box whose center is nearest to `target`, and less than `reach` away. */
export function nearestFreeBox(
  stage: Size,
  size: Size,
  { target, reach }: { target: Point; reach: number },
  obstacles: readonly Box[],
  accepts: (box: Box) => boolean,
): Box | null {
  const radius = Math.min(reach, stage.width + stage.height);
  const corners = centered(
    { x: target.x - size.width / 2, y: target.y - size.height / 2 },
    { width: 2 * radius, height: 2 * radius },
  );

  let best: Box | null = null;
  let least = reach;
  for (const box of freeSpots(size, stage, obstacles, 2, corners)) {
    const away = distance(centerOf(box), target);
    if (away < least && accepts(box)) {
      best = box;
      least = away;
    }
  }
  return best;
}

/** Whether a pointer from a label to `target` avoids the obstacles, except any that it ends in. */
export const hasClearPointer = (label: Box, target: Point, obstacles: readonly Box[]): boolean =>
  obstacles.every(
    (obstacle) =>
      lengthInside(centerOf(label), target, obstacle) === 0 ||
      distanceToBox(target, obstacle) === 0,
  );

/** Joins a piece at `origin` to the point that it belongs to, unless it is next to that point. */
export function withPointer(piece: Piece, origin: Point, target: Point): Piece {
  const end = { x: target.x - origin.x, y: target.y - origin.y };
  if (distanceToBox(end, piece.box) < 8) return piece;
  return { ...piece, marks: [...pointerMarks(centerOf(piece.box), end), ...piece.marks] };
}

export const pointerMarks = (from: Point, to: Point): Mark[] => [
  { d: linePath([from, to]), stroke: "muted", width: 1.5 },
  { d: disc(3), dx: to.x, dy: to.y, fill: "muted" },
];
