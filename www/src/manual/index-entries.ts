// The index. An entry finds its step by a predicate over frames, so there is no step number to maintain.
import type { Frame, SentenceKey, ServerFrame, LogEntryState, ZnodeFrame } from "../engine/types";
import { tOptional } from "../i18n/t.svelte";
import type { Target } from "../lab/inspector/targets";
import { sidOf } from "../engine/model/hosts";
import type { Selection } from "../engine/model/picture/picture";

export type Entry = {
  /** The last segment of the entry's URL, such as `packet.SYNC`. */
  key: string;
  name: string;
  scenario: string;
  /** The search begins at this mark, or else where the scenario opens. */
  mark: string | undefined;
  tab: Target;
  /** Returns the selection to make, or undefined if the frame does not show the entry. */
  find: (frame: Frame) => Selection | undefined;
};

/** Returns a factory for the entries of one kind that a route (`stale-read`, `stale-read/sync`) shows. */
const entries =
  (kind: string, tab: Target, find: (frame: Frame, name: string) => Selection | undefined) =>
  (route: string, ...names: string[]): Entry[] =>
    names.map((name) => {
      const [scenario = "", mark] = route.split("/");
      return {
        key: `${kind}.${name.replace(" ", "-")}`,
        name,
        scenario,
        mark,
        tab,
        find: (frame) => find(frame, name),
      };
    });

const server =
  (is: (server: ServerFrame, name: string) => boolean) =>
  (frame: Frame, name: string): Selection | undefined => {
    const found = frame.servers.find((item) => is(item, name));
    return found && { kind: "server", sid: found.sid };
  };

const hostOf = (host: string | undefined): Selection => {
  if (host === undefined) return null;
  const sid = sidOf(host);
  return sid === null ? { kind: "client", host } : { kind: "server", sid };
};

const narrated =
  (key: SentenceKey) =>
  (frame: Frame): Selection | undefined => {
    const found = frame.narration.find((item) => item.key === key);
    return found && hostOf(found.host);
  };

const packets = entries("packet", "message", ({ sent }, name) => {
  const found = sent.find(({ kind }) => kind === name);
  return found && { kind: "flight", id: found.id };
});
const roles = entries(
  "state",
  "server",
  server(({ up }, name) => (up?.role.toUpperCase() ?? "DOWN") === name),
);
const phases = entries(
  "phase",
  "server",
  server(({ up }, name) => up?.phase.toUpperCase() === name),
);
const records: (route: string, ...names: LogEntryState[]) => Entry[] = entries(
  "record",
  "log",
  server(({ log }, name) => log.at(-1)?.state === name),
);
/** `find` returns the client, or the client's event, that shows the entry. */
const clientEntries = (
  kind: string,
  find: (frame: Frame, name: string) => { host?: string } | undefined,
) => entries(kind, "clients", (frame, name) => hostOf(find(frame, name)?.host) ?? undefined);
const clients = clientEntries("client", (frame, name) =>
  frame.clients.find(({ state }) => state.toUpperCase() === name),
);
const errors = clientEntries("error", (frame, name) =>
  frame.clients.find(({ done }) => done.some(({ result }) => result === name)),
);
const events = clientEntries("event", ({ narration }, name) =>
  narration.find(({ trace }) => trace?.event === "ClientNotified" && trace["kind"] === name),
);
const file = (route: string, name: string, key: SentenceKey, tab: Target): Entry[] =>
  entries("file", tab, narrated(key))(route, name);
const fields = (
  route: string,
  path: string,
  is: (znode: ZnodeFrame) => boolean,
  ...names: string[]
): Entry[] => {
  const find = ({ trees }: Frame) =>
    trees.some(({ znodes }) => znodes.some((item) => item.path === path && is(item)))
      ? ({ kind: "znode", path } as const)
      : undefined;
  return entries("field", "tree", find)(route, ...names);
};

