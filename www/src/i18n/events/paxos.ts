// Describes Paxos events (core/src/paxos).
import type { TraceLine } from "../../core/types";
import { isFields, textOf } from "../fields";
import {
  type EventDescribers,
  keyByField,
  type SentenceBuilder,
  simple,
  type Template,
  type TemplateArgs,
} from "./builder";

/** Formats a proposal number as its round and its proposer. */
function ballotText(value: unknown, builder: SentenceBuilder): string {
  return isFields(value) ? `${textOf(value["round"])}·${builder.host(value["proposer"])}` : "";
}

function paxosArgs(line: TraceLine, builder: SentenceBuilder): TemplateArgs {
  return {
    to: builder.host(line["to"]),
    ballot: ballotText(line["ballot"], builder),
    value: textOf(line["value"]),
  };
}

const ballot = simple(paxosArgs);

/** Describes an event that may report an accepted proposal. */
function withProposal(line: TraceLine, builder: SentenceBuilder, proposal: unknown): Template {
  const args = paxosArgs(line, builder);
  if (!isFields(proposal)) return { key: `event.${line.event}.none`, args };
  const { ballot: number, value } = proposal;
  return {
    key: `event.${line.event}.some`,
    args: { ...args, accepted: ballotText(number, builder), value: textOf(value) },
  };
}

export const PAXOS_EVENTS: EventDescribers = {
  PaxosAsked: (line) => ({
    key: keyByField(line, "ask"),
    args: { value: textOf(line["value"]), round: textOf(line["asked_round"]) },
  }),
  BallotBegun: ballot,
  PromiseGiven: (line, builder) => withProposal(line, builder, line["accepted"]),
  BallotRefused: simple((line, builder) => ({
    to: builder.host(line["to"]),
    ballot: ballotText(line["ballot"], builder),
    promised: ballotText(line["promised"], builder),
  })),
  ValueProposed: (line, builder) => ({
    key: `event.ValueProposed.${line["adopted"] === true ? "adopted" : "own"}`,
    args: paxosArgs(line, builder),
  }),
  ValueAccepted: ballot,
  ValueLearned: ballot,
  ReadBegun: simple(),
  ReadEnded: (line, builder) => withProposal(line, builder, line["found"]),
  RepairSent: ballot,
};
