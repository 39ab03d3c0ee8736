// Finds the targets of the step buttons among the recorded steps.
import type { BranchRecord } from "../record/branch-record";
import type { Place } from "../record/time-map";

/** Restricts a step to the stops that involve one server, or to those with a timeline marker. */
export type StepBy = { server?: number; chapter?: boolean };

/** The next matching stop after a position, or null if none is recorded. */
export function stepAfter(
  record: BranchRecord,
  heartbeats: boolean,
  position: number,
  by: StepBy,
): number | null {
  const timeMap = record.timeMap(heartbeats);
  let next = timeMap.stopAfter(position);
  while (next !== null && !matches(record, next, by)) next = timeMap.stopAfter(next);
  return next;
}

/** The previous matching stop, or else the start. Null if the place is the start. */
export function stepBefore(
  record: BranchRecord,
  heartbeats: boolean,
  place: Place,
  by: StepBy,
): number | null {
  const timeMap = record.timeMap(heartbeats);
  if (place.position === 0 && place.fraction === 0) return null;
  let stop = timeMap.stopAt(place.position);
  if (stop === place.position && place.fraction === 0) stop = timeMap.stopAt(stop - 1);
  while (stop > 0 && !matches(record, stop, by)) stop = timeMap.stopAt(stop - 1);
  return stop;
}

function matches(record: BranchRecord, position: number, by: StepBy): boolean {
  const frame = record.frame(position);
  if (!frame) return false;
  if (by.chapter === true && frame.mark === null) return false;
  const { server } = by;
  if (server === undefined) return true;
  return (
    frame.narration.some(({ host }) => host === `s${server}`) ||
    frame.servers.some(({ sid }) => sid === server)
  );
}
