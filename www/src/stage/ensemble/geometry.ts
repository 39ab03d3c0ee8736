// Points, boxes and polylines.
import { oncePer } from "../../ui/once-per";
import { fix, type Box, type Point, type Size } from "../pieces/marks";
import { box as rounded } from "../pieces/outlines";

export const distance = (a: Point, b: Point): number =>
  Math.sqrt((a.x - b.x) ** 2 + (a.y - b.y) ** 2);

export const between = (a: Point, b: Point, share: number): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
});

export const centerOf = (box: Box): Point => ({
  x: box.x + box.width / 2,
  y: box.y + box.height / 2,
});

export const centered = ({ x, y }: Point, { width, height }: Size): Box => ({
  x: x - width / 2,
  y: y - height / 2,
  width,
  height,
});

export const moved = ({ x, y, width, height }: Box, by: Point): Box => ({
  x: x + by.x,
  y: y + by.y,
  width,
  height,
});

export const grown = (box: Box, by: number): Box => ({
  x: box.x - by,
  y: box.y - by,
  width: box.width + 2 * by,
  height: box.height + 2 * by,
});

export function union(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

/** The part of a box that lies within an area, less a margin. */
export function cropped(box: Box, area: Size, margin: number): Box {
  const x = Math.max(margin, box.x);
  const y = Math.max(margin, box.y);
  const right = Math.min(area.width - margin, box.x + box.width);
  const bottom = Math.min(area.height - margin, box.y + box.height);
  return { x, y, width: right - x, height: bottom - y };
}

/** Whether two boxes are less than `gap` apart. */
export const overlaps = (a: Box, b: Box, gap = 0): boolean =>
  a.x < b.x + b.width + gap &&
  b.x < a.x + a.width + gap &&
  a.y < b.y + b.height + gap &&
  b.y < a.y + a.height + gap;

export const fitsIn = (box: Box, { width, height }: Size, margin = 0): boolean =>
  box.x >= margin &&
  box.y >= margin &&
  box.x + box.width <= width - margin &&
  box.y + box.height <= height - margin;

export function isClear(box: Box, obstacles: readonly Box[], gap: number): boolean {
  for (const obstacle of obstacles) if (overlaps(box, obstacle, gap)) return false;
  return true;
}

/** Zero inside the box. */
export function distanceToBox({ x, y }: Point, box: Box): number {
  const dx = Math.max(box.x - x, 0, x - box.x - box.width);
  const dy = Math.max(box.y - y, 0, y - box.y - box.height);
  return Math.sqrt(dx * dx + dy * dy);
}

function distanceToSegment(point: Point, a: Point, b: Point): number {
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const projected = ((point.x - a.x) * dx + (point.y - a.y) * dy) / (dx * dx + dy * dy || 1);
  return distance(point, between(a, b, Math.max(0, Math.min(1, projected))));
}

/** The length of the part of a segment that is inside a box. */
export function lengthInside(a: Point, b: Point, box: Box): number {
  const dx = b.x - a.x || 1e-9;
  const dy = b.y - a.y || 1e-9;
  const x0 = (box.x - a.x) / dx;
  const x1 = (box.x + box.width - a.x) / dx;
  const y0 = (box.y - a.y) / dy;
  const y1 = (box.y + box.height - a.y) / dy;
  const from = Math.max(0, Math.min(x0, x1), Math.min(y0, y1));
  const to = Math.min(1, Math.max(x0, x1), Math.max(y0, y1));
  return to > from ? (to - from) * Math.sqrt(dx * dx + dy * dy) : 0;
}

export function crosses(a: Point, b: Point, c: Point, d: Point): boolean {
  const side = (p: Point, q: Point, r: Point): number =>
    (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
  return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

export type Segment = readonly [Point, Point];

export const segmentsOf = (points: readonly Point[]): Segment[] =>
  points.slice(1).map((point, index) => [points[index] ?? point, point]);

export const distanceToLine = (point: Point, points: readonly Point[]): number =>
  Math.min(...segmentsOf(points).map(([a, b]) => distanceToSegment(point, a, b)));

export const outline = ({ x, y, width, height }: Box, corner: number): string =>
  rounded(x, y, width, height, corner);

export const linePath = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${fix(x)} ${fix(y)}`).join("L")}`;

/** Polylines that a label must not cover, and the distance to keep from their middles. */
export type Lines = { lines: readonly (readonly Point[])[]; gap: number };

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
