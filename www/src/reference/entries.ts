// The index. An entry finds its step by a predicate over frames, so it has no step number to go stale.
import type { Frame, ServerFrame, LogEntryState, ZnodeFrame } from "../core/types";
import { isKey, t } from "../i18n/t.svelte";
import type { Target } from "../inspector/targets";
import type { Selection } from "../model/picture";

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

/** Returns a factory for the entries of one kind that a route (`zb-4`, `zb-4/sync`) shows. */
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
  return host.startsWith("s")
    ? { kind: "server", sid: Number(host.slice(1)) }
    : { kind: "client", host };
};

/** Matches a narration key, an event name or a fault name. */
const narrated =
  (kind: string) =>
  (frame: Frame): Selection | undefined => {
    const found = frame.told.find((item) =>
      "event" in item ? item.event === kind || kind in item : item.tells === kind,
    );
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
const clients = entries(
  "client",
  "clients",
  (frame, name) =>
    hostOf(frame.clients.find(({ state }) => state.toUpperCase() === name)?.host) ?? undefined,
);
const errors = entries(
  "error",
  "clients",
  (frame, name) =>
    hostOf(frame.clients.find(({ done }) => done.some(({ result }) => result === name))?.host) ??
    undefined,
);
const events = entries(
  "event",
  "clients",
  (frame, name) =>
    hostOf(
      frame.told.find(
        (item) => "event" in item && item.event === "ClientNotified" && item["kind"] === name,
      )?.host,
    ) ?? undefined,
);
const file = (route: string, name: string, key: string, tab: Target): Entry[] =>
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
    packets("el-6", "INITIAL", "NOTIFICATION"),
    packets("el-5", "POLL", "VOTE"),
    packets("el-7", "CREQUEST", "CHALLENGE"),
  ].flat(),
  sync: [
    packets("zb-1", "FOLLOWERINFO", "LEADERINFO", "ACKEPOCH"),
    packets("sy-6-b/start", "OBSERVERINFO"),
    packets("sy-1", "DIFF"),
    packets("sy-3", "TRUNC"),
    packets("sy-2-b", "SNAP", "SNAPSHOT"),
    packets("sy-1", "NEWLEADER", "UPTODATE"),
  ].flat(),
  broadcast: [
    packets("pk-1", "REQUEST", "PROPOSAL", "ACK", "COMMIT", "SYNC", "REVALIDATE", "PING"),
    packets("sy-6", "INFORM"),
    packets("sy-6-b", "COMMITANDACTIVATE", "INFORMANDACTIVATE"),
  ].flat(),
  requests: [
    packets("se-1", "connect", "connectResponse"),
    packets("se-2", "ping"),
    packets("dm-1", "close"),
    packets("dm-3", "create", "set", "delete"),
    packets("dm-6", "multi"),
    packets("wa-4", "get", "exists", "children"),
    packets("zb-4", "sync", "reply"),
    packets("wa-2", "watch event"),
    packets("wa-5", "setWatches"),
    packets("wa-2-b", "addWatch", "removeWatches"),
    packets("dm-7", "auth", "getAcl", "setAcl"),
    packets("sy-6-b", "reconfig"),
  ].flat(),
  paxos: [
    packets("px-1", "PREPARE", "PROMISE", "ACCEPT", "ACCEPTED"),
    packets("px-3", "NACK"),
    packets("px-4", "READ", "STATE"),
  ].flat(),
  servers: [
    roles("el-6", "LOOKING", "FOLLOWING", "LEADING"),
    roles("sy-6-b/start", "OBSERVING"),
    roles("av-8", "SETTLING"),
    roles("fa-6", "DOWN"),
    roles("se-1-b/start", "STANDALONE"),
    entries("state", "server", narrated("halted.sync"))("fa-5", "HALTED"),
    entries(
      "state",
      "server",
      server(({ up }) => up?.read_only === true),
    )("av-3-b", "read-only"),
    phases("zb-2", "ELECTION", "DISCOVERY", "SYNCHRONIZATION", "BROADCAST"),
  ].flat(),
  records: [
    records("pk-1", "memory", "disk", "acked", "applied"),
    entries("record", "log", narrated("committed"))("pk-1", "committed"),
    entries("record", "log", narrated("Truncated"))("sy-3", "truncated"),
    records("fa-2", "torn"),
    records("sy-2-b", "snapshot"),
  ].flat(),
  clients: [
    clients("se-1", "CONNECTED"),
    clients("se-2", "DISCONNECTED", "EXPIRED"),
    clients("dm-1", "CLOSED"),
  ].flat(),
  events: events("wa-1", "NodeCreated", "NodeDataChanged", "NodeChildrenChanged", "NodeDeleted"),
  errors: [
    errors("zb-7", "CONNECTIONLOSS"),
    errors("dm-8", "NONODE", "NODEEXISTS", "NOTEMPTY", "BADARGUMENTS"),
    errors("dm-4", "BADVERSION"),
    errors("dm-1", "NOCHILDRENFOREPHEMERALS"),
    errors("dm-7", "NOAUTH", "AUTHFAILED"),
    errors("av-3-b", "NOTREADONLY"),
  ].flat(),
  files: [
    file("pk-1", "log", "acked.sent", "log"),
    file("fa-13/start", "snapshot", "SnapshotWritten", "log"),
    file("zb-1", "acceptedEpoch", "epoch.accepted", "server"),
    file("zb-2", "currentEpoch", "epoch.current", "server"),
    file("fa-9", "myid", "Myid", "story"),
    file("bg-50-b", "zoo.cfg", "ZooCfg", "story"),
    file("sy-6-b", "zoo.cfg.dynamic", "ConfigActivated", "server"),
  ].flat(),
  fields: [
    fields("dm-3", "/a", () => true, "czxid", "ctime"),
    fields(
      "dm-3",
      "/a",
      ({ version }) => version === 1,
      "data",
      "dataLength",
      "version",
      "mzxid",
      "mtime",
    ),
    fields("dm-3", "/a", ({ cversion }) => cversion === 2, "cversion", "pzxid", "numChildren"),
    fields("dm-3", "/a", ({ aversion }) => aversion === 1, "aversion"),
    fields("dm-1", "/d/e", () => true, "ephemeralOwner"),
  ].flat(),
};

export const GROUPS = Object.keys(INDEX) as (keyof typeof INDEX)[];
export const ENTRIES: readonly Entry[] = Object.values(INDEX).flat();

export const addressOf = ({ scenario, key }: Entry): string => `#/scenario/${scenario}/${key}`;

/** Returns an entry's name and definition. The bundle `reference` must be loaded. */
export function describeEntry({ key, name }: Entry): { name: string; definition: string } {
  const message = (...keys: string[]): string | undefined =>
    keys.filter(isKey).map((found) => t(found))[0];
  return {
    name: message(`index.${key}.name`) ?? name,
    definition: message(`index.${key}`, `packet.${name}`) ?? "",
  };
}
