// The order in which the points of the track get the room for a label.

export type Candidate = {
  x: number;
  priority: number;
  /** The hosts that act or are acted on. */
  actor?: string | undefined;
};

/**
 * Offers the points to `tryToLabel` by priority, and then newest first. Within a priority, the actor
 * with the fewest labels is next, so that two actors in turn are not labeled as one.
 */
export function labelInTurn<T extends Candidate>(
  points: readonly T[],
  tryToLabel: (point: T) => boolean,
): void {
  const waiting = [...points].sort((a, b) => b.priority - a.priority || b.x - a.x);
  const counts = new Map<string | undefined, number>();
  const countOf = ({ actor }: T): number => counts.get(actor) ?? 0;

  for (let first = waiting[0]; first; first = waiting[0]) {
    let next = first;
    for (const point of waiting) {
      if (point.priority === first.priority && countOf(point) < countOf(next)) next = point;
    }
    waiting.splice(waiting.indexOf(next), 1);
    if (tryToLabel(next)) counts.set(next.actor, countOf(next) + 1);
  }
}
