// The simulated world after each step. It is built from raw frames, without the page's model.
import type {
  Ballot,
  ClientFrame,
  Frame,
  Host,
  LinkDirection,
  LogEntry,
  MessageFrame,
  QuorumProgress,
  ServerFrame,
  ServerState,
  SiteFrame,
  SyncFrame,
  ZnodeFrame,
  Zxid,
} from "../../src/engine/types";
import type { Comparison } from "../../src/stage/ensemble/panels/content";

type Tree = ReadonlyMap<string, ZnodeFrame>;

export const label = (zxid?: Zxid | null): string => (zxid ? `${zxid.epoch}:${zxid.counter}` : "");
export const isAtLeast = (a: Zxid, b: Zxid): boolean =>
  (a.epoch - b.epoch || Number(a.counter) - Number(b.counter)) >= 0;
export const fieldOf = ({ fields }: MessageFrame, field: string): string =>
  fields.find(({ name }) => name === field)?.value ?? "";

function changed(tree: Tree | undefined, { znodes, gone }: NonNullable<Frame["committed"]>): Tree {
  const next = new Map(tree);
  for (const path of gone) next.delete(path);
  for (const znode of znodes) next.set(znode.path, znode);
  return next;
}

const merged = <T>(old: readonly T[], fresh: readonly T[], id: keyof T): readonly T[] =>
  fresh.length === 0 ? old : [...new Map([...old, ...fresh].map((one) => [one[id], one])).values()];

export class World {
  readonly frame: Frame;
  readonly previous: World | undefined;
  next: World | undefined;
  readonly servers: readonly ServerFrame[];
  readonly clients: readonly ClientFrame[];
  readonly cuts: readonly LinkDirection[];
  readonly faults: Frame["faults"];
  readonly held: readonly string[];
  readonly committed: Tree;
  readonly lastCommitted: Zxid;
  readonly trees: Map<number, Tree>;
  /** The messages that this step delivers. */
  readonly arrivals: MessageFrame[];
  /** The messages of the whole run: where each was sent, and the deliveries on each link. */
  readonly #sent: Map<string, [World, MessageFrame]>;
  readonly #delivered: Map<string, [number, MessageFrame][]>;

