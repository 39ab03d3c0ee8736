// A recorded part of a run that plays in beats, such as a task's turn, and ends at a given step.
import type { MessageFrame } from "../../../types";
import { type Beat, isAction } from "../../record/beats";
import type { BranchRecord } from "../../record/branch-record";

export type Excerpt = {
  from: number;
  to: number;
  /** The beats that are played, in order. Any other decision passes in the background. */
  beats: readonly Beat[];
  /** Whether the view draws a message. No time is spent on one that it leaves out. */
  draws?: (message: MessageFrame) => boolean;
  /** If true, a wait does not say who waits for what. */
  hasPlainWaits?: boolean;
};

/** Returns the decisions of a range. With `isOpened`, an action at `from` is the first of them. */
export function decisionsIn(
  record: BranchRecord,
  from: number,
  to: number,
  isOpened = false,
): Beat[] {
  const beats: Beat[] = [];
  const opening = isOpened ? record.beatSoFar(from) : undefined;
  const isComplete = opening && (isAction(opening) || opening === record.beat(from));
  if (opening?.position === from && isComplete) beats.push(opening);

  let beat = record.beatAfter(from);
  for (; beat && beat.position <= to; beat = record.beatAfter(beat.position)) beats.push(beat);

  // The range can end in the middle of a beat.
  const last = record.beatSoFar(to);
  if (last && last.position > (beats.at(-1)?.position ?? from)) beats.push(last);
  return beats.filter(({ kind }) => kind !== "wait");
}
