// Lays out a scenario's screens and labels. No screen or fault is left out, however narrow the
// track is. Positions and widths are in pixels.
import type { Measure } from "./label-layout";
import { type Candidate, labelInTurn } from "./label-order";

/** A point of the track. Unless it is `required`, it is labeled only if there is room. */
export type LabeledPoint = Candidate & { label: string; required: boolean };

/** A text under one or more points. It always reaches under the first one. */
export type PlacedLabel<T> = { points: T[]; text: string; left: number; room: number };

/** Neighboring points that share a label. `named` is the number of different labels it spells out. */
type Group<T> = PlacedLabel<T> & { x: number; named: number };

type Row = { width: number; measure: Measure; padding: number };

const NAMED_MAX = 8;

/** Moves ascending centers as little as possible, so that marks of a size fit side by side. */
export function spreadApart(centers: readonly number[], size: number, width: number): number[] {
  const pitch = Math.min(size, width / Math.max(1, centers.length - 1));

  // Each run of touching marks is centered on the mean of its points.
  const runs: { first: number; count: number; sum: number }[] = [];
  for (const center of centers) {
    let run = { first: center, count: 1, sum: center };
    let last = runs.at(-1);
    while (last && last.first + last.count * pitch > run.first) {
      const count = last.count + run.count;
      const sum = last.sum + run.sum;
      const extent = (count - 1) * pitch;
      run = { first: Math.max(0, Math.min(sum / count - extent / 2, width - extent)), count, sum };
      runs.pop();
      last = runs.at(-1);
    }
    runs.push(run);
  }
  return runs.flatMap(({ first, count }) =>
    Array.from({ length: count }, (_, index) => first + index * pitch),
  );
}

/** Labels all required points, and the others by priority. `padding` is per label. */
export function placeLabels<T extends LabeledPoint>(
  points: readonly T[],
  row: Row,
): PlacedLabel<T>[] {
  const required = points.filter((point) => point.required).sort((a, b) => a.x - b.x);
  const placed: PlacedLabel<T>[] = placeRequired(required, row);

  // A shared label claims the room under all its points.
  const endOf = (label: PlacedLabel<T>): number =>
    Math.max(label.left + label.room, label.points.at(-1)?.x ?? 0);
  const isFree = (from: number, to: number): boolean =>
    from >= 0 && to <= row.width && placed.every((other) => endOf(other) < from || other.left > to);

  const optional = points.filter((point) => !point.required);
  labelInTurn(optional, (point) => {
    const label = groupOf([point], 1, row);
    const candidates = [latestLeft(label, row), earliestLeft(label, row)];
    const left = candidates.find((x) => isFree(x, x + label.room));
    if (left !== undefined) placed.push({ ...label, left });
    return left !== undefined;
  });
  return placed.sort((a, b) => a.left - b.left);
}

/** Labels first shift to the left, then share a text with a neighbor, and at last are shortened. */
function placeRequired<T extends LabeledPoint>(points: readonly T[], row: Row): Group<T>[] {
  const groups = points.map((point) => groupOf([point], 1, row));
  for (let crowd = findCrowd(groups, row); crowd; crowd = findCrowd(groups, row)) {
    groups.splice(crowd.from, crowd.groups.length, ...condense(crowd.groups, row));
  }

  let limit = row.width;
  for (const group of [...groups].reverse()) {
    group.left = Math.min(latestLeft(group, row), limit - group.room);
    limit = group.left;
  }
  return groups;
}

const earliestLeft = ({ x, room }: Group<unknown>, { padding, width }: Row): number =>
  Math.max(0, Math.min(x + Math.min(padding, room / 4), width) - room);

const latestLeft = ({ x, room }: Group<unknown>, { padding, width }: Row): number =>
  Math.min(Math.max(0, x - Math.min(padding, room / 4)), width - room);

/** Returns the first groups that push each other too far, although all are shifted to the left. */
function findCrowd<T extends LabeledPoint>(
  groups: readonly Group<T>[],
  row: Row,
): { from: number; groups: Group<T>[] } | null {
  let from = 0;
  let end = 0;
  for (const [index, group] of groups.entries()) {
    const earliest = earliestLeft(group, row);
    if (earliest >= end) from = index;
    if (end > latestLeft(group, row)) return { from, groups: groups.slice(from, index + 1) };
    end = Math.max(Math.max(end, earliest) + group.room, group.points.at(-1)?.x ?? 0);
  }
  return null;
}

/** Joins the two closest groups. If those are far apart, it prefers to shorten the longest label. */
function condense<T extends LabeledPoint>(groups: readonly Group<T>[], row: Row): Group<T>[] {
  const gaps = groups.map(({ x }, index) => (groups[index + 1]?.x ?? Infinity) - x);
  const gap = Math.min(...gaps);
  const [longest] = groups.filter(({ named }) => named > 1).sort((a, b) => b.room - a.room);
  if (longest && gap > row.width / 5) {
    const shorter = groupOf(longest.points, longest.named - 1, row);
    return groups.map((group) => (group === longest ? shorter : group));
  }

  const at = gaps.indexOf(gap);
  const points = groups.slice(at, at + 2).flatMap((group) => group.points);
  return [...groups.slice(0, at), groupOf(points, NAMED_MAX, row), ...groups.slice(at + 2)];
}

/** The text spells out up to `limit` labels and counts the rest: `Crash S1 · Heal S2 ×2 · +3`. */
function groupOf<T extends LabeledPoint>(points: T[], limit: number, row: Row): Group<T> {
  const repeats: { label: string; count: number }[] = [];
  for (const { label } of points) {
    const last = repeats.at(-1);
    if (last?.label === label) last.count += 1;
    else repeats.push({ label, count: 1 });
  }

  const named = repeats.slice(0, limit);
  const omitted = named.reduce((rest, { count }) => rest - count, points.length);
  const names = named.map(({ label, count }) => (count > 1 ? `${label} ×${count}` : label));
  const text = names.join(" · ") + (omitted > 0 ? ` · +${omitted}` : "");
  const needed = row.measure(text) + row.padding;
  // A single label that is wider than the track gets an ellipsis.
  const room = named.length > 1 ? needed : Math.min(needed, row.width);
  return { points, text, room, left: 0, x: points[0]?.x ?? 0, named: named.length };
}
