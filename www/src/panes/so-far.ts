// What a pane remembers of a branch up to a step: folded from the frames when somebody looks, so that a pane which is
// not open costs nothing.
import type { Frame, TraceLine } from "../core/types";
import type { LabApi } from "../model/api";

export type Frames = Pick<LabApi, "frameAt">;

/** A seek folds at most so many frames that were folded before. */
const STRIDE = 256;

/** `add` must not change what it is given. Branches share what was folded of the frames that they have in common. */
export function soFar<T extends object>(start: T, add: (before: T, frame: Frame) => T): (frames: Frames, position: number) => T {
  const known = new WeakMap<Frame, T>();
  return (frames, position) => {
    const fresh: Frame[] = [];
    let found: T | undefined;
    for (let at = position; at >= 0 && !found; at -= 1) {
      const frame = frames.frameAt(at);
      if (!frame) break;
      found = known.get(frame);
      if (!found) fresh.push(frame);
    }
    return fresh.reduceRight((before, frame) => {
      const after = add(before, frame);
      if (frame.position === position || frame.position % STRIDE === 0) known.set(frame, after);
      return after;
    }, found ?? start);
  };
}

/** The events of a step that are told in their own words. */
export const eventsOf = ({ told }: Frame): TraceLine[] => told.filter((one): one is TraceLine => "event" in one);
