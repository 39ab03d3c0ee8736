// Paxos messages: their phases, what they carry, and their tokens.
import type { MessageFrame } from "../../engine/types";
import { epochLook } from "./epoch-colors";
import { inlineIcon } from "./icons";
import type { Piece } from "./marks";
import { capsule, type Family, word } from "./message-token";
import { box } from "./outlines";
import { ballotText, proposerChip, proposerLook } from "./proposer-colors";
import { inColumn, inRow } from "./rows";
import { ellipsize } from "./text";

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

export type ShownProposal = { number: string; round: number; value: string };

/** The accepted proposal that a Paxos message reports, or else the ballot that it refers to. */
export function proposalOf({ paxos }: Pick<MessageFrame, "paxos">): ShownProposal | null {
  const ballot = paxos?.accepted ?? paxos?.promised ?? paxos?.ballot;
  if (!ballot) return null;
  return { number: ballotText(ballot), round: ballot.round, value: paxos?.value ?? "" };
}

const VALUE_WIDTH = 48;

function proposalText(number: string, value: string | null | undefined, size: number): string {
  if (!value) return number;
  const shown = ellipsize(value, VALUE_WIDTH, { size, weight: 700, fill: "text" });
  return `${number} "${shown}"`.trim();
}

/** The other proposal that an answer reports, in the color of that proposal. */
function reportOf({ paxos }: MessageFrame, size: number): Piece[] {
  const other = paxos?.accepted ?? paxos?.promised;
  if (!other) return [];

  const text = proposalText(ballotText(other), paxos?.value, size);
  const chip = proposerChip(text, other.proposer, size);
  const edge = { d: box(0, 0, chip.box.width, chip.box.height, 6), stroke: "cell-ink", width: 1 };
  return [{ ...chip, marks: [...chip.marks, edge] }];
}

export function nackToken(report: readonly Piece[], size: number): Piece {
  const name = inRow([inlineIcon("barred", "i-heartbeat"), word("NACK", size, "i-heartbeat")], 3);
  return capsule(inColumn([name, ...report], 0.5, 1), { fill: "m-heartbeat" }, true);
}

/** A message's number and value in the color of its proposer, centered on the origin. */
export function paxosToken(message: MessageFrame, size: number): Piece {
  const { kind, paxos } = message;
  const report = reportOf(message, size);
  if (kind === "NACK") return nackToken(report, size);

  // A read belongs to no proposal.
  const ballot = paxos?.ballot;
  const { fill } = ballot ? proposerLook(ballot.proposer) : epochLook(0);
  const value = report.length > 0 ? null : paxos?.value;
  const text = proposalText(ballot ? ballotText(ballot) : "", value, size);
  const own = text || report.length === 0 ? [word(text, size, "cell-ink")] : [];
  return capsule(inColumn([...own, ...report], 0.5, 1), { fill, stroke: "cell-ink", width: 1 });
}
