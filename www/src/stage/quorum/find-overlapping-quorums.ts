// Finds two quorums that the run has reached: one that stored a value, and a later one that must
// not miss it. The core names the members of both.
import { isSameZxid } from "../../engine/model/zxid";
import type {
  Ballot,
  Frame,
  LogEntry,
  Proposal,
  QuorumProgress,
  ServerFrame,
  Sid,
} from "../../engine/types";
import { isOutOfView } from "../logs/entries";
import type { LabView } from "../../engine/model/api";
import { foldFrames, type Frames, traceEvents } from "../../engine/model/record/fold-frames";
import { sidOf } from "../../engine/model/hosts";

type Sets = { first: readonly Sid[]; second: readonly Sid[] };
/** `leaderHadIt` describes the leader's log at its election. */
export type ZabPair = Sets & { kind: "zab"; write: LogEntry; leader: Sid; leaderHadIt: boolean };
export type PaxosPair = Sets & { kind: "paxos"; chosen: Proposal; ballot: Ballot };
export type Pair = ZabPair | PaxosPair;

type Zab = {
  pair: ZabPair | null;
  stored: { write: LogEntry; by: readonly Sid[] } | null;
  /** The votes with which each server is ending, or has ended, its election. */
  counts: ReadonlyMap<Sid, QuorumProgress>;
  leading: readonly Sid[];
  /** The latest election that has a winner. */
  election: { leader: ServerFrame; voters: readonly Sid[]; position: number } | null;
};

/** Returns a server's copy of a write. After a split brain, another write can have the same zxid. */
export const copyOf = ({ log }: ServerFrame, write: LogEntry): LogEntry | undefined =>
  log.find(
    ({ zxid, op, path, value, state }) =>
      isSameZxid(zxid, write.zxid) &&
      state !== "torn" &&
      op === write.op &&
      path === write.path &&
      value === write.value,
  );

const membersOf = ({ slots }: QuorumProgress): Sid[] =>
  slots.filter(({ state }) => state === "in").map(({ sid }) => sid);

const zabAt = foldFrames<Zab>(
  { pair: null, stored: null, counts: new Map(), leading: [], election: null },
  (before, frame) => {
    let { pair, stored, leading, election } = before;
    for (const { sid, tray } of frame.filled) {
      const log = frame.servers.find((server) => server.sid === sid)?.log;
      const write = log?.find(({ zxid }) => tray.zxid && isSameZxid(zxid, tray.zxid));
      if (tray.of === "acks" && write) stored = { write, by: membersOf(tray) };
    }
    const counts = frame.servers.reduce(withCount, before.counts);
    for (const server of frame.servers) {
      const { sid, up } = server;
      const leads = up?.role === "Leading";
      if (leads === leading.includes(sid)) continue;
      leading = leads ? [...leading, sid] : leading.filter((other) => other !== sid);
      if (!leads) continue;
      // A leader can also learn of its election from its followers.
      const votes = [counts.get(sid), ...counts.values()].find((one) => one?.candidate === sid);
      pair = null;
      election = votes
        ? { leader: server, voters: membersOf(votes), position: frame.position }
        : null;
      if (!stored || !votes) continue;
      const { write, by: first } = stored;
      const leaderHadIt = copyOf(server, write) !== undefined || isOutOfView(server, write.zxid);
      pair = { kind: "zab", first, second: membersOf(votes), write, leader: sid, leaderHadIt };
    }
    return { pair, stored, counts, leading, election };
  },
);

/** `filled` omits elections. A server sets its `Decide` timer when its votes form a quorum. */
function withCount(counts: Zab["counts"], { sid, up }: ServerFrame): Zab["counts"] {
  if (up?.tray?.of === "votes" && up.timers.some(([kind]) => kind === "Decide")) {
    return new Map(counts).set(sid, up.tray);
  }
  const isObsolete = counts.has(sid) && (!up || up.role === "Looking");
  return isObsolete ? new Map([...counts].filter(([other]) => other !== sid)) : counts;
}

type Paxos = {
  pair: PaxosPair | null;
  /** Each acceptor's last accepted proposal, which frames omit while it is down. */
  accepted: ReadonlyMap<Sid, Proposal | null>;
  /** Every acceptance and every promise so far. */
  acceptances: readonly { sid: Sid; proposal: Proposal }[];
  promises: readonly { sid: Sid; ballot: Ballot; reported: Proposal | null }[];
  chosen: { proposal: Proposal; by: readonly Sid[] } | null;
  /** The chosen ballot, and the ballots whose promises reported one of these, which are later. */
  successors: readonly Ballot[];
};

