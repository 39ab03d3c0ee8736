// The space-time diagram as a list: every message, and every other narrated step.
import type { Frame, Host } from "../../types";
import type { BranchRecord, Life } from "../record/branch-record";
import { lastNotAfterBy } from "../record/time-map";

/** A sent message, or a narrated step if `life` is null. */
export type Event = { position: number; host: Host | null; life: Life | null };

/** Lists all events in order. A delivery belongs to its message and is not listed separately. */
export function eventsOf(record: BranchRecord, heartbeats: boolean): Event[] {
  const events: Event[] = [];
  const steps = stepsOf(record, heartbeats);
  let next = 0;
  const addStepsUpTo = (position: number): void => {
    for (; (steps[next] ?? Infinity) <= position; next += 1) {
      const at = steps[next] ?? 0;
      const frame = record.frame(at);
      if (delivers(frame)) continue;
      events.push({
        position: at,
        host: frame?.narration.find(({ host }) => host !== undefined)?.host ?? null,
        life: null,
      });
    }
  };
  for (const life of record.lives) {
    if (life.flight.quiet && !heartbeats) continue;
    addStepsUpTo(life.sent);
    events.push({ position: life.sent, host: life.flight.from, life });
  }
  addStepsUpTo(record.length - 1);
  return events;
}

/** The positions of the steps that are narrated or violate an invariant. */
function stepsOf(record: BranchRecord, heartbeats: boolean): number[] {
  const narrated = record
    .narratedBetween(0, record.length - 1, heartbeats)
    .map(({ position }) => position);
  const violating = record
    .marks()
    .filter(({ mark }) => mark === "broken")
    .map(({ position }) => position);
  return [...new Set([...narrated, ...violating])].sort((a, b) => a - b);
}

const delivers = (frame: Frame | undefined): boolean =>
  frame?.ended.some(({ how }) => how === "delivered") === true;

/** The index of the last event at or before a position, or -1. */
export const eventAt = (events: readonly Event[], position: number): number =>
  lastNotAfterBy(events, position, (event) => event.position);
