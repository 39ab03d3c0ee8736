// A frame lists a snapshot as one entry. This follows each server's history through the run, to
// tell which transactions a snapshot has: those of the server itself, or of the leader that sent it.
import type { Frame, LogEntry, ServerFrame, Sid, Zxid } from "../../types";
import { foldFrames } from "./fold-frames";
import { isAdjacent, isSameZxid } from "../zxid";

export type HistoryEntry = LogEntry & { inSnapshot?: boolean };

/** The end of a history. It begins with a snapshot only if the run has not shown its content. */
export type History = { entries: readonly HistoryEntry[]; index: number };

export type Histories = {
  byServer: ReadonlyMap<Sid, History>;
  /** By learner, the leader's history when it last chose SNAP. */
  sent: ReadonlyMap<Sid, { to: Zxid; history: History | undefined }>;
};

export const NO_HISTORIES: Histories = { byServer: new Map(), sent: new Map() };

/** Twice as many as a frame lists. */
const ENTRIES_MAX = 48;

export const historiesAt = foldFrames(NO_HISTORIES, nextHistories);

export function nextHistories(before: Histories, { servers, syncs = [] }: Frame): Histories {
  if (servers.length === 0 && syncs.length === 0) return before;

  const sent = new Map(before.sent);
  for (const { mode, learner, leader, to } of syncs) {
    if (mode === "SNAP") sent.set(learner, { to, history: before.byServer.get(leader) });
  }

  const byServer = new Map(before.byServer);
  for (const server of servers) {
    const snapshot = snapshotOf(server);
    const offer = sent.get(server.sid);
    const isReceived = snapshot && offer && isSameZxid(offer.to, snapshot);
    const source = isReceived ? offer.history : before.byServer.get(server.sid);
    byServer.set(server.sid, historyOf(server, source));
  }
  return { byServer, sent };
}

const snapshotOf = ({ log: [first] }: ServerFrame): Zxid | undefined =>
  first?.state === "snapshot" ? first.zxid : undefined;

/** Puts the entries of an earlier history before those that a server's frame lists. */
function historyOf(server: ServerFrame, source: History | undefined): History {
  const snapshot = snapshotOf(server);
  const listed = snapshot ? server.log.slice(1) : server.log;
  const older = source && entriesBefore(listed[0]?.zxid, snapshot, source.entries);
  if (!source || !older?.length) return { entries: server.log, index: server.log_index };

  const inSnapshot = snapshot ? countUpTo(snapshot, older) : 0;
  // Outside a snapshot, frames call every entry in the tree applied.
  const state = server.up ? "applied" : "disk";
  const restored = older.map((entry, index): HistoryEntry =>
    entry.state === "snapshot" ? entry : { ...entry, state, inSnapshot: index < inSnapshot },
  );
  const entries = [...restored, ...listed].slice(-ENTRIES_MAX);
  const start = snapshot ? source.index : server.log_index - older.length;
  return { entries, index: start + older.length + listed.length - entries.length };
}

/** Returns nothing unless the source has the snapshot's last entry, and reaches the first listed one. */
function entriesBefore(
  first: Zxid | undefined,
  snapshot: Zxid | undefined,
  source: readonly HistoryEntry[],
): readonly HistoryEntry[] {
  const overlap = first ? source.findIndex(({ zxid }) => isSameZxid(zxid, first)) : -1;
  if (!snapshot) return source.slice(0, Math.max(0, overlap));

  const covered = countUpTo(snapshot, source);
  if (covered === 0) return [];
  if (overlap >= covered) return source.slice(0, overlap);
  return !first || isAdjacent(snapshot, first) ? source.slice(0, covered) : [];
}

/** A snapshot whose counter is 0 has all entries of the earlier epochs. */
function countUpTo(snapshot: Zxid, entries: readonly LogEntry[]): number {
  const isCovered = ({ zxid }: LogEntry): boolean =>
    isSameZxid(zxid, snapshot) || (snapshot.counter === 0 && zxid.epoch < snapshot.epoch);
  return entries.findLastIndex(isCovered) + 1;
}
