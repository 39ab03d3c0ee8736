// Which znodes the data view must draw for a text, and which it keeps if it has room.
import type { Tree } from "../../engine/model/record/data-history";
import type { ClientFrame, Host, LogEntry, ServerFrame, Zxid } from "../../engine/types";
import { isTransaction } from "../../engine/model/zxid";
import { formatZxid } from "../../i18n/format";
import type { Subject } from "../subject";
import { childrenOf, ROOT, SYSTEM_PATH } from "./paths-and-search";
import { watchedPaths } from "./visible-subtree";

export type Needs = {
  required: string[];
  /** The most relevant first. */
  optional: string[];
  /** The named hosts that no znode brings into the picture. */
  unattached: Host[];
  /** The named transactions that no znode shows, because they failed or were overwritten. */
  unwritten: LogEntry[];
};

type State = { tree: Tree; clients: readonly ClientFrame[]; servers: readonly ServerFrame[] };

/** More siblings than a low view has room for. */
const SIBLINGS_MAX = 8;

/** `changed` are the paths that the current step wrote or deleted. */
export function needsOf(
  { hosts, zxids, paths }: Subject,
  { tree, clients, servers }: State,
  changed: ReadonlySet<string>,
): Needs {
  if (hosts.size + zxids.length + paths.length === 0) {
    return { required: [], optional: [], unattached: [], unwritten: [] };
  }

  // A text may name the prefix that a client has requested for a sequential znode.
  const required = new Set(paths.filter((path) => tree.get(path) || !path.endsWith("-")));
  const unattached: Host[] = [];
  for (const host of hosts) {
    const client = clients.find((one) => one.host === host);
    const own = client ? pathsOf(client, tree) : [];
    const path = own.find((one) => required.has(one)) ?? own[0];
    if (path === undefined) unattached.push(host);
    else required.add(path);
  }

  const unwritten: LogEntry[] = [];
  for (const named of zxids) {
    const isNamed = (zxid: Zxid): boolean => isTransaction(zxid) && formatZxid(zxid) === named;
    const znode = tree.all().findLast(({ czxid, mzxid }) => isNamed(czxid) || isNamed(mzxid));
    const entry = servers.flatMap(({ log }) => log).find(({ zxid }) => isNamed(zxid));
    if (znode) required.add(znode.path);
    else if (entry) unwritten.push(entry);
  }

  const namedClients = clients.filter(({ host }) => hosts.has(host));
  const childrenIn = (parent: string): string[] => childrenOf(tree, parent).slice(0, SIBLINGS_MAX);
  const optional = new Set([
    ...changed,
    ...namedClients.flatMap(({ done, pending }) => [...done, ...pending].at(-1)?.path ?? []),
    ...namedClients.flatMap((client) => pathsOf(client, tree)),
    ...clients.flatMap((client) => pathsOf(client, tree)),
    ...[...required, ROOT].flatMap(childrenIn),
  ]);
  return {
    required: [...required],
    optional: [...optional].filter((path) => !required.has(path) && path !== SYSTEM_PATH),
    unattached,
    unwritten,
  };
}

/** The znodes beside which a client is drawn: as their former owner, their owner or a watcher. */
function pathsOf(client: ClientFrame, tree: Tree): string[] {
  const lost = client.claims.flatMap(({ lost, znode }) => (lost && znode ? znode : []));
  const owned = tree.all().filter(({ owner }) => owner === client.host);
  return [...lost, ...owned.map(({ path }) => path), ...watchedPaths(client)];
}
