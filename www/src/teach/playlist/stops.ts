// Finds the stops of a run that has no screens.
import type { BranchRecord } from "../../engine/model/record/branch-record";

/** Returns the positions `from` and `to`, and those of the transcript's lines between them. */
export function stopsBetween(record: BranchRecord | undefined, from: number, to: number): number[] {
  const positions = record?.lines.upTo(to).map(({ position }) => position) ?? [];
  const between = positions.filter((at) => at > from && at < to).sort((a, b) => a - b);
  return [from, ...between, ...(to > from ? [to] : [])];
}
