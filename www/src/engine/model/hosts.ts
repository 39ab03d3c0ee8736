// Host ids and their names. `s2` is server 2, and every other id is a client.
import type { ClientFrame, FaultsFrame, Host, ServerFrame } from "../types";

const serverHosts = new Map<number, Host>();

/** Returns the same string each time, because a long run's history holds thousands of them. */
export function serverHost(sid: number): Host {
  const host = serverHosts.get(sid) ?? `s${sid}`;
  serverHosts.set(sid, host);
  return host;
}

/** A host's server id, or null for a client. */
export const sidOf = (host: Host): number | null =>
  host.startsWith("s") ? Number(host.slice(1)) : null;

/** A host's display name. Paxos processes have their own names. */
export const called = (host: Host, servers: readonly ServerFrame[]): string =>
  servers.find(({ sid }) => serverHost(sid) === host)?.paxos?.name ?? host.toUpperCase();

/** The name of a server or Paxos process in scripts. */
export const scriptName = ({ sid, paxos }: ServerFrame): string => paxos?.name ?? String(sid);

/** The name of any host in scripts. */
export const scriptHost = (
  host: Host,
  { servers, clients }: { servers: ServerFrame[]; clients: ClientFrame[] },
): string => {
  const server = servers.find(({ sid }) => serverHost(sid) === host);
  return server
    ? scriptName(server)
    : (clients.find((client) => client.host === host)?.name ?? host.replace(/^s/, ""));
};

/** Whether a server or Paxos process is running. */
export const isUp = ({ up, paxos }: ServerFrame): boolean =>
  up !== null || (paxos?.up ?? null) !== null;

/** `observer` is only a server's initial role, which a reconfig can change. */
export const isVoter = (
  { sid, up, observer }: ServerFrame,
  faults?: Pick<FaultsFrame, "voters"> | null,
): boolean => (up?.members ?? faults)?.voters.includes(sid) ?? !observer;

/** Whether a server has run. A real one may have run before its recording began. */
export const hasStarted = (
  server: ServerFrame,
  { running, real }: { running: ReadonlyMap<Host, boolean>; real?: boolean },
): boolean => real === true || server.process !== undefined || running.has(serverHost(server.sid));

type Hosts = { servers: readonly ServerFrame[]; clients: readonly ClientFrame[] };

/** Like `called`, but a client has the name that the script gives it. */
export const hostName = (host: Host, hosts: Hosts | null): string =>
  hosts?.clients.find((client) => client.host === host)?.name.toUpperCase() ??
  called(host, hosts?.servers ?? []);
