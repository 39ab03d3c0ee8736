// Finds the stops of a run that has no screens.
import type { BranchRecord } from "../../engine/model/record/branch-record";

/** Returns the positions `from` and `to`, and those of the beats between them that repeat nothing. */
export function stopsBetween(record: BranchRecord | undefined, from: number, to: number): number[] {
  const beats = record?.beats(to).filter(({ isRepeated }) => !isRepeated) ?? [];
  const between = beats.map(({ position }) => position).filter((at) => at > from && at < to);
  return [from, ...between, ...(to > from ? [to] : [])];
}
