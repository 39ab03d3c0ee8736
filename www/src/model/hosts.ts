// How the core names those who talk: `s2` is server 2, everyone else is a client; and what they are called.
import type { ClientFrame, Host, ServerFrame } from "../core/types";

export const serverHost = (sid: number): Host => `s${sid}`;

/** The number of a server, or null of a client. */
export const sidOf = (host: Host): number | null => (host.startsWith("s") ? Number(host.slice(1)) : null);

/** What a host is called: a Paxos process by its own name, all others as the core names them. */
export const called = (host: Host, servers: readonly ServerFrame[]): string =>
  servers.find(({ sid }) => serverHost(sid) === host)?.paxos?.name ?? host.toUpperCase();

/** How a line of a script names a server or a Paxos process. */
export const scriptName = ({ sid, paxos }: ServerFrame): string => paxos?.name ?? String(sid);

/** How it names any host. */
export const scriptHost = (host: Host, { servers, clients }: { servers: ServerFrame[]; clients: ClientFrame[] }): string => {
  const server = servers.find(({ sid }) => serverHost(sid) === host);
  return server ? scriptName(server) : clients.find((client) => client.host === host)?.name ?? host.replace(/^s/, "");
};

/** Whether a server, or a Paxos process, runs. */
export const isUp = ({ up, paxos }: ServerFrame): boolean => up !== null || (paxos?.up ?? null) !== null;
