// The unit in which beats are planned: a stretch of the run, with its time on screen and its caption.
import type { BeatCaption } from "../../picture/beat-view";
import type { BranchRecord, Life } from "../../record/branch-record";

/** A step, and a simulated time before the next one. */
export type Instant = { position: number; at_us: number };

/** A token moves evenly to a share of its way, between two times of its stretch. */
export type Trip = { life: Life; start_ms: number; end_ms: number; to: number };

export type Stretch = {
  /**
   * `pass`: nothing is emphasized. `wait`: timers run down. `hop`: causes travel. `landing`: the
   * decision is made. `fastForward`: repetitions are counted.
   */
  is: "pass" | "wait" | "hop" | "landing" | "fastForward";
  /** At speed 1. A wait, or the hop of a call, lasts longer if its caption needs that. */
  ms: number;
  from: Instant;
  to: Instant;
  /** The steps after this one are taken only at the end. */
  limit: number;
  /** Without one, the previous caption stays. */
  caption?: BeatCaption;
  /** True if it continues what the previous caption says, and so need not wait for the reader. */
  isSequel?: boolean;
  /** True if it changes the caption of a run that flows. */
  isTold?: boolean;
  trips: readonly Trip[];
};

/** Returns where the cursor is after a share of a stretch's time. */
export function instantAt(record: BranchRecord, stretch: Stretch, share: number): Instant {
  const { from, to, limit } = stretch;
  if (share >= 1) return to;
  if (stretch.is === "fastForward") {
    const position = from.position + Math.floor(share * (to.position - from.position));
    return { position, at_us: Math.max(from.at_us, record.timeAt(position)) };
  }

  const at_us = Math.floor(from.at_us + share * (to.at_us - from.at_us));
  const reached = Math.min(limit, record.timeMap(false).positionAt(at_us));
  return { position: Math.max(from.position, reached), at_us };
}
