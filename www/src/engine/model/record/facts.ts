// The simulator's facts about the whole ensemble. A frame has only those that have changed.
import type { Facts } from "../../types";

/** Nothing is known, so nothing is drawn. */
export const NO_FACTS: Facts = {
  columns: { zxids: [], epoch_starts: [], holes: [] },
  overlaps: { committed: null, inherited: null, paxos: null },
  sessions: [],
  wrong_entries: [],
  blocked_lanes: [],
  writes: { submitted: 0, acknowledged: 0 },
};
