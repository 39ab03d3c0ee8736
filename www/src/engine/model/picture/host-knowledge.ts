// What a host can know: the messages that it has received, and the commits that it has learned.
import type { LogEntry, MessageFrame, ServerFrame } from "../../types";

/** The last contact with a peer: its time, and the last message that was not a heartbeat. */
export type Heard = { at_us: number; message: MessageFrame | null };

const keyOf = ({ zxid }: LogEntry): string => `${zxid.epoch}:${zxid.counter}`;

/** A server in this state is told of every commit. */
export const learnsCommits = ({ up }: ServerFrame): boolean =>
  up?.serving === true && !up.read_only;

/**
 * Between roles, a server applies its whole log, and frames mark the entries that happen to be
 * committed as applied. This keeps that mark only on entries whose commit the server had learned
 * by `informed`, its last state with a leader since it started.
 */
export function withLearnedCommits(server: ServerFrame, informed: ServerFrame | null): ServerFrame {
  if (!server.up || learnsCommits(server)) return server;
  const isCommitted = ({ state }: LogEntry): boolean =>
    state === "applied" || state === "committed";
  const learned = new Set(informed?.log.filter(isCommitted).map(keyOf));
  const last = server.log.findLastIndex((entry) => learned.has(keyOf(entry)));
  const log = server.log.map((entry, index): LogEntry =>
    index > last && entry.state === "applied" ? { ...entry, state: "acked" } : entry,
  );
  return { ...server, log };
}
