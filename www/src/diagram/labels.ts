// Places message labels on their arrows without overlaps.
import type { MessageForm } from "../pieces/message";

export type Point = { x: number; y: number };
/** `share` is the preferred position of the label, as a share of the arrow's length. */
export type Segment = { from: Point; to: Point; share?: number };
export type Label = Point & { form: MessageForm; width: number };

export const LABEL_HEIGHT = 28;
const MARGIN = 3;
/** The other positions that a label may take, in order of preference. */
const STOPS = [0.5, 0.34, 0.66, 0.22, 0.78];

/**
 * Returns a label for each arrow, or null if there is no room. Short names are placed for all
 * arrows first and then extended, so that one long label does not displace several others.
 */
export function placeLabels<T extends Segment>(
  arrows: readonly T[],
  widthOf: (arrow: T, form: MessageForm) => number,
): (Label | null)[] {
  const labels: (Label | null)[] = arrows.map(() => null);
  const isFree = (candidate: Label, own: number): boolean =>
    labels.every(
      (other, index) =>
        !other ||
        index === own ||
        Math.abs(other.y - candidate.y) >= LABEL_HEIGHT ||
        Math.abs(other.x - candidate.x) >= (other.width + candidate.width) / 2 + MARGIN,
    );
  const hidesOrigin = ({ x, y, width }: Label): boolean =>
    arrows.some(
      ({ from }) => Math.abs(from.y - y) < LABEL_HEIGHT / 2 && Math.abs(from.x - x) < width / 2,
    );
  const tryForm = (arrow: T, index: number, form: MessageForm): boolean => {
    const width = widthOf(arrow, form);
    const { from, to } = arrow;
    for (const share of [arrow.share ?? 0.5, ...STOPS]) {
      const x = from.x + (to.x - from.x) * share;
      const candidate = { x, y: from.y + (to.y - from.y) * share, form, width };
      if (!isFree(candidate, index) || hidesOrigin(candidate)) continue;
      labels[index] = candidate;
      return true;
    }
    return false;
  };
  arrows.forEach((arrow, index) => tryForm(arrow, index, "name") || tryForm(arrow, index, "brief"));
  arrows.forEach((arrow, index) => labels[index] && tryForm(arrow, index, "full"));
  return labels;
}

export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>(items.map((item) => [keyOf(item), []]));
  for (const item of items) groups.get(keyOf(item))?.push(item);
  return groups;
}
