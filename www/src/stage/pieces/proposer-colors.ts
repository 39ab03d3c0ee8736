// The color of a Paxos proposer. It marks the proposer, its messages, and what an acceptor has
// promised to it or accepted from it. Five colors repeat, so a number always names its proposer too.
import type { NamedBallot } from "../../engine/types";
import { numberChip } from "./chip";
import { epochLook, type EpochLook } from "./epoch-colors";
import type { Ink, Piece } from "./marks";

/** `line` contrasts with the board in both themes. */
export type ProposerLook = EpochLook & { line: Ink };

/** A process is named by a letter and a number. */
const numberOf = (name: string): number => Number(name.slice(1)) || 1;

export function proposerLook(name: string): ProposerLook {
  const look = epochLook(numberOf(name));
  return { ...look, line: `line-${look.fill}` };
}

/** `1·P2`: the round and the proposer. */
export const ballotText = ({ round, proposer }: NamedBallot): string => `${round}·${proposer}`;

/** A text about a proposal, on the color of its proposer. */
export const proposerChip = (text: string, proposer: string, size?: number): Piece =>
  numberChip(text, numberOf(proposer), size);
