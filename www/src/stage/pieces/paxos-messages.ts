// The displayed parts of Paxos messages.
import type { MessageFrame, NamedBallot } from "../../engine/types";
import type { Family } from "./message-token";

const PAXOS_PHASES: { readonly [kind: string]: Family } = {
  PREPARE: "paxos1",
  PROMISE: "paxos1",
  ACCEPT: "paxos2",
  ACCEPTED: "paxos2",
  // A NACK does not say which phase it answers.
  NACK: "paxosNack",
};

export const familyOf = ({ kind, family }: Pick<MessageFrame, "kind" | "family">): Family =>
  PAXOS_PHASES[kind] ?? family;

export const ballotText = ({ round, proposer }: NamedBallot): string => `${round}·${proposer}`;

export type ShownProposal = { number: string; round: number; value: string };

/** The accepted proposal that a Paxos message reports, or else the ballot that it refers to. */
export function proposalOf({ paxos }: Pick<MessageFrame, "paxos">): ShownProposal | null {
  const ballot = paxos?.accepted ?? paxos?.promised ?? paxos?.ballot;
  if (!ballot) return null;
  return { number: ballotText(ballot), round: ballot.round, value: paxos?.value ?? "" };
}
