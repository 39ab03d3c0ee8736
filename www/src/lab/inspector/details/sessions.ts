// Joins the simulator's state of each session with what its client believes.
import type { ClientFrame, SessionStatus, Sid } from "../../../engine/types";
import type { Picture } from "../../../engine/model/picture/picture";

export type SessionRow = SessionStatus & {
  /** The client that opened the session, while it still uses it. */
  client: ClientFrame | null;
  /** The expiry time that each tracker has set. */
  deadlines: { sid: Sid; due_us: number }[];
  ephemerals: string[];
};

type Sources = Pick<Picture, "servers" | "clients" | "data" | "facts">;

export function sessionRows({ servers, clients, data, facts }: Sources): SessionRow[] {
  return facts.sessions.map((status): SessionRow => {
    const { id, trackers, ephemerals_on } = status;
    const deadlines = servers.flatMap(({ sid, up }) => {
      const due_us = up?.sessions.find((session) => session.id === id)?.expires_us ?? null;
      return trackers.includes(sid) && due_us !== null ? { sid, due_us } : [];
    });
    const znodes = ephemerals_on === null ? [] : data.on(ephemerals_on).all();
    return {
      ...status,
      client: clients.find(({ session }) => session === id) ?? null,
      deadlines,
      ephemerals: znodes
        .filter(({ ephemeral_owner }) => ephemeral_owner === id)
        .map(({ path }) => path),
    };
  });
}
