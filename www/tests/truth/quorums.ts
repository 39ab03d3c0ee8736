// The conditions for sentences about tallies, compared votes, partitions and sites.
import type { MessageFrame, QuorumKind, Vote } from "../../src/engine/types";
import { about, type Claim, fieldOf, isAtLeast, label, type World } from "./world";

const when = about();
const slot = about("server", "slot");
const compared = about("comparison");

const RESPONSES: Record<QuorumKind, RegExp> = {
  votes: /./,
  promises: /^(FOLLOWERINFO|ACKEPOCH)$/,
  synced: /^ACK$/,
  acks: /^ACK$/,
};

/** The voter's messages that have reached the server, and that the slot is about. */
function responses({ world, server, slot }: Claim): MessageFrame[] {
  return world.delivered(`s${slot?.sid}`, `s${server?.sid}`).filter(({ kind, ballot, zxid }) => {
    if (!slot || !RESPONSES[slot.of].test(kind)) return false;
    if (slot.of === "votes") return ballot === slot.candidate;
    return !slot.zxid || (zxid && isAtLeast(zxid, slot.zxid));
  });
}

const hasResponded = (claim: Claim) =>
  claim.slot?.sid === claim.server?.sid ||
  responses(claim).length > 0 ||
  // With a wrong myid, another server responds in the voter's name.
  claim.world.latest(({ frame }) => frame.step?.includes("myid"));
const currentVote = ({ server, slot }: Claim) =>
  server?.up?.tally.find(({ voter }) => voter === slot?.sid);
function isUncounted(claim: Claim): boolean {
  const [{ slot }, known] = [claim, currentVote(claim)];
  if (slot?.of === "votes") {
    if (!known?.counted || known.vote.leader !== slot.candidate) return true;
    const own = claim.server?.up?.vote;
    return (
      own?.leader === slot.candidate &&
      differences({ winner: own, loser: known.vote }).some(Boolean)
    );
  }
  return slot?.of !== "acks" || responses(claim).length === 0;
}
const isCounted = slot(
  (claim) =>
    hasResponded(claim) &&
    (claim.slot.of !== "votes" || claim.slot.sid === claim.server.sid || !isUncounted(claim)),
);
const isCut = ({ world, server, slot }: Claim) =>
  world.isCut(`s${server?.sid}`, `s${slot?.sid}`) ||
  world.isCut(`s${slot?.sid}`, `s${server?.sid}`);

/** The voters that each possible leader or proposer can work with. */
function teams(world: World): number[][] {
  const voters = world.faults?.voters ?? [];
  return world.servers
    .filter(({ sid, paxos }) => world.isRunning(sid) && (paxos?.proposer ?? voters.includes(sid)))
    .map(({ sid }) => {
      const peers = world.hasFault("QuorumPort", `s${sid}`) ? [] : world.peers(sid);
      return voters.filter((voter) => voter === sid || peers.some((peer) => peer.sid === voter));
    });
}
const isMajority = (world: World, sids: number[]) =>
  2 * sids.length > (world.faults?.voters.length ?? 0);
const hasQuorum = (expected: boolean) =>
  when(
    ({ world, hasGroups }) =>
      hasGroups || teams(world).some((team) => isMajority(world, team)) === expected,
  );
const survives = (expected: boolean) =>
  about("site")(({ world, site, hasGroups }) => {
    const others = world.faults?.voters.filter((sid) => !site.servers.includes(sid)) ?? [];
    return hasGroups || isMajority(world, others) === expected;
  });

const FIELDS = ["epoch", "zxid", "id"];
const differences = ({ winner, loser }: { winner: Vote; loser: Vote }) => [
  winner.peer_epoch - loser.peer_epoch,
  winner.zxid.epoch - loser.zxid.epoch || Number(winner.zxid.counter) - Number(loser.zxid.counter),
  winner.leader - loser.leader,
];
const decides = ({ comparison }: Claim) =>
  comparison && Number(differences(comparison)[FIELDS.indexOf(comparison.field)]) > 0;

