// The ballots of a Paxos run, with each acceptor's responses.
import type { Ballot, Host, Proposal, Sid } from "../../types";
import { serverHost } from "../hosts";
import { foldFrames, traceEvents } from "./fold-frames";

export type Responses = {
  promised?: true;
  /** The proposal that the acceptor reported with its promise. */
  reported?: Proposal | null;
  accepted?: true;
  rejected?: true;
};

export type BallotRow = {
  ballot: Ballot;
  /** The step at which the ballot first appeared. */
  position: number;
  /** The value that the proposer was asked to propose. */
  wanted?: string | undefined;
  /** The proposed value, from phase 2 on. */
  value?: string;
  /** True if the proposer had to adopt the value from a promise. */
  adopted?: boolean;
  responses: { [host: Host]: Responses };
  /** The acceptors whose promises the proposer has counted, and whether they are a majority. */
  promises?: { from: readonly Sid[]; areEnough: boolean };
  /** The step at which a quorum had accepted it. */
  chosen?: number;
};

/** Returns the ballots in the order in which they began. */
export const ballotsAt = foldFrames<readonly BallotRow[]>([], (before, frame) => {
  let rows = before;
  const update = (
    ballot: Ballot,
    changes: Partial<BallotRow>,
    host?: Host,
    response?: Responses,
  ): void => {
    const index = rows.findLastIndex(
      (row) => row.ballot.round === ballot.round && row.ballot.proposer === ballot.proposer,
    );
    const row: BallotRow = {
      ballot,
      position: frame.position,
      responses: {},
      // A proposer that retries by itself keeps its value.
      wanted: rows.findLast((earlier) => earlier.ballot.proposer === ballot.proposer)?.wanted,
      ...rows[index],
      ...changes,
    };
    if (host) row.responses = { ...row.responses, [host]: { ...row.responses[host], ...response } };
    rows = index === -1 ? [...rows, row] : rows.map((old, at) => (at === index ? row : old));
  };
  // A script can start with accepted proposals, which have no event.
  for (const { sid, paxos } of frame.servers) {
    const accepted = paxos?.up?.accepted;
    if (accepted)
      update(accepted.ballot, { value: accepted.value }, serverHost(sid), { accepted: true });
  }
  for (const { key, host, args } of frame.narration) {
    if (key !== "paxos.prepare" && key !== "paxos.propose") continue;
    // A frame lacks a proposer that has ignored the command.
    const ballot = frame.servers.find(({ sid }) => serverHost(sid) === host)?.paxos?.up?.ballot;
    const value = args["value"];
    if (ballot && value && "text" in value) update(ballot, { wanted: value.text });
  }
  for (const line of traceEvents(frame)) {
    const ballot = line["ballot"] as Ballot;
    switch (line.event) {
      case "BallotBegun":
        update(ballot, {});
        break;
      case "PromiseGiven":
        update(ballot, {}, line.host, {
          promised: true,
          reported: line["accepted"] as Proposal | null,
        });
        break;
      case "BallotRefused":
        update(ballot, {}, line.host, { rejected: true });
        break;
      case "ValueProposed":
        update(ballot, { value: String(line["value"]), adopted: line["adopted"] === true });
        break;
      case "ValueAccepted":
        update(ballot, {}, line.host, { accepted: true });
        break;
    }
  }
  for (const { sid, of, voters, need } of frame.tallies ?? []) {
    const ballot = rows.findLast((row) => row.ballot.proposer === sid)?.ballot;
    if (of !== "PROMISE" || !ballot) continue;
    const isReady = frame.servers.some(
      (one) => one.sid === sid && one.paxos?.up?.stage === "Ready",
    );
    const areEnough = need === null || isReady;
    update(ballot, { promises: { from: voters, areEnough } });
  }
  for (const ballot of frame.chosen ?? []) update(ballot, { chosen: frame.position });
  return rows;
});
