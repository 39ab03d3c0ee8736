// What the space-time diagram shows, as a list: every message, and whatever else is told of a host's step.
import type { Frame, Host } from "../core/types";
import type { BranchRecord, Life } from "./record";
import { lastNotAfterBy } from "./story";

/** The sending of a message, or, without one, a step of which something is told; and whose it is. */
export type Event = { position: number; host: Host | null; life: Life | null };

/** All of them in order. A message that arrives is no event of its own: it belongs to its sending. */
export function eventsOf(record: BranchRecord, heartbeats: boolean): Event[] {
  const events: Event[] = [];
  const steps = stepsOf(record, heartbeats);
  let next = 0;
  const tellUpTo = (position: number): void => {
    for (; (steps[next] ?? Infinity) <= position; next += 1) {
      const at = steps[next] ?? 0;
      const frame = record.frame(at);
      if (arrives(frame)) continue;
      events.push({ position: at, host: frame?.told.find(({ host }) => host !== undefined)?.host ?? null, life: null });
    }
  };
  for (const life of record.lives) {
    if (life.flight.quiet && !heartbeats) continue;
    tellUpTo(life.sent);
    events.push({ position: life.sent, host: life.flight.from, life });
  }
  tellUpTo(record.length - 1);
  return events;
}

/** Those of which something is told, and those that broke an invariant. */
function stepsOf(record: BranchRecord, heartbeats: boolean): number[] {
  const told = record.momentsBetween(0, record.length - 1, heartbeats).map(({ position }) => position);
  const broke = record.marks().filter(({ mark }) => mark === "broken").map(({ position }) => position);
  return [...new Set([...told, ...broke])].sort((a, b) => a - b);
}

const arrives = (frame: Frame | undefined): boolean => frame?.ended.some(({ how }) => how === "delivered") === true;

/** The last event at or before a step; -1 if there is none. */
export const eventAt = (events: readonly Event[], position: number): number => lastNotAfterBy(events, position, (event) => event.position);
