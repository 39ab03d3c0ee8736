// The two signs of a partition: the crack between its islands, and a wall where there are none.
import { fix, type Mark, type Point } from "./marks";

const pathOf = (points: readonly Point[]): string =>
  `M${points.map(({ x, y }) => `${fix(x)} ${fix(y)}`).join("L")}`;

/** A zigzag that leads `swing` to each side of the straight line. */
export function crackMarks(from: Point, to: Point, swing: number): Mark[] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy);
  const count = Math.max(3, Math.round(length / (5 * swing)));
  const points = Array.from({ length: count + 1 }, (_, index) => {
    const [share, side] = [index / count, (index % 2 ? swing : -swing) / length];
    return { x: from.x + dx * share - dy * side, y: from.y + dy * share + dx * side };
  });
  const width = Math.min(3.5, swing * 0.7);
  return [{ d: pathOf(points), stroke: "stone", width, cap: "round", join: "round" }];
}

export function wallMarks(points: readonly Point[], width: number): Mark[] {
  const line = { d: pathOf(points), join: "round" as const };
  return [
    { ...line, stroke: "shadow", width, dx: 3, dy: 4, cap: "round" },
    { ...line, stroke: "stone-lo", width, cap: "round" },
    { ...line, stroke: "stone-hi", width: width - 4, dash: "20 2.5" },
    { ...line, stroke: "stone-lo", width: 1.5 },
  ];
}