const isSameBallot = (a: Ballot, b: Ballot): boolean =>
  a.round === b.round && a.proposer === b.proposer;

export const paxosAt = foldFrames<Paxos>(
  { pair: null, accepted: new Map(), acceptances: [], promises: [], chosen: null, successors: [] },
  (before, frame) => withPromises(withAcceptances(before, frame), frame),
);

function withAcceptances(before: Paxos, frame: Frame): Paxos {
  let { accepted, acceptances } = before;
  for (const { sid, paxos } of frame.servers) {
    if (!paxos?.acceptor || !paxos.up) continue;
    const proposal = paxos.up.accepted;
    const previous = accepted.get(sid);
    if (proposal && previous && isSameBallot(proposal.ballot, previous.ballot)) continue;
    accepted = new Map(accepted).set(sid, proposal);
    if (proposal) acceptances = [...acceptances, { sid, proposal }];
  }
  const next = { ...before, accepted, acceptances };
  const ballot = before.chosen ? undefined : frame.chosen?.[0];
  const members = ballot
    ? acceptances.filter((one) => isSameBallot(one.proposal.ballot, ballot))
    : [];
  const proposal = members[0]?.proposal;
  if (!proposal) return next;
  const by = members.map(({ sid }) => sid);
  return { ...next, chosen: { proposal, by }, successors: [proposal.ballot] };
}

function withPromises(before: Paxos, frame: Frame): Paxos {
  let { pair, promises, successors } = before;
  const { chosen } = before;
  for (const line of traceEvents(frame)) {
    const sid = line.host ? sidOf(line.host) : null;
    if (line.event !== "PromiseGiven" || sid === null) continue;
    const reported = (line["accepted"] ?? null) as Proposal | null;
    promises = [...promises, { sid, ballot: line["ballot"] as Ballot, reported }];
  }
  const isSuccessor = (ballot: Ballot): boolean =>
    successors.some((one) => isSameBallot(one, ballot));
  for (const { paxos } of frame.servers) {
    const { stage, ballot } = paxos?.up ?? {};
    const hasPromises = stage === "Ready" || stage === "Accepting";
    if (!chosen || !ballot || !hasPromises || isSuccessor(ballot)) continue;
    const given = promises.filter((promise) => isSameBallot(promise.ballot, ballot));
    if (!given.some(({ reported }) => reported && isSuccessor(reported.ballot))) continue;
    successors = [...successors, ballot];
    const second = given.map(({ sid }) => sid);
    pair = { kind: "paxos", first: chosen.by, second, chosen: chosen.proposal, ballot };
  }
  return { ...before, pair, promises, successors };
}

/** Returns the pair of the latest election or, in Paxos, of the latest ballot after a choice. */
export function pairAt(frames: Frames, position: number, isPaxos: boolean): Pair | null {
  return (isPaxos ? paxosAt : zabAt)(frames, position).pair;
}

const serversAt = foldFrames<ReadonlyMap<Sid, ServerFrame>>(
  new Map(),
  (before, { servers }) => new Map([...before, ...servers.map((one) => [one.sid, one] as const)]),
);

/**
 * Returns the pair for the last transaction of the latest election's winner, and the servers at that
 * election. The first set is read from the logs, because the write may precede the run.
 */
export function inheritedAt(
  frames: Frames,
  position: number,
): { pair: ZabPair; servers: ServerFrame[] } | null {
  const { election } = zabAt(frames, position);
  const write = election?.leader.log.at(-1);
  if (!election || !write) return null;
  const servers = [...serversAt(frames, election.position).values()];
  const first = servers.filter((server) => copyOf(server, write)).map(({ sid }) => sid);
  const second = election.voters;
  const leader = election.leader.sid;
  return { pair: { kind: "zab", first, second, write, leader, leaderHadIt: true }, servers };
}

type Lab = Pick<LabView, "frameAt" | "position" | "stepPicture">;

export const isPaxosRun = ({ stepPicture }: Pick<Lab, "stepPicture">): boolean =>
  stepPicture?.servers.some(({ paxos }) => paxos) ?? false;

/** True if `QuorumView` has a figure to show at the cursor. It reads each frame only once. */
export const hasQuorumPair = (lab: Lab): boolean =>
  pairAt(lab, lab.position, isPaxosRun(lab)) !== null;
