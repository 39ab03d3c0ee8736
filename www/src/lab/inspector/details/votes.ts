// The votes that a server knows, by candidate. The simulator does the counting.
import type { Frame, QuorumSlotState, ServerFrame, ServerState, Sid } from "../../../engine/types";
import { foldFrames } from "../../../engine/model/record/fold-frames";

/** `outside`: the voter is already leading or following. `changed`: it has since switched its vote. */
export type SlotState = QuorumSlotState | "outside" | "changed";
export type Slot = { sid: Sid; state: SlotState };

export type TallyRow = {
  candidate: Sid;
  slots: Slot[];
  /** True for the server's own candidate, whose votes it counts. */
  isOwn: boolean;
};

export type CastVote = { voter: Sid; candidate: Sid };
export type FinalizeWait = { since_us: number; due_us: number };

/** A LOOKING server's current round: every vote that it has counted, and its wait for a better one. */
export type Round = {
  round: ServerState["round"];
  cast: readonly CastVote[];
  wait: FinalizeWait | null;
};

type Rounds = { readonly [sid: Sid]: Round | undefined };

const includesVote = (cast: readonly CastVote[], voter: Sid, candidate: Sid): boolean =>
  cast.some((vote) => vote.voter === voter && vote.candidate === candidate);

/** Returns the wait for a better vote. It starts again whenever its deadline changes. */
function finalizeWaitOf(
  previous: FinalizeWait | null,
  state: ServerState,
  at_us: number,
): FinalizeWait | null {
  const due_us = state.timers.find(([kind]) => kind === "Decide")?.[1];
  if (due_us === undefined) return null;
  if (previous?.due_us === due_us) return previous;
  return { since_us: at_us, due_us };
}

/** Adds the votes that a LOOKING server now counts to its round. A new round starts empty. */
function advanceRound(previous: Round | undefined, state: ServerState, at_us: number): Round {
  const ongoing = previous?.round === state.round ? previous : undefined;

  const cast = [...(ongoing?.cast ?? [])];
  for (const { counted, voter, vote } of state.tally) {
    if (counted && !includesVote(cast, voter, vote.leader)) {
      cast.push({ voter, candidate: vote.leader });
    }
  }

  const wait = finalizeWaitOf(ongoing?.wait ?? null, state, at_us);
  return { round: state.round, cast, wait };
}

/** Returns the rounds after a frame. `before` may be cached, so it is never modified. */
function advanceRounds(before: Rounds, frame: Frame): Rounds {
  let rounds = before;
  for (const { sid, up: state } of frame.servers) {
    if (state?.role === "Looking") {
      rounds = { ...rounds, [sid]: advanceRound(rounds[sid], state, frame.at_us) };
    } else if (rounds[sid]) {
      rounds = { ...rounds, [sid]: undefined };
    }
  }
  return rounds;
}

/**
 * Returns the round of each LOOKING server at a position. A frame has only each voter's latest
 * vote, so the earlier ones are collected from the frames before it.
 */
export const roundsAt = foldFrames<Rounds>({}, advanceRounds);

/** Returns the server's count of the votes for its own candidate, if it is counting votes. */
function ownCountOf({ tray }: ServerState): ServerState["tray"] {
  return tray?.of === "votes" ? tray : null;
}

function votersOf(state: ServerState, servers: readonly ServerFrame[]): Sid[] {
  const ownCount = ownCountOf(state);
  if (ownCount) return ownCount.slots.map(({ sid }) => sid);
  return servers.filter(({ observer }) => !observer).map(({ sid }) => sid);
}

/** Returns each candidate once, starting with the server's own. */
function candidatesOf(state: ServerState, cast: readonly CastVote[]): Sid[] {
  const named = [
    ownCountOf(state)?.candidate ?? null,
    ...state.tally.map(({ vote }) => vote.leader),
    ...cast.map(({ candidate }) => candidate),
  ];
  // An observer's vote has a negative server id.
  return [...new Set(named)].filter((sid): sid is Sid => sid !== null && sid >= 0);
}

/** Returns the simulator's state of a slot, which exists only for the server's own candidate. */
function ownSlotState(state: ServerState, voter: Sid, candidate: Sid): QuorumSlotState | undefined {
  const ownCount = ownCountOf(state);
  if (!ownCount || ownCount.candidate !== candidate) return undefined;
  return ownCount.slots.find(({ sid }) => sid === voter)?.state;
}

/** Returns what the server knows about a voter's support for a candidate. */
function slotState(
  state: ServerState,
  servers: readonly ServerFrame[],
  cast: readonly CastVote[],
  { voter, candidate }: CastVote,
): SlotState {
  const latest = state.tally.find((entry) => entry.voter === voter);
  const isForCandidate = latest?.vote.leader === candidate;
  if (isForCandidate && !latest?.counted) return "outside";
  if (latest && !isForCandidate && includesVote(cast, voter, candidate)) return "changed";

  // The simulator's state comes before "in": it also compares the vote's epoch and zxid, and a
  // vote for the same candidate does not count if they differ.
  const ownState = ownSlotState(state, voter, candidate);
  if (ownState) return ownState;

  if (isForCandidate) return "in";
  if (servers.some(({ sid, up }) => sid === voter && !up)) return "down";
  return "open";
}

/** Returns one row per candidate, starting with the server's own. */
export function tallyRows(
  state: ServerState,
  servers: readonly ServerFrame[],
  cast: readonly CastVote[] = [],
): TallyRow[] {
  const voters = votersOf(state, servers);
  return candidatesOf(state, cast).map((candidate) => ({
    candidate,
    isOwn: ownCountOf(state)?.candidate === candidate,
    slots: voters.map((voter) => ({
      sid: voter,
      state: slotState(state, servers, cast, { voter, candidate }),
    })),
  }));
}
