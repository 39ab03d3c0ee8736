// Groups the narrated steps of a branch by phase, and folds repeated ones.
import type { Epoch, Sid } from "../../../engine/types";
import type { PhaseSpan } from "../../../engine/model/record/phases-and-outages";

/** A phase as far as it has run at the cursor. */
export type EventGroup = {
  phase: PhaseSpan["phase"];
  leader: Sid | null;
  epoch: Epoch | null;
  /** The first and the last position, both inclusive. */
  first: number;
  last: number;
  duration_us: number;
};

/** Returns the phases that have begun at the cursor. Nothing in the result reveals later steps. */
export function groupsAt(
  phases: readonly PhaseSpan[],
  cursor: { position: number; at_us: number },
): EventGroup[] {
  const begun = phases.filter(({ from }) => from.position <= cursor.position);
  return begun.map(({ phase, leader, epoch, from }, index) => {
    const next = begun[index + 1]?.from;
    return {
      phase,
      leader,
      epoch: phase === "broadcast" ? epoch : null,
      first: index === 0 ? 0 : from.position,
      last: next ? next.position - 1 : cursor.position,
      duration_us: (next ?? cursor).at_us - from.at_us,
    };
  });
}

/** A sequence of events that occurs `count` times in a row. `events` is the first occurrence. */
export type Repeat<T> = { events: T[]; count: number };

/** The longest sequence that is recognized as repeating. */
const MAX_PERIOD = 16;

/** Folds immediate repetitions of one event or of a sequence of events, which keeps their order. */
export function foldRepeats<T extends { text: string }>(events: readonly T[]): Repeat<T>[] {
  const repeats: Repeat<T>[] = [];
  for (let start = 0; start < events.length;) {
    let best = { period: 1, count: 1 };
    for (let period = 1; period <= MAX_PERIOD; period += 1) {
      let end = start + period;
      while (end < events.length && events[end]?.text === events[end - period]?.text) end += 1;
      const count = Math.floor((end - start) / period);
      if (count > 1 && count * period > best.count * best.period) best = { period, count };
    }
    repeats.push({ events: events.slice(start, start + best.period), count: best.count });
    start += best.period * best.count;
  }
  return repeats;
}
