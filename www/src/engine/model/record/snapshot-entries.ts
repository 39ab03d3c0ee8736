// A frame lists a snapshot as one entry. This follows each server's history through the run, to
// find which transactions a snapshot has: those of the server itself, or of the leader that sent it.
import type { Frame, LogEntry, ServerFrame, Sid, Zxid } from "../../types";
import { foldFrames } from "./fold-frames";
import { isAdjacent, isSameZxid } from "../zxid";

export type HistoryEntry = LogEntry & { inSnapshot?: boolean };

export type History = {
  /** The newest entries. They begin with a snapshot only if the run has not shown its content. */
  entries: readonly HistoryEntry[];
  /** The position of the first one. */
  index: number;
  /** The zxid of the server's snapshot. */
  snapshot: Zxid | undefined;
};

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
  const asListed = { entries: server.log, index: server.log_index, snapshot };
  if (!source) return asListed;

  const listed = snapshot ? server.log.slice(1) : server.log;
  const first = listed[0]?.zxid;
  const overlap = first ? source.entries.findIndex(({ zxid }) => isSameZxid(zxid, first)) : -1;
  const covered = snapshot ? countCovered(snapshot, source, overlap) : 0;
  if (snapshot && covered === 0) return asListed;

  // Without an overlap, nothing may be missing between the snapshot and the listed entries.
  const continues = snapshot && (!first || isAdjacent(snapshot, first));
  const count = overlap >= covered ? overlap : continues ? covered : 0;
  if (count === 0) return asListed;

  // Frames call every entry in a server's tree applied.
  const state = server.up ? "applied" : "disk";
  const restored = source.entries
    .slice(0, count)
    .map((entry, index): HistoryEntry =>
      entry.state === "snapshot" ? entry : { ...entry, state, inSnapshot: index < covered },
    );
  const entries = [...restored, ...listed].slice(-ENTRIES_MAX);
  const start = snapshot ? source.index : server.log_index - count;
  return { entries, index: start + count + listed.length - entries.length, snapshot };
}

/** How many entries of a history a snapshot has. The server lists them again from `overlap` on. */
function countCovered(snapshot: Zxid, source: History, overlap: number): number {
  const { entries } = source;
  if (snapshot.counter > 0) return entries.findIndex(({ zxid }) => isSameZxid(zxid, snapshot)) + 1;
  if (source.snapshot && isSameZxid(source.snapshot, snapshot)) {
    return entries.findLastIndex((entry) => entry.inSnapshot || entry.state === "snapshot") + 1;
  }

  // A counter of 0 names the start of an epoch, when the server had none of its entries.
  const end = entries.findIndex(
    ({ zxid }, index) => zxid.epoch === snapshot.epoch || index === overlap,
  );
  return end < 0 ? entries.length : end;
}
