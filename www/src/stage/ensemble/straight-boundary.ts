// Finds one straight line between the two sides of a partition.
import type { Box, Point } from "../pieces/marks";
import { centerOf, distanceToBox, type Segment } from "./geometry";

/** The number of directions that are tried. They include the horizontal and the vertical. */
const DIRECTIONS = 120;
/** The narrowest corridor that a boundary fits into. */
const CORRIDOR_MIN = 20;
/** The distance that a boundary keeps from the controls on the stage. */
const CLEARANCE = 14;
const STEP = 6;

/** The points whose projection on the unit vector `normal` is within `width / 2` of `offset`. */
type Corridor = { normal: Point; offset: number; width: number };

const project = (point: Point, normal: Point): number => point.x * normal.x + point.y * normal.y;

/**
 * Returns the middle of the widest corridor between two sets of boxes, or null if there is none.
 * It is the longest part that lies within `bounds` and clear of the `reserved` boxes.
 */
export function straightBoundary(
  these: readonly Box[],
  those: readonly Box[],
  bounds: Box,
  reserved: readonly Box[],
): Segment | null {
  const { normal, offset, width } = widestCorridor(
    these.flatMap(cornersOf),
    those.flatMap(cornersOf),
  );
  if (width < CORRIDOR_MIN) return null;

  const center = centerOf(bounds);
  const across = offset - project(center, normal);
  const reach = Math.hypot(bounds.width, bounds.height) / 2;
  let longest: Point[] = [];
  let current: Point[] = [];
  for (let along = -reach; along <= reach; along += STEP) {
    const point = {
      x: center.x + across * normal.x - along * normal.y,
      y: center.y + across * normal.y + along * normal.x,
    };
    const isFree = reserved.every((box) => distanceToBox(point, box) > CLEARANCE);
    if (isFree && distanceToBox(point, bounds) === 0) current.push(point);
    else current = [];
    if (current.length > longest.length) longest = current;
  }

  const first = longest[0];
  const last = longest.at(-1);
  return first && last ? [first, last] : null;
}

function widestCorridor(these: readonly Point[], those: readonly Point[]): Corridor {
  const corridors = Array.from({ length: DIRECTIONS }, (_, index): Corridor => {
    const angle = (2 * Math.PI * index) / DIRECTIONS;
    const normal = { x: Math.cos(angle), y: Math.sin(angle) };
    const from = Math.max(...these.map((point) => project(point, normal)));
    const to = Math.min(...those.map((point) => project(point, normal)));
    return { normal, offset: (from + to) / 2, width: to - from };
  });
  return corridors.reduce((widest, one) => (one.width > widest.width ? one : widest));
}

function cornersOf({ x, y, width, height }: Box): Point[] {
  return [
    { x, y },
    { x: x + width, y },
    { x, y: y + height },
    { x: x + width, y: y + height },
  ];
}
