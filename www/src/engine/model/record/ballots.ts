// Collects the ballots of a Paxos run. A frame has only those that have changed.
import type { BallotFrame } from "../../types";
import { foldFrames } from "./fold-frames";

const keyOf = ({ ballot }: BallotFrame): string => `${ballot.round} ${ballot.proposer}`;

/** Returns the ballots in the order in which they began. */
export const ballotsAt = foldFrames<readonly BallotFrame[]>([], (before, { ballots }) =>
  ballots ? [...new Map([...before, ...ballots].map((one) => [keyOf(one), one])).values()] : before,
);
