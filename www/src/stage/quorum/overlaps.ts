// Chooses the pair of quorums that the Quorums view shows. The simulator names their members.
import type { LabView } from "../../engine/model/api";
import type { PaxosOverlap, ZabOverlap } from "../../engine/types";

type Lab = Pick<LabView, "stepPicture">;

export const isPaxosRun = ({ stepPicture }: Lab): boolean =>
  stepPicture?.servers.some(({ paxos }) => paxos) ?? false;

/** Returns the pair of the latest election or, in Paxos, of the latest ballot after a choice. */
export function overlapOf({ stepPicture }: Lab): ZabOverlap | PaxosOverlap | null {
  const overlaps = stepPicture?.facts.overlaps;
  return overlaps?.committed ?? overlaps?.paxos ?? null;
}

/** True if `QuorumView` has a figure to show at the cursor. */
export const hasQuorumPair = (lab: Lab): boolean => overlapOf(lab) !== null;
