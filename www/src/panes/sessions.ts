// The sessions at a step, each with what its client and the servers say of it. When one expires says the core.
import type { ClientFrame, Host, Sid } from "../core/types";
import type { Picture } from "../model/picture";
import { eventsOf, type Frames, soFar } from "./so-far";
import { treesAt } from "./trees";

/** What a server that decides about a session has set for it, and when it did. */
export type Deadline = { sid: Sid; since_us: number; due_us: number };
type Past = { host?: Host; at?: Sid; from?: Sid | undefined; expired?: number | undefined; deadlines?: { [sid: Sid]: Deadline } };

const pastAt = soFar<ReadonlyMap<string, Past>>(new Map(), (before, frame) => {
  let after: Map<string, Past> | undefined;
  const of = (id: string): Past => (after ?? before).get(id) ?? {};
  const note = (id: string, news: Past): void => { (after ??= new Map(before)).set(id, { ...of(id), ...news }); };
  for (const { session, state, server, host } of frame.clients) {
    if (session && state === "Connected" && server !== null && of(session).at !== server) note(session, { host, at: server, from: of(session).at });
  }
  for (const { sid, up } of frame.servers) {
    for (const { id, expires_us: due_us } of up?.sessions ?? []) {
      if (due_us === null || of(id).deadlines?.[sid]?.due_us === due_us) continue;
      // A leader that could not commit the end of a session has not ended it.
      note(id, { expired: undefined, deadlines: { ...of(id).deadlines, [sid]: { sid, since_us: frame.at_us, due_us } } });
    }
  }
  for (const line of eventsOf(frame)) {
    if (line.event === "SessionExpired" || (line.event === "LocalSessionEnded" && line["expired"])) note(String(line["session"]), { expired: frame.position });
  }
  return after ?? before;
});

export type SessionRow = {
  id: string;
  /** Whose it is or was, if that is known. */
  host: Host | null;
  /** That client, as long as it has this session. */
  client: ClientFrame | null;
  state: "connected" | "moved" | "connecting" | "unclaimed" | "alone" | "expired" | "closed";
  /** The server that it was connected to before the present one. */
  from: Sid | null;
  /** The step at which a server gave it up. */
  expired: number | null;
  /** null if no running server has it. */
  timeout_ms: number | null;
  /** Two while two servers believe that they lead; none while nobody does. */
  deadlines: Deadline[];
  ephemerals: string[];
};

/** Those that a server has, and the last one of each client. */
export function sessionRows(frames: Frames, position: number, { servers, clients }: Pick<Picture, "servers" | "clients">): SessionRow[] {
  const past = pastAt(frames, position);
  const trees = treesAt((at) => frames.frameAt(at), position);
  const held = servers.flatMap(({ sid, up }) => up?.sessions.map((session) => ({ ...session, sid })) ?? []);
  const lastOf = new Map([...past].map(([id, { host }]) => [host, id]));
  const ids = new Set([...clients.flatMap(({ session, host }) => session ?? lastOf.get(host) ?? []), ...held.map(({ id }) => id)]);
  return [...ids].map((id): SessionRow => {
    const { host, from = null, expired = null, deadlines } = past.get(id) ?? {};
    const client = clients.find(({ session }) => session === id) ?? null;
    const holders = held.filter((one) => one.id === id);
    const deciders = holders.filter(({ expires_us }) => expires_us !== null);
    const best = deciders[0] ?? holders[0];
    const znodes = best?.ephemerals ? [...trees.get(best.sid)?.values() ?? []] : [];
    return {
      id, host: client?.host ?? host ?? null, client, from, expired,
      state: expired === null ? stateOf(client, host, from !== null) : "expired",
      timeout_ms: best?.timeout_ms ?? null,
      deadlines: deciders.flatMap(({ sid }) => deadlines?.[sid] ?? []),
      ephemerals: znodes.filter(({ ephemeral_owner }) => ephemeral_owner === id).map(({ path }) => path),
    };
  });
}

const STATES = { Connected: "connected", Disconnected: "connecting", Expired: "expired", Closed: "closed" } as const;

function stateOf(client: ClientFrame | null, owner: Host | undefined, moved: boolean): SessionRow["state"] {
  if (!client) return owner ? "alone" : "unclaimed";
  return moved && client.state === "Connected" ? "moved" : STATES[client.state];
}
