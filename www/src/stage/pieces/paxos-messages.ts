// The displayed parts of Paxos messages.
import type { MessageFrame } from "../../engine/types";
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

export const fieldOf = ({ fields }: Pick<MessageFrame, "fields">, name: string): string =>
  fields.find((field) => field.name === name)?.value ?? "";

export type ShownProposal = { number: string; round: number; value: string };

/** The accepted proposal that a Paxos message reports, or else the ballot that it refers to. */
export function proposalOf(message: Pick<MessageFrame, "fields">): ShownProposal | null {
  const ballot = ["accepted", "promised", "ballot"]
    .map((name) => fieldOf(message, name))
    .find((text) => /^\(\d+,/.test(text));
  if (!ballot) return null;
  const [round = "", proposer = ""] = ballot.slice(1, -1).split(",");
  return { number: `${round}·${proposer}`, round: Number(round), value: fieldOf(message, "value") };
}
