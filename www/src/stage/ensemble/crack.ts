// The crack in the gap between two islands. It is open where a link that works crosses it, such as
// that of a client which the partition does not cut off.
import type { Box, Mark, Point } from "../pieces/marks";
import { crackMarks } from "../pieces/partition";
import { between, centerOf, crosses, distance, distanceToLine, segmentsOf } from "./geometry";
import type { Link } from "./links";

/** The distance of the crack from the ends of its gap. */
const INSET = 6;
/** The distance of the crack from the middle of a link that passes. */
const OPENING = 20;
/** A part of the crack that is shorter than this is left out. */
const LENGTH_MIN = 16;
const SAMPLE_DISTANCE = 2;

export function crackIn(gap: Box, links: readonly Link[]): Mark[] {
  const { x, y } = centerOf(gap);
  const isUpright = gap.width < gap.height;
  const from = isUpright ? { x, y: gap.y + INSET } : { x: gap.x + INSET, y };
  const to = isUpright ? { x, y: gap.y + gap.height - INSET } : { x: gap.x + gap.width - INSET, y };

  const passing = links.filter(
    ({ blocked, track }) =>
      blocked.includes(false) && segmentsOf(track.points).some(([a, b]) => crosses(a, b, from, to)),
  );
  const isOpen = (point: Point): boolean =>
    passing.some(({ track }) => distanceToLine(point, track.points) < OPENING);

  const parts: Point[][] = [[]];
  const samples = Math.ceil(distance(from, to) / SAMPLE_DISTANCE);
  for (let index = 0; index <= samples; index += 1) {
    const point = between(from, to, index / samples);
    if (isOpen(point)) parts.push([]);
    else parts.at(-1)?.push(point);
  }

  return parts.flatMap((points) => {
    const [first, last] = [points[0], points.at(-1)];
    if (!first || !last || distance(first, last) < LENGTH_MIN) return [];
    return crackMarks(first, last, isUpright ? 7 : 3);
  });
}
