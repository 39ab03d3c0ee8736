// Lays out the logs of all servers as a table: one row per server and one column per zxid.
import type { LogEntry, MessageFrame, ServerFrame, Sid, SyncFrame } from "../../core/types";
import { formatZxid } from "../../i18n/format";
import { byLabel, entriesOf } from "../../logs/entries";
import { serverHost } from "../../model/hosts";
import { foldFrames } from "../../model/fold";
import type { Truncated } from "./truncated";

export type LogRow = { server: ServerFrame; entries: (LogEntry | null)[] };

/** A leader's `committedLog`, as column indices and as zxids. Its start may precede the table. */
export type CommittedLog = {
  sid: Sid;
  firstColumn: number;
  lastColumn: number;
  from: string;
  to: string;
};

export type LogTable = {
  /** The zxids, such as `1:9`. */
  columns: string[];
  rows: LogRow[];
  /** The last column that any server knows to be committed, or -1. */
  committed: number;
  committedLog: CommittedLog | null;
  /** True if a server has older entries than the table shows. */
  hasEarlier: boolean;
};

export function logTable(
  servers: readonly ServerFrame[],
  truncated: Truncated = new Map(),
): LogTable {
  const logs = servers.map((server) => {
    const entries = [...(truncated.get(server.sid) ?? []), ...entriesOf(server)];
    return { server, byZxid: new Map(entries.map((entry) => [formatZxid(entry.zxid), entry])) };
  });
  const columns = [...new Set(logs.flatMap(({ byZxid }) => [...byZxid.keys()]))].sort(byLabel);
  const rows = logs.map(({ server, byZxid }) => ({
    server,
    entries: columns.map((column) => byZxid.get(column) ?? null),
  }));
  return {
    columns,
    rows,
    committed: columns.findLastIndex((_, column) =>
      rows.some(({ entries }) => isCommitted(entries[column])),
    ),
    committedLog: committedLogOf(servers, columns),
    hasEarlier: servers.some(({ earlier }) => earlier > 0),
  };
}

function isCommitted(entry: LogEntry | null | undefined): boolean {
  return entry?.state === "committed" || entry?.state === "applied";
}

function committedLogOf(
  servers: readonly ServerFrame[],
  columns: readonly string[],
): CommittedLog | null {
  const leader = servers.find(({ up, deposed }) => up?.role === "Leading" && !deposed);
  if (!leader?.up) return null;
  const from = formatZxid(leader.up.min_committed_log);
  const to = formatZxid(leader.up.max_committed_log);
  const lastColumn = columns.indexOf(to);
  if (lastColumn === -1) return null;
  return { sid: leader.sid, firstColumn: Math.max(0, columns.indexOf(from)), lastColumn, from, to };
}

/** Returns the script line that corrupts an entry on disk, or the reason why none applies. */
export function corruptAction(
  server: ServerFrame,
  { zxid, state }: LogEntry,
): { line: string } | { reason: "notOnDisk" | "alreadyDamaged" } {
  if (state === "memory" || state === "truncated" || state === "torn")
    return { reason: "notOnDisk" };
  if (server.damaged && state !== "snapshot") return { reason: "alreadyDamaged" };
  return {
    line: `flip-byte ${server.sid} ${state === "snapshot" ? "snapshot" : "record"} (${zxid.epoch},${zxid.counter})`,
  };
}

/** Returns the table cell that a message will fill, as `host zxid`, or null if it carries no transaction. */
export function cellOf({ kind, to, zxid }: MessageFrame): string | null {
  return (kind === "PROPOSAL" || kind === "INFORM") && zxid ? `${to} ${formatZxid(zxid)}` : null;
}

export const cellKey = (sid: Sid, column: string): string => `${serverHost(sid)} ${column}`;

/** Whether an empty cell is covered by the snapshot to its right. */
export function isInSnapshot(entries: readonly (LogEntry | null)[], column: number): boolean {
  const first = entries.findIndex((entry) => entry !== null);
  return column < first && entries[first]?.state === "snapshot";
}

/**
 * Returns the last entry in a server's tree if it is not known to be committed. A server without
 * a leader applies its whole log.
 */
export function uncommittedInTree({ up, log }: ServerFrame): LogEntry | null {
  if (!up) return null;
  const last = formatZxid(up.last_applied);
  return (
    log.find(
      ({ zxid, state }) => formatZxid(zxid) === last && (state === "disk" || state === "memory"),
    ) ?? null
  );
}

export function isSyncing({ up }: ServerFrame): boolean {
  return up?.phase === "Synchronization" && up.role !== "Leading";
}

export type Sync = SyncFrame & { position: number };

/** Returns each learner's last synchronization, newest first, unless both logs were empty. */
export const syncsAt = foldFrames<readonly Sync[]>([], (before, { syncs = [], position }) =>
  syncs.reduce((all, sync) => {
    const others = all.filter(({ learner }) => learner !== sync.learner);
    return sync.why === "diff.same" && sync.last.counter === 0
      ? others
      : [{ ...sync, position }, ...others];
  }, before),
);
