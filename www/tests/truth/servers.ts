// The conditions for sentences about servers, their logs and their timers.
import type { Role, ServerState, Stage, TimerKind, Zxid } from "../../src/engine/types";
import { about, type Claim, isAtLeast, label, type World } from "./world";

const when = about();
const server = about("server");
const read = about("server", "path");
const entry = about("server", "entry");
const sync = about("sync");

const hasRole = (role: Role) => server(({ server }) => server.up?.role === role);
const acts = (role: Role) => server(({ server }) => server.up?.role === role && !server.paused);
const isPaused = server(({ world, server }) => world.hasFault("Pause", `s${server.sid}`));
const refuses = server(({ server: { up } }) => !up?.serving && !up?.read_only);
const isReadOnly = server(({ server: { up } }) => up?.read_only && !up.serving);
const hasChosen = ({ server, args }: Claim) => `S${server?.up?.leader}` === args.leader;
const isLinked = ({ world, server, args }: Claim) => {
  const own = `s${server?.sid}`;
  const leader = String(args.leader).toLowerCase();
  return (
    world.running(own)?.serving &&
    world.running(leader)?.role === "Leading" &&
    !world.isCut(leader, own) &&
    !world.hasFault("QuorumPort", leader)
  );
};
const learns = (role: Role) =>
  server((claim) => claim.server.up?.role === role && hasChosen(claim) && isLinked(claim));
const prefers = (isVoter: boolean) =>
  server(
    ({ server: { sid, up, observer }, args }) =>
      up?.role === "Looking" &&
      `S${up.vote?.leader}` === args.leader &&
      (up.members?.voters.includes(sid) ?? !observer) === isVoter,
  );
const isDeposed = ({ world, args }: Claim) =>
  world.up(args.server)?.role === "Leading" &&
  Number(world.up(args.server)?.epochs.current) < Number(args.epoch) &&
  world.latest(
    (then) =>
      then.up(args.leader)?.role === "Leading" &&
      then.up(args.leader)?.epochs.current === Number(args.epoch),
  );
const followsDeposed = server(({ world, server }) => {
  const epoch = world.up(server.up?.leader)?.epochs.current ?? Infinity;
  return world.latest(({ servers }) => servers.some(({ up }) => up && up.epochs.current > epoch));
});

const timer = (up: ServerState | null | undefined, kind: TimerKind) =>
  up?.timers.find(([one]) => one === kind)?.[1];

/** True if the server leaves its role when the timer is due, unless a message or a fault comes first. */
function leavesRole(world: World, name: unknown, kind: TimerKind): boolean {
  const up = world.running(name);
  const due_us = timer(up, kind);
  if (due_us === undefined) return false;
  const end = world.earliest(
    (then) =>
      timer(then.running(name), kind) !== due_us ||
      then.frame.at_us > Math.max(due_us, world.frame.at_us) + 1000,
  );
  if (!end) return true;
  if (timer(end.running(name), kind) === due_us) return false;
  const hasFired = end.frame.step?.startsWith("tick") && end.frame.at_us >= due_us;
  return !hasFired || end.up(name)?.role !== up?.role;
}

const deadline = (kind: TimerKind, ...roles: Role[]) =>
  about(
    "server",
    "due_us",
  )(
    ({ world, server: { sid, up }, due_us }) =>
      up && roles.includes(up.role) && timer(up, kind) === due_us && leavesRole(world, sid, kind),
  );

/** True unless the server decides for its current vote before the wait is over. */
function waitsInFull(world: World, name: unknown): boolean {
  const up = world.up(name);
  const end = world.earliest((then) => timer(then.up(name), "Decide") !== timer(up, "Decide"));
  const vote = end?.up(name)?.vote;
  const isSame =
    vote?.peer_epoch === up?.vote?.peer_epoch && label(vote?.zxid) === label(up?.vote?.zxid);
  return (
    !end ||
    !isSame ||
    end.up(name)?.leader !== up?.vote?.leader ||
    end.frame.at_us >= Number(timer(up, "Decide"))
  );
}

const isDurable = entry(
  ({ server: { up }, entry }) => up && isAtLeast(up.last_durable, entry.zxid),
);
const isInMemory = entry(
  ({ server: { up }, entry }) => up && !isAtLeast(up.last_durable, entry.zxid),
);
const isCommitted = (isApplied: boolean) =>
  entry(
    ({ world, server: { up }, entry }) =>
      up &&
      isAtLeast(world.lastCommitted, entry.zxid) &&
      isAtLeast(up.last_applied, entry.zxid) === isApplied,
  );

