// The steps of a long run, as the simulator abridges them: without the frames of idle periods, and
// without the parts that repeat an earlier frame.
import type { Abridgement, Done, Frame, IdlePeriod } from "../../types";
import { shareAhead, shareParts } from "../../deduplicate-frames";
import { DeltaDecoder } from "./delta-decoder";

/** Up to this position, every step has a frame. Most runs end earlier. */
export const UNABRIDGED_STEPS = 2_000;

/** Consecutive steps. Each period is followed by a frame. */
export type Steps = { frames: readonly Frame[]; periods: readonly IdlePeriod[] };

/** Stands for a step of an idle period. Only its position and time are known. */
export type OmittedFrame = Frame & { periodFrom: number };

export const isOmitted = (frame: Frame): frame is OmittedFrame => "periodFrom" in frame;

const NONE: never[] = [];

/** Returns a frame in which nothing happens. */
export function emptyFrame(position: number, at_us: number): Frame {
  return {
    position,
    at_us,
    step: null,
    narration: NONE,
    noise: false,
    mark: null,
    servers: NONE,
    trees: NONE,
    clients: NONE,
    filled: NONE,
    faults: null,
    cuts: null,
    sent: NONE,
    ended: NONE,
    held: null,
    broken: NONE,
  };
}

export function omittedFrame(position: number, at_us: number, periodFrom: number): OmittedFrame {
  return Object.assign(emptyFrame(position, at_us), { periodFrom });
}

/** Returns the steps in a response to `advance` or `frames`, with complete frames. */
export function stepsOf({ frames, data }: Done): Steps {
  if (data === undefined) return { frames, periods: NONE };
  const { periods, deltas } = JSON.parse(data) as Abridgement;

  // Deduplicating is much cheaper before the frames are completed.
  shareAhead(frames);
  shareParts(deltas.states);
  shareParts(deltas.waits);

  const decoder = new DeltaDecoder(deltas);
  for (const frame of frames) decoder.complete(frame);
  return { frames, periods };
}
