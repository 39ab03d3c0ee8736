// Finds the key moments of a run that has no written ones.
import type { Frame } from "../core/types";

/**
 * Returns the positions `from` and `to`, and the timeline markers between them. Of several markers
 * of one kind in a row, only the last counts.
 */
export function keyMoments(
  frameAt: (position: number) => Pick<Frame, "mark"> | undefined,
  from: number,
  to: number,
): number[] {
  const marks: { position: number; mark: string }[] = [];
  for (let position = from + 1; position < to; position += 1) {
    const mark = frameAt(position)?.mark;
    if (!mark) continue;
    if (marks.at(-1)?.mark === mark) marks.pop();
    marks.push({ position, mark });
  }
  return [from, ...marks.map(({ position }) => position), ...(to > from ? [to] : [])];
}