const sends = (kind: string, reason: Parameters<typeof sync>[0]) =>
  sync((claim) => {
    const { leader, learner } = claim.sync;
    const first = ({ frame }: World) =>
      frame.sent.find(
        (one) =>
          one.from === `s${leader}` &&
          one.to === `s${learner}` &&
          /^(DIFF|TRUNC|SNAP)$/.test(one.kind),
      );
    // Nothing is sent on a connection that the learner has closed.
    return (first(claim.world)?.kind ?? kind) === kind && reason(claim);
  });
const leaderLacksLast = ({ world, sync }: Claim) =>
  !world.server(sync?.leader)?.log.some(({ zxid }) => label(zxid) === label(sync?.last));
const isTooOld = ({ world, sync }: Claim) => {
  const oldest = world.up(sync?.leader)?.min_committed_log;
  return sync && oldest && (oldest.counter === 0 || !isAtLeast(sync.last, oldest));
};

const inStage = (stage: Stage, hasQuorum: boolean) =>
  server(
    ({ server: { paxos } }) =>
      paxos?.up?.stage === stage && paxos.up.counted.length >= paxos.up.need === hasQuorum,
  );
const isLeading = when(({ world, args }) =>
  /Leading|Standalone/.test(world.up(args.server)?.role ?? ""),
);
const isSuperseded = server(
  ({ world, server: { up } }) =>
    up?.role === "Leading" &&
    world.latest(({ servers }) =>
      servers.some(
        (one) =>
          one.up?.role === "Leading" && one.up.serving && one.up.epochs.current > up.epochs.current,
      ),
    ),
);
const isDamaged = server(({ world, server }) =>
  world.latest(({ frame }) =>
    new RegExp(`^(flip-byte|lose-sectors|tear) ${server.sid}\\b`).test(frame.step ?? ""),
  ),
);
const hasEntry = (world: World, name: unknown, zxid: Zxid) =>
  world
    .server(name)
    ?.log.some(
      (one) => label(one.zxid) === label(zxid) && one.state !== "memory" && one.state !== "torn",
    );
/** Whether the server's version of a znode is committed. */
const hasCommittedValue = ({ world, server, path = "" }: Claim) => {
  const own = world.znode(server?.sid, path)?.mzxid;
  return (
    own &&
    isAtLeast(world.lastCommitted, own) &&
    !server?.log.some(({ zxid, state }) => state === "disk" && label(zxid) === label(own))
  );
};