  constructor(frame: Frame, previous?: World) {
    this.frame = frame;
    this.previous = previous;
    if (previous) previous.next = this;
    this.servers = merged(previous?.servers ?? [], frame.servers, "sid");
    this.clients = merged(previous?.clients ?? [], frame.clients, "host");
    this.cuts = frame.cuts ?? previous?.cuts ?? [];
    this.faults = frame.faults ?? previous?.faults ?? null;
    this.held = frame.held ?? previous?.held ?? [];
    this.committed = frame.committed
      ? changed(previous?.committed, frame.committed)
      : (previous?.committed ?? new Map());
    this.lastCommitted = frame.ensemble?.last_committed ??
      previous?.lastCommitted ?? { epoch: 0, counter: 0 };
    this.trees = new Map(previous?.trees);
    for (const tree of frame.trees)
      this.trees.set(tree.sid, changed(this.trees.get(tree.sid), tree));
    this.#sent = previous ? previous.#sent : new Map<string, never>();
    this.#delivered = previous ? previous.#delivered : new Map<string, never>();
    for (const message of frame.sent) this.#sent.set(message.id, [this, message]);
    this.arrivals = frame.ended.flatMap(({ id, how }) =>
      how === "lost" ? [] : (this.#sent.get(id)?.[1] ?? []),
    );
    for (const message of this.arrivals.filter(({ quiet }) => !quiet)) {
      const link = `${message.from} ${message.to}`;
      this.#delivered.set(link, [...(this.#delivered.get(link) ?? []), [frame.position, message]]);
    }
  }

  sending(id: string): World | undefined {
    return this.#sent.get(id)?.[0];
  }

  /** The messages that have arrived on a link so far, without heartbeats. */
  delivered(from: Host, to: Host): MessageFrame[] {
    const all = this.#delivered.get(`${from} ${to}`) ?? [];
    return all.filter(([position]) => position <= this.frame.position).map(([, one]) => one);
  }

  /** A leader with a slow disk commits on its followers' ACKs, before any tree has the transaction. */
  hasCommitted(leader: Host, zxid: Zxid): boolean {
    if (isAtLeast(this.lastCommitted, zxid)) return true;
    const voters = this.faults?.voters ?? [];
    const isAck = (one: MessageFrame) =>
      one.kind === "ACK" && one.zxid && isAtLeast(one.zxid, zxid);
    const acks = voters.filter((sid) => this.delivered(`s${sid}`, leader).some(isAck));
    return 2 * acks.length > voters.length;
  }

  /** Finds a server by its id, its host or its name in a sentence. */
  server(name: unknown): ServerFrame | undefined {
    const id = typeof name === "number" ? name : Number(String(name).replace(/^s/i, ""));
    return this.servers.find(({ sid, paxos }) => sid === id || (paxos && paxos.name === name));
  }

  up(name: unknown): ServerState | undefined {
    return this.server(name)?.up ?? undefined;
  }

  /** The state of a server that is up and not paused. */
  running(name: unknown): ServerState | undefined {
    return this.server(name)?.paused ? undefined : this.up(name);
  }

  /** Whether a server has activated a configuration in which it is not a voter. */
  isRemoved(name: unknown): boolean {
    const server = this.server(name);
    return server?.up?.members?.voters.includes(server.sid) === false;
  }

  /** Also applies to Paxos processes. */
  isRunning(name: unknown): boolean {
    const server = this.server(name);
    return Boolean(server?.up ?? server?.paxos?.up) && !server?.paused;
  }

  znode(name: unknown, path: string): ZnodeFrame | undefined {
    return this.trees.get(this.server(name)?.sid ?? NaN)?.get(path);
  }

  isCut(from: Host, to: Host): boolean {
    return this.cuts.some((cut) => cut.from === from && cut.to === to);
  }

  hasFault(act: string, host?: Host): boolean {
    return (
      this.faults?.lasting.some((one) => one.act === act && one.host === (host ?? one.host)) ??
      false
    );
  }

  /** The other running servers that exchange messages with this one. */
  peers(name: unknown): ServerFrame[] {
    const own = `s${this.server(name)?.sid}`;
    return this.servers.filter(
      ({ sid }) =>
        `s${sid}` !== own &&
        this.isRunning(sid) &&
        !this.isCut(own, `s${sid}`) &&
        !this.isCut(`s${sid}`, own),
    );
  }

  ephemerals(session: string | null): ZnodeFrame[] {
    return [...this.committed.values()].filter(
      (znode) => session !== null && znode.ephemeral_owner === session,
    );
  }

  /** Whether a session exists, according to the last serving server that had every commit. */
  hasSession(session: string | null): boolean {
    const witness = ({ servers, lastCommitted }: World) =>
      servers.find(({ up }) => up?.serving && isAtLeast(up.last_applied, lastCommitted));
    const known = this.latest(witness);
    return (known && witness(known)?.up?.sessions.some(({ id }) => id === session)) ?? false;
  }

  /** The nearest world, from this one backward, that satisfies a test. */
  latest(test: (world: World) => unknown): World | undefined {
    return search(this, "previous", test);
  }

  /** The nearest world, from this one forward, that satisfies a test. */
  earliest(test: (world: World) => unknown): World | undefined {
    return search(this, "next", test);
  }
}

function search(
  start: World,
  direction: "previous" | "next",
  test: (world: World) => unknown,
): World | undefined {
  let world: World | undefined = start;
  while (world && !test(world)) world = world[direction];
  return world;
}

/** What a sentence is about, apart from its arguments. */
export type Subject = {
  server?: ServerFrame;
  client?: ClientFrame;
  message?: MessageFrame;
  entry?: LogEntry;
  sync?: SyncFrame;
  session?: string;
  path?: string;
  due_us?: number;
  /** A voter in a tally of `server`. */
  slot?: { sid: number } & Pick<QuorumProgress, "of" | "candidate" | "zxid">;
  comparison?: Comparison;
  ballot?: Ballot;
  site?: SiteFrame;
  sides?: Host[][];
  hosts?: Host[];
};

export type Claim = Subject & {
  world: World;
  args: Partial<
    Record<
      | "server"
      | "leader"
      | "color"
      | "wanted"
      | "value"
      | "epoch"
      | "zxid"
      | "path"
      | "have"
      | "names"
      | "promised"
      | "ballot"
      | "candidate",
      unknown
    >
  >;
  /** True if the run has today's protocol revision. */
  isCurrent: boolean;
  /** True if the run has hierarchical quorums, which frames do not describe. */
  hasGroups: boolean;
  /** How often the sentence is shown about this subject. */
  times: number;
};

/** A truthy result means that the sentence is true. */
export type Condition = { needs: (keyof Subject)[]; holds: (claim: Required<Claim>) => unknown };

/** A condition that is evaluated where the sentence is shown about the given subjects. */
export const about =
  <K extends keyof Subject = never>(...needs: K[]) =>
  (holds: (claim: Claim & Required<Pick<Subject, K>>) => unknown): Condition => ({
    needs,
    holds: holds as Condition["holds"],
  });
