// Heartbeats as pulses on their links. A heartbeat takes too little display time to be seen, so its
// pulse travels for a fixed time after it was sent.
import type { Host } from "../../types";
import { isStopped } from "./blocked-ports";
import type { BranchRecord } from "../record/branch-record";

export type Pulse = {
  id: string;
  from: Host;
  to: Host;
  /** From 0 at the sender to 1 at the receiver. */
  progress: number;
  blocked: boolean;
};

/** The travel time of a pulse, in ms of playback. */
const PULSE_MS = 360;
/** Limits the search in runs with many steps per display ms. */
const STEPS_MAX = 600;

/**
 * Skipped idle time has more heartbeats than can be told apart, so a link shows one at a time.
 * `clock` gives the time of a step in ms of playback, and `now` is the cursor's.
 */
export function pulsesAt(
  record: BranchRecord,
  clock: (position: number) => number,
  position: number,
  now: number,
): Pulse[] {
  const pulses = new Map<string, Pulse>();
  for (let step = position; step > Math.max(0, position - STEPS_MAX); step -= 1) {
    const sent = clock(step);
    if (now - sent >= 2 * PULSE_MS) break;
    for (const ping of record.frame(step)?.sent ?? []) {
      if (ping.family !== "heartbeat" || ping.reply) continue;
      const { id, from, to } = ping;
      const blocked = isStopped(ping, record.network(position));
      // The first heartbeat of each period replaces the later ones.
      const key = `${from} ${to} ${Math.floor(sent / PULSE_MS)}`;
      pulses.set(key, { id, from, to, progress: (now - sent) / PULSE_MS, blocked });
    }
  }
  return [...pulses.values()].filter(({ progress }) => progress < 1);
}
