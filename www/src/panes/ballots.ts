// The numbers of a Paxos run so far, and what each acceptor did with each. Which are chosen says the core.
import type { Ballot, Host, Proposal } from "../core/types";
import { serverHost } from "../model/hosts";
import { eventsOf, soFar } from "./so-far";

/** `reported` is what the acceptor had accepted when it promised. */
export type Answers = { promised?: true; reported?: Proposal | null; accepted?: true; refused?: true };
export type BallotRow = {
  ballot: Ballot;
  /** Where it was first heard of. */
  position: number;
  /** What it asks to accept, once it does; `adopted` if a promise made it take that. */
  value?: string;
  adopted?: boolean;
  answers: { [host: Host]: Answers };
  /** The step with which a majority had accepted it. */
  chosen?: number;
};

/** In the order in which they were begun. */
export const ballotsAt = soFar([], (before: readonly BallotRow[], frame) => {
  let rows = before;
  const note = (ballot: Ballot, news: Partial<BallotRow>, host?: Host, answer?: Answers): void => {
    const index = rows.findLastIndex((row) => row.ballot.round === ballot.round && row.ballot.proposer === ballot.proposer);
    const row: BallotRow = { ballot, position: frame.position, answers: {}, ...rows[index], ...news };
    if (host) row.answers = { ...row.answers, [host]: { ...row.answers[host], ...answer } };
    rows = index === -1 ? [...rows, row] : rows.with(index, row);
  };
  // A run may begin with something accepted.
  for (const { sid, paxos } of frame.servers) {
    const accepted = paxos?.up?.accepted;
    if (accepted) note(accepted.ballot, { value: accepted.value }, serverHost(sid), { accepted: true });
  }
  for (const line of eventsOf(frame)) {
    const ballot = line["ballot"] as Ballot;
    switch (line.event) {
      case "BallotBegun": note(ballot, {}); break;
      case "PromiseGiven": note(ballot, {}, line.host, { promised: true, reported: line["accepted"] as Proposal | null }); break;
      case "BallotRefused": note(ballot, {}, line.host, { refused: true }); break;
      case "ValueProposed": note(ballot, { value: String(line["value"]), adopted: line["adopted"] === true }); break;
      case "ValueAccepted": note(ballot, {}, line.host, { accepted: true }); break;
    }
  }
  for (const ballot of frame.chosen ?? []) note(ballot, { chosen: frame.position });
  return rows;
});
