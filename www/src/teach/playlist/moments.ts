// Finds the key moments of a run that has no written ones.
import type { BranchRecord } from "../../engine/model/record/branch-record";

/** Returns the positions `from` and `to`, and the phases between them, or the markers in Paxos. */
export function keyMoments(record: BranchRecord | undefined, from: number, to: number): number[] {
  const moments = (record?.situation(0) ? record.keyMoments(to) : record?.marks(to)) ?? [];
  const between = moments.map(({ position }) => position).filter((at) => at > from && at < to);
  return [from, ...between, ...(to > from ? [to] : [])];
}