export const SERVERS = {
  "explain.role.Looking": acts("Looking"),
  "explain.role.Following": learns("Following"),
  "explain.role.Observing": learns("Observing"),
  "explain.role.joining": server((claim) => hasChosen(claim) && !claim.server.up?.serving),
  "explain.role.orphaned": server((claim) => hasChosen(claim) && !isLinked(claim)),
  "explain.role.Leading": server(
    ({ world, server: { sid, up, paused, deposed } }) =>
      up?.role === "Leading" && up.serving && !paused && !deposed && !world.isRemoved(sid),
  ),
  "explain.role.Leading.early": server(
    ({ server: { up, paused } }) => up?.role === "Leading" && !up.serving && !paused,
  ),
  "explain.role.removed": server(
    ({ world, server: { sid, up } }) =>
      up?.role === "Leading" &&
      world.isRemoved(sid) &&
      !world.next?.frame.sent.some(({ from, kind }) => from === `s${sid}` && kind === "COMMIT"),
  ),
  "explain.role.Settling": acts("Settling"),
  "explain.role.Standalone": acts("Standalone"),
  "explain.role.Halted": hasRole("Halted"),
  "explain.role.Down": server(({ server }) => !server.up),
  "explain.role.paused": isPaused,
  "explain.deposed": when(isDeposed),
  "explain.vote": prefers(true),
  "explain.vote.nonVoter": prefers(false),
  "explain.read.value": read(
    (claim) =>
      (claim.world.znode(claim.args.server, claim.path)?.data ?? "") === claim.args.value &&
      (claim.server.up?.serving || hasCommittedValue(claim)),
  ),
  "explain.read.uncommitted": read(
    (claim) => claim.server.up?.read_only && !hasCommittedValue(claim),
  ),
  "explain.read.absent": read(({ world, args, path }) => !world.znode(args.server, path)),
  "explain.read.refused": refuses,
  "inspector.votes.noneReceived": server(({ world, server }) =>
    world.servers.every(({ sid }) =>
      world.delivered(`s${sid}`, `s${server.sid}`).every(({ kind }) => kind !== "NOTIFICATION"),
    ),
  ),
  "pieces.stale.is": read(
    ({ world, server: { sid, up }, path }) =>
      up &&
      !isAtLeast(up.last_applied, world.committed.get(path)?.mzxid ?? world.lastCommitted) &&
      label(world.znode(sid, path)?.mzxid) !== label(world.committed.get(path)?.mzxid),
  ),
  "pieces.followsDeposed.is": followsDeposed,
  "pieces.readOnly.is": isReadOnly,
  "pieces.fault.Pause.is": server(({ server }) => server.paused),
  "pieces.tile.memory.is": isInMemory,
  "pieces.tile.disk.is": isDurable,
  "pieces.tile.stored.is": entry(({ server }) => !server.up),
  "pieces.tile.committed.is": isCommitted(false),
  "pieces.tile.applied.is": isCommitted(true),
  "pieces.tile.snapshot.is": entry(({ world, server: { sid }, entry: { zxid } }) =>
    world.latest((then) => {
      const up = then.up(sid);
      // A script can give a server a snapshot.
      return up ? isAtLeast(up.last_processed, zxid) : !then.previous && hasEntry(then, sid, zxid);
    }),
  ),
  "pieces.tile.truncated.is": entry(
    ({ world, server: { sid, up }, entry: { zxid } }) =>
      !hasEntry(world, sid, zxid) &&
      world.latest((then) => hasEntry(then, sid, zxid)) &&
      world.delivered(`s${up?.leader}`, `s${sid}`).some(({ kind }) => /TRUNC|SNAP/.test(kind)),
  ),
  "pieces.tile.torn.is": entry(({ world, server: { sid, up } }) => {
    const last = world.latest((then) => then.up(sid))?.up(sid);
    return !up && last && !isAtLeast(last.last_durable, last.last_logged);
  }),
  "pieces.damaged.is": isDamaged,
  "pieces.deposed.is": isSuperseded,
  "pieces.paused.is": isPaused,
  "pieces.role.Off.is": server(({ world, server }) => !world.latest((then) => then.up(server.sid))),
  "pieces.violation.is": server(({ world, server }) =>
    world.frame.broken.some(({ servers }) => servers.includes(server.sid)),
  ),
  "pieces.diskFailing.is": server(({ world, server: { sid } }) => {
    const durable = world.up(sid)?.last_durable;
    return !durable || isAtLeast(durable, world.next?.up(sid)?.last_durable ?? durable);
  }),
  "pieces.proposed.is": read(({ server: { up, log }, path }) =>
    log.some(
      (one) => one.path === path && up && (!up.serving || !isAtLeast(up.last_applied, one.zxid)),
    ),
  ),

  "inspector.server.outdated": isSuperseded,
  "inspector.corrupt.alreadyDamaged": isDamaged,
  "inspector.corrupt.notOnDisk": entry(
    ({ world, server, entry }) => !hasEntry(world, server.sid, entry.zxid),
  ),
  "inspector.entry.acked": entry(({ world, entry }) =>
    world.servers.some(({ sid }) => world.hasCommitted(`s${sid}`, entry.zxid)),
  ),
  "inspector.sync.snap.requested": sends(
    "SNAP",
    ({ world, sync }) =>
      world
        .delivered(`s${sync.learner}`, `s${sync.leader}`)
        .findLast(({ kind }) => kind === "ACKEPOCH")?.zxid?.epoch === 0xffff_ffff,
  ),
  "inspector.sync.snap.uncut": sends("SNAP", ({ world, sync }) =>
    world.latest(({ frame }) =>
      frame.syncs?.some(
        ({ learner, last, why }) =>
          learner === sync.learner && label(last) === label(sync.last) && why.startsWith("trunc"),
      ),
    ),
  ),
  "inspector.events.leads": isLeading,
  "inspector.role.Settling": hasRole("Settling"),
  "inspector.role.Looking": hasRole("Looking"),
  "inspector.role.Following": server(
    (claim) => claim.server.up?.role === "Following" && hasChosen(claim),
  ),
  "inspector.role.Observing": server(
    (claim) => claim.server.up?.role === "Observing" && hasChosen(claim),
  ),
  "inspector.role.Leading": hasRole("Leading"),
  "inspector.role.Standalone": hasRole("Standalone"),
  "inspector.role.Halted": hasRole("Halted"),
  "inspector.server.paused": isPaused,
  "inspector.server.paused.text": isPaused,
  "inspector.server.serving": server(({ world, server }) => world.running(server.sid)?.serving),
  "inspector.server.readOnly": isReadOnly,
  "inspector.server.notServing": refuses,
  "inspector.server.deposed": hasRole("Leading"),
  "inspector.server.deposed.text": when(isDeposed),
  "inspector.server.deposed.until": when(
    (claim) => isDeposed(claim) && leavesRole(claim.world, claim.args.server, "Silence"),
  ),
  "inspector.server.followsDeposed": followsDeposed,
  "inspector.server.followsDeposed.text": followsDeposed,
  "inspector.disk.idle": server(({ server }) =>
    server.log.every(({ state }) => state !== "memory"),
  ),
  "inspector.votes.quorum": server(
    ({ server: { up } }) =>
      up?.tray &&
      up.tally.filter(({ vote }) => vote.leader === up.vote?.leader).length >= up.tray.need,
  ),
  // Earlier revisions, which stored runs use, decide as soon as all voters agree.
  "inspector.votes.wait": when(
    ({ world, args, isCurrent }) =>
      leavesRole(world, args.server, "Decide") && (!isCurrent || waitsInFull(world, args.server)),
  ),
  "inspector.log.empty": server(({ server }) =>
    server.log.every(({ state }) => state === "snapshot"),
  ),
  "inspector.log.uncommitted": server(
    ({ server: { up }, args }) => label(up?.last_applied) === args.zxid && !up?.serving,
  ),
  "inspector.entry.memory": isInMemory,
  "inspector.entry.disk": entry(
    ({ server: { up }, entry }) => !up || isAtLeast(up.last_durable, entry.zxid),
  ),
  "inspector.entry.committed": isCommitted(false),
  "inspector.entry.applied": isCommitted(true),
  "inspector.sync.diff.same": sends("DIFF", ({ sync }) => label(sync.last) === label(sync.to)),
  "inspector.sync.diff.window": sends(
    "DIFF",
    (claim) => !isTooOld(claim) && isAtLeast(claim.sync.to, claim.sync.last),
  ),
  "inspector.sync.diff.log": sends("DIFF", isTooOld),
  "inspector.sync.trunc.ahead": sends("TRUNC", ({ sync }) => !isAtLeast(sync.to, sync.last)),
  "inspector.sync.trunc.other": sends("TRUNC", leaderLacksLast),
  "inspector.sync.snap.empty": sends("SNAP", ({ sync }) => label(sync.last) === "0:0"),
  "inspector.sync.snap.idle": sends(
    "SNAP",
    ({ world, sync }) =>
      sync.to.counter === 0 &&
      label(world.up(sync.leader)?.max_committed_log) ===
        label(world.up(sync.leader)?.min_committed_log),
  ),
  "inspector.sync.snap.unknown": sends("SNAP", ({ sync }) => sync.last.counter === 0),
  "inspector.sync.snap.old": sends("SNAP", isTooOld),
  "inspector.sync.snap.other": sends("SNAP", leaderLacksLast),
  "inspector.partition.none": when(({ world }) => world.cuts.length === 0),
  "inspector.paxos.stage.Preparing": inStage("Preparing", false),
  "inspector.paxos.stage.Ready": inStage("Ready", true),
  "inspector.paxos.stage.Accepting": inStage("Accepting", false),
  "inspector.paxos.stage.Done": inStage("Done", true),
  "inspector.ballots.isChosen": when(({ world, args }) => {
    const acceptors = world.servers.filter(({ paxos }) => paxos?.acceptor);
    const agreed = acceptors.filter(({ sid }) =>
      world.latest((then) => then.server(sid)?.paxos?.up?.accepted?.value === args.value),
    );
    return 2 * agreed.length > acceptors.length;
  }),
  "inspector.ballots.notChosen": when(
    ({ world }) => !world.latest(({ frame }) => frame.ensemble?.phase === "chosen"),
  ),
  "inspector.ballots.learned": when(({ world }) =>
    world.servers.some(({ paxos }) => paxos?.up?.learned),
  ),
  "inspector.ballots.notLearned": when(
    ({ world }) => !world.servers.some(({ paxos }) => paxos?.up?.learned),
  ),

  "stage.tally.votes": when(
    ({ world, args }) => `S${world.up(args.server)?.vote?.leader}` === args.candidate,
  ),
  "stage.tally.reports": isLeading,
  "stage.tally.promises": isLeading,
  "stage.tally.synced": isLeading,
  "stage.tally.acks": isLeading,
  "stage.deadline.leader": deadline("Silence", "Following", "Observing"),
  "stage.deadline.quorum": deadline("Silence", "Leading"),
  "stage.deadline.join": deadline("Join", "Following", "Observing"),
  "stage.deadline.establish": deadline("Join", "Leading"),
  "stage.deadline.decide": deadline("Decide", "Looking"),
  "stage.deadline.frozen": isPaused,
};
