// Joins what the servers know of each session with what its client believes.
import type { ClientFrame, Host, Sid } from "../../core/types";
import type { Picture } from "../../model/picture";
import { foldFrames, type Frames, traceEvents } from "./fold";

/** The expiry time that a server has set for a session, and the time at which it did so. */
export type Deadline = { sid: Sid; since_us: number; due_us: number };

type History = {
  host?: Host;
  server?: Sid;
  previousServer?: Sid | undefined;
  /** The step at which a server timed the session out. */
  timedOut?: number | undefined;
  deadlines?: { [sid: Sid]: Deadline };
};

const historiesAt = foldFrames<ReadonlyMap<string, History>>(new Map(), (before, frame) => {
  let after: Map<string, History> | undefined;
  const get = (id: string): History => (after ?? before).get(id) ?? {};
  const update = (id: string, changes: History): void => {
    after ??= new Map(before);
    after.set(id, { ...get(id), ...changes });
  };
  for (const { session, state, server, host } of frame.clients) {
    if (session && state === "Connected" && server !== null && get(session).server !== server) {
      update(session, { host, server, previousServer: get(session).server });
    }
  }
  for (const { sid, up } of frame.servers) {
    for (const { id, expires_us: due_us } of up?.sessions ?? []) {
      if (due_us === null || get(id).deadlines?.[sid]?.due_us === due_us) continue;
      // A session survives a timeout whose closeSession was never committed.
      update(id, {
        timedOut: undefined,
        deadlines: { ...get(id).deadlines, [sid]: { sid, since_us: frame.at_us, due_us } },
      });
    }
  }
  for (const line of traceEvents(frame)) {
    if (
      line.event === "SessionExpired" ||
      (line.event === "LocalSessionEnded" && line["expired"])
    ) {
      update(String(line["session"]), { timedOut: frame.position });
    }
  }
  return after ?? before;
});

export type SessionRow = {
  id: string;
  /** The client that opened the session, if it is known. */
  host: Host | null;
  /** That client, while it still uses the session. */
  client: ClientFrame | null;
  /** The state in the ensemble. `expiring`: a server has timed it out, but it still exists. */
  state: "active" | "expiring" | "expired" | "closed";
  /** True if the session has expired and its client does not know. */
  unaware: boolean;
  /** The server that the client was connected to before the current one. */
  previousServer: Sid | null;
  /** The step at which a server timed the session out. */
  timedOut: number | null;
  /** Null if no running server has the session. */
  timeout_ms: number | null;
  /** One per server that tracks the timeout. There is none without a leader. */
  deadlines: Deadline[];
  ephemerals: string[];
};

/** Returns the sessions that a running server has, and the last session of each client. */
export function sessionRows(
  frames: Frames,
  position: number,
  { servers, clients, data }: Pick<Picture, "servers" | "clients" | "data">,
): SessionRow[] {
  const histories = historiesAt(frames, position);
  const replicas = servers.flatMap(
    ({ sid, up }) => up?.sessions.map((session) => ({ ...session, sid })) ?? [],
  );
  // A paused or deposed leader still has deadlines, but cannot enforce them.
  const unable = new Set(
    servers.filter(({ paused, deposed }) => paused || deposed).map(({ sid }) => sid),
  );
  const lastSessions = new Map([...histories].map(([id, { host }]) => [host, id]));
  const ids = new Set([
    ...clients.flatMap(({ session, host }) => session ?? lastSessions.get(host) ?? []),
    ...replicas.map(({ id }) => id),
  ]);
  return [...ids].map((id): SessionRow => {
    const { host, previousServer = null, timedOut = null, deadlines } = histories.get(id) ?? {};
    const client = clients.find(({ session }) => session === id) ?? null;
    const holders = replicas.filter((replica) => replica.id === id);
    const trackers = holders.filter(
      ({ sid, expires_us }) => expires_us !== null && !unable.has(sid),
    );
    const source = trackers[0] ?? holders[0];
    const state = stateOf(client, timedOut !== null, holders.length > 0);
    const isOpen = state === "active" || state === "expiring";
    const znodes = isOpen && source?.ephemerals ? data.on(source.sid).all() : [];
    return {
      id,
      host: client?.host ?? host ?? null,
      client,
      state,
      unaware: client?.expired_unaware === true,
      previousServer,
      timedOut,
      timeout_ms: source?.timeout_ms ?? null,
      deadlines: state === "active" ? trackers.flatMap(({ sid }) => deadlines?.[sid] ?? []) : [],
      ephemerals: znodes
        .filter(({ ephemeral_owner }) => ephemeral_owner === id)
        .map(({ path }) => path),
    };
  });
}

function stateOf(
  client: ClientFrame | null,
  timedOut: boolean,
  hasReplica: boolean,
): SessionRow["state"] {
  if (client?.expired_unaware || client?.state === "Expired") return "expired";
  if (timedOut) return client && hasReplica ? "expiring" : "expired";
  return client?.state === "Closed" && !hasReplica ? "closed" : "active";
}