/** True if no such message arrives before the faults change. */
const neverArrives = (world: World, test: (message: MessageFrame) => unknown) => {
  const end = world.next?.earliest((then) => then.frame.faults ?? then.arrivals.some(test));
  return !end?.arrivals.some(test);
};

export const QUORUMS = {
  "inspector.slot.in": isCounted,
  "pieces.slot.in.is": isCounted,
  "inspector.slot.open": slot(isUncounted),
  "pieces.slot.open.is": slot(isUncounted),
  "inspector.slot.expected": slot(
    (claim) => isUncounted(claim) && claim.world.up(claim.slot.sid) && !isCut(claim),
  ),
  "inspector.slot.down": slot(({ world, slot }) => !world.up(slot.sid)),
  "inspector.slot.cut": slot((claim) => {
    const { world, server, slot } = claim;
    const isBlocked =
      slot.of === "votes"
        ? world.hasFault("ElectionPort", `s${Math.min(server.sid, slot.sid)}`)
        : world.hasFault("QuorumPort", `s${server.sid}`);
    return isBlocked || isCut(claim);
  }),
  "inspector.slot.outside": slot((claim) =>
    responses(claim).some((one) => /LEADING|FOLLOWING/.test(fieldOf(one, "state"))),
  ),
  "inspector.slot.changed": slot(
    (claim) => hasResponded(claim) && currentVote(claim)?.vote.leader !== claim.slot.candidate,
  ),
  "inspector.site.dispensable": survives(true),
  "inspector.site.essential": survives(false),
  "inspector.partition.quorum": hasQuorum(true),
  "inspector.partition.noQuorum": hasQuorum(false),
  "inspector.partition.unavailable": when(({ world, args, hasGroups }) => {
    const away = (args.names as string[]).map((name) => world.server(name)?.sid);
    const others = world.faults?.voters.filter((sid) => !away.includes(sid)) ?? [];
    const all = [[], ...teams(world)];
    return (
      all.some((team) => team.join() === others.join()) &&
      (hasGroups || all.every((team) => team.length <= others.length))
    );
  }),
  "pieces.partition.is": about("sides")(({ world, sides }) => {
    const sideOf = (host: string) => sides.findIndex((side) => side.includes(host));
    const hosts = sides.flat();
    return hosts.every((a) => hosts.every((b) => sideOf(a) === sideOf(b) || world.isCut(a, b)));
  }),
  "pieces.fault.QuorumPort.is": about("server")(({ world, server }) =>
    neverArrives(world, ({ kind, to }) => kind === "FOLLOWERINFO" && to === `s${server.sid}`),
  ),
  "pieces.fault.ElectionPort.is": about("server")(({ world, server }) =>
    neverArrives(
      world,
      ({ kind, from, to }) => kind === "NOTIFICATION" && [from, to].sort()[0] === `s${server.sid}`,
    ),
  ),
  "pieces.nonVoter.is": about("server")(({ world, server }) => world.isRemoved(server.sid)),
  "pieces.voters.is": about("server")(
    ({ world }) =>
      new Set(world.servers.flatMap(({ up }) => up?.members?.voters.join() ?? [])).size > 1,
  ),
  "stage.compare.decides": compared(decides),
  "stage.compare.equal": compared(
    ({ comparison, times }) =>
      differences(comparison)
        .slice(0, FIELDS.indexOf(comparison.field))
        .filter((one) => one === 0).length === times,
  ),
  "stage.compare.summary": compared(
    (claim) => decides(claim) && claim.args.leader === `S${claim.comparison.winner.leader}`,
  ),
  "stage.compare.age": compared(({ world, comparison: { age_us = NaN, winner, loser } }) =>
    world.arrivals.some(
      ({ id, vote }) =>
        [winner, loser].some(
          (one) => one.leader === vote?.leader && label(one.zxid) === label(vote.zxid),
        ) && world.frame.at_us - age_us <= Number(world.sending(id)?.frame.at_us),
    ),
  ),
};
