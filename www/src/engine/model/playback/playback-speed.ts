// The arithmetic and limits of playback.
import { sidOf } from "../hosts";
import type { BranchRecord } from "../record/branch-record";
import { SILENCE_US, SILENCES_MAX, type TimeMap } from "../record/time-map";

export const SPEEDS = [0.25, 0.5, 1, 2, 4];
export const SPEED_MIN = Math.min(...SPEEDS);
export const SPEED_MAX = Math.max(...SPEEDS);
/** More steps are requested when less display time than this remains, at speed 1. */
export const AHEAD_MS = 3_000;
/** How far the simulator may run ahead of the cursor. */
export const AHEAD_STEPS = 2_000;
export const AHEAD_US = 10_000_000;
/** The number of steps per request. */
export const CHUNK_STEPS = 500;
/** A run is quiet after this long without narration, which exceeds the default session timeouts. */
export const QUIET_US = SILENCES_MAX * SILENCE_US;
/** On request, idle time plays at this many simulated µs per ms: in real time. */
export const REAL_TIME_RATE = 1_000;
/** It stops after this many frames without news, which only servers that retry forever produce. */
export const IDLE_FRAMES_MAX = 20_000;

export function clampSpeed(speed: number): number {
  return Number.isFinite(speed) ? Math.min(SPEED_MAX, Math.max(SPEED_MIN, speed)) : 1;
}

/** Whether the simulator should run further ahead. */
export function wantsMore(timeMap: TimeMap, position: number, now: number, speed: number): boolean {
  const { display_ms: end } = timeMap.end;
  if (end - now >= AHEAD_MS * Math.max(1, speed)) return false;
  if (timeMap.length - position >= AHEAD_STEPS) return false;
  const ahead = timeMap.lastTime - timeMap.time({ position, fraction: 0 });
  return ahead < AHEAD_US;
}

/** Whether a fault will begin or end by itself, or a server's work on a snapshot will succeed. */
export function hasScheduledChange(record: BranchRecord, position: number): boolean {
  const faults = record.faults(position);
  if (faults && (faults.trouble || faults.ends !== undefined)) return true;
  return [...record.running(position).keys()].some((host) => {
    const sid = sidOf(host);
    const work = sid === null ? undefined : record.server(sid, position)?.snapshot;
    return (
      work !== undefined && work.ends_us !== null && work.ends_us <= (work.limit_us ?? Infinity)
    );
  });
}
