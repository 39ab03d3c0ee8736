// Accumulates state over the frames of a branch on demand, so that a closed section costs nothing.
import type { Frame } from "../../types";
import { isOmitted } from "./abridged-steps";
import type { LabView } from "../api";

export type Frames = Pick<LabView, "frameAt">;

/** The number of frames between cached results, which bounds the work after a seek. */
const CHECKPOINT_INTERVAL = 256;

/**
 * Returns a function that reduces the frames up to a position. `reduce` must not modify its
 * arguments. Branches share the cached results of their common frames.
 */
export function foldFrames<T extends object>(
  initial: T,
  reduce: (state: T, frame: Frame) => T,
): (frames: Frames, position: number) => T {
  return foldBlocks(Infinity, () => initial, reduce);
}

/**
 * Like `foldFrames`, but starts again every `size` steps, from the state that `initialAt` returns.
 * A search for something recent then need not read the whole run.
 */
export function foldBlocks<T extends object>(
  size: number,
  initialAt: (frames: Frames, start: number) => T,
  reduce: (state: T, frame: Frame) => T,
): (frames: Frames, position: number) => T {
  const cache = new WeakMap<Frame, T>();
  return (frames, position) => {
    const start = position - (position % size);
    const pending: Frame[] = [];
    let cached: T | undefined;
    for (let step = position; step >= start && !cached; step -= 1) {
      const frame = frames.frameAt(step);
      if (!frame) break;
      if (isOmitted(frame)) {
        // The frame after an idle period has all that the period changed.
        step = frame.periodFrom + 1;
        continue;
      }
      cached = cache.get(frame);
      if (!cached) pending.push(frame);
    }
    return pending.reduceRight(
      (state, frame, index) => {
        const next = reduce(state, frame);
        if (index % CHECKPOINT_INTERVAL === 0) cache.set(frame, next);
        return next;
      },
      cached ?? initialAt(frames, start),
    );
  };
}