export const INDEX = {
  election: [
    packets("fast-leader-election", "INITIAL", "NOTIFICATION"),
    packets("polling-election", "POLL", "VOTE"),
    packets("authenticated-election", "CREQUEST", "CHALLENGE"),
  ].flat(),
  sync: [
    packets("choosing-the-epoch", "FOLLOWERINFO", "LEADERINFO", "ACKEPOCH"),
    packets("promoting-an-observer/start", "OBSERVERINFO"),
    packets("sync-diff", "DIFF"),
    packets("sync-trunc", "TRUNC"),
    packets("snap-across-epochs", "SNAP", "SNAPSHOT"),
    packets("sync-diff", "NEWLEADER", "UPTODATE"),
  ].flat(),
  broadcast: [
    packets(
      "broadcast-packets",
      "REQUEST",
      "PROPOSAL",
      "ACK",
      "COMMIT",
      "SYNC",
      "REVALIDATE",
      "PING",
    ),
    packets("observers-do-not-vote", "INFORM"),
    packets("promoting-an-observer", "COMMITANDACTIVATE", "INFORMANDACTIVATE"),
  ].flat(),
  requests: [
    packets("timeout-negotiation", "connect", "connectResponse"),
    packets("disconnect-or-expiry", "ping"),
    packets("znode-types", "close"),
    packets("stat-fields", "create", "set", "delete"),
    packets("multi", "multi"),
    packets("duplicate-watches", "get", "exists", "children"),
    packets("stale-read", "sync", "reply"),
    packets("one-time-watch", "watch event"),
    packets("watches-after-reconnect", "setWatches"),
    packets("persistent-watch", "addWatch", "removeWatches"),
    packets("acls", "auth", "getAcl", "setAcl"),
    packets("promoting-an-observer", "reconfig"),
  ].flat(),
  paxos: [
    packets("paxos-one-proposer", "PREPARE", "PROMISE", "ACCEPT", "ACCEPTED"),
    packets("paxos-competing-proposals", "NACK"),
    packets("paxos-read", "READ", "STATE"),
  ].flat(),
  servers: [
    roles("fast-leader-election", "LOOKING", "FOLLOWING", "LEADING"),
    roles("promoting-an-observer/start", "OBSERVING"),
    roles("slow-follower", "SETTLING"),
    roles("replacing-a-disk", "DOWN"),
    roles("standalone-server/start", "STANDALONE"),
    entries("state", "server", narrated("halted.sync"))("fsync-failure", "HALTED"),
    entries(
      "state",
      "server",
      server(({ up }) => up?.read_only === true),
    )("read-only-mode", "read-only"),
    phases("new-leader-commits-its-log", "ELECTION", "DISCOVERY", "SYNCHRONIZATION", "BROADCAST"),
  ].flat(),
  records: [
    records("broadcast-packets", "memory", "disk", "acked", "applied"),
    entries("record", "log", narrated("committed"))("broadcast-packets", "committed"),
    entries("record", "log", narrated("truncated"))("sync-trunc", "truncated"),
    records("torn-write", "torn"),
    records("snap-across-epochs", "snapshot"),
  ].flat(),
  clients: [
    clients("timeout-negotiation", "CONNECTED"),
    clients("disconnect-or-expiry", "DISCONNECTED", "EXPIRED"),
    clients("znode-types", "CLOSED"),
  ].flat(),
  events: events(
    "watch-events",
    "NodeCreated",
    "NodeDataChanged",
    "NodeChildrenChanged",
    "NodeDeleted",
  ),
  errors: [
    errors("uncommitted-write-discarded", "CONNECTIONLOSS"),
    errors("znode-paths", "NONODE", "NODEEXISTS", "NOTEMPTY", "BADARGUMENTS"),
    errors("conditional-write", "BADVERSION"),
    errors("znode-types", "NOCHILDRENFOREPHEMERALS"),
    errors("acls", "NOAUTH", "AUTHFAILED"),
    errors("read-only-mode", "NOTREADONLY"),
  ].flat(),
  files: [
    file("broadcast-packets", "log", "acked.sent", "log"),
    file("full-restart/start", "snapshot", "snapshot.written", "log"),
    file("choosing-the-epoch", "acceptedEpoch", "epoch.accepted", "server"),
    file("new-leader-commits-its-log", "currentEpoch", "epoch.current", "server"),
    file("duplicate-myid", "myid", "edited.myid", "story"),
    file("growing-by-rolling-restart", "zoo.cfg", "edited.config", "story"),
    file("promoting-an-observer", "zoo.cfg.dynamic", "config.activated", "server"),
  ].flat(),
  fields: [
    fields("stat-fields", "/a", () => true, "czxid", "ctime"),
    fields(
      "stat-fields",
      "/a",
      ({ version }) => version === 1,
      "data",
      "dataLength",
      "version",
      "mzxid",
      "mtime",
    ),
    fields(
      "stat-fields",
      "/a",
      ({ cversion }) => cversion === 2,
      "cversion",
      "pzxid",
      "numChildren",
    ),
    fields("stat-fields", "/a", ({ aversion }) => aversion === 1, "aversion"),
    fields("znode-types", "/d/e", () => true, "ephemeralOwner"),
  ].flat(),
};

/** The Java API's names for the requests that the stage labels differently. */
const API_NAMES: Readonly<Record<string, string>> = {
  "packet.get": "getData (get)",
  "packet.set": "setData (set)",
  "packet.children": "getChildren (ls)",
};

export const GROUPS = Object.keys(INDEX) as (keyof typeof INDEX)[];
export const ENTRIES: readonly Entry[] = Object.values(INDEX).flat();

export const addressOf = ({ scenario, key }: Entry): string => `#/scenario/${scenario}/${key}`;

type EntryKey = `${"index" | "packet"}.${string}`;

const loadedMessage = (key: EntryKey): string | undefined => tOptional(key);

/** Returns an entry's name and definition. */
export function describeEntry(
  { key, name }: Entry,
  message: (key: EntryKey) => string | undefined = loadedMessage,
): { name: string; definition: string } {
  return {
    name: message(`index.${key}.name`) ?? API_NAMES[key] ?? name,
    definition: message(`index.${key}`) ?? message(`packet.${name}`) ?? "",
  };
}
