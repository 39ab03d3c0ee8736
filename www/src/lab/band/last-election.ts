// Finds the step at which each server's last election was decided.
import type { Sid } from "../../engine/types";
import { foldFrames } from "../../engine/model/record/fold-frames";

type Elections = {
  looking: ReadonlySet<Sid>;
  /** For each server that leads or follows, the last position at which it was LOOKING. */
  decidedAt: ReadonlyMap<Sid, number>;
};

export const electionsAt = foldFrames<Elections>(
  { looking: new Set(), decidedAt: new Map() },
  (before, { servers, position }) => {
    const isRoutine = servers.every(
      ({ sid, up }) => up && (up.role === "Looking") === before.looking.has(sid),
    );
    if (isRoutine) return before;
    const looking = new Set(before.looking);
    const decidedAt = new Map(before.decidedAt);
    for (const { sid, up } of servers) {
      if (up?.role === "Looking") looking.add(sid);
      else if (looking.delete(sid) && up) decidedAt.set(sid, position - 1);
      if (!up || looking.has(sid)) decidedAt.delete(sid);
    }
    return { looking, decidedAt };
  },
);
