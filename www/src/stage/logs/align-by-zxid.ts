// The logs as a table, with one row per server and one column per zxid.
import type { ShownServer } from "../../engine/model/picture/picture";
import { isAdjacent, isSameZxid } from "../../engine/model/zxid";
import type { EnsembleFrame, LogEntry, ServerFrame, Zxid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import type { TileState } from "../pieces/tile";
import { byLabel, entriesOf, firstAfterOmitted, isDamaged, isOutOfView } from "./entries";
import { carriesEntry, type Repair, type Repairs } from "./diff-trunc-snap";
import type { History } from "../../engine/model/record/snapshot-entries";

/** `state` is what the server itself knows about the entry. */
export type Cell = { entry: LogEntry; state: Exclude<TileState, "acked" | "snapshot"> };

/** The start of a log whose entries are not listed. It covers the free columns up to `end`. */
export type Base = {
  kind: "snapshot" | "received" | "earlier";
  /** The snapshot's last zxid, or the first listed entry. */
  zxid: Zxid;
  end: number;
};

type ColumnRange = { first: number; last: number };

export type Row = {
  server: ShownServer;
  base: Base | null;
  /** By column. */
  cells: ReadonlyMap<number, Cell>;
  /** By column, the entries that a snapshot is known to have. They are drawn in its place. */
  inSnapshot: ReadonlyMap<number, Cell>;
  repair: Repair | null;
  /** The columns of a leader's `committedLog`. */
  bracket: ColumnRange | null;
};

export type Table = {
  /** Null stands for any number of transactions that no frame lists. */
  columns: readonly (Zxid | null)[];
  /** Returns -1 if the zxid has no column. The start of an epoch is in the column before it. */
  columnOf: (zxid: Zxid | null | undefined) => number;
  rows: readonly Row[];
  /** The row whose `committedLog` is drawn across all rows. */
  leader: Row | null;
  committed: Zxid | null;
};

export function logsTable(
  frames: readonly ShownServer[],
  ensemble: EnsembleFrame | null,
  { byLearner, logs: extended, broadcastLogs, histories }: Repairs,
): Table {
  const servers = frames.map((server) => ({ ...server, ...extended.get(server.sid) }));
  const logs = servers.map((server) => {
    const repair = byLearner.get(server.sid) ?? null;
    return { server, repair, cells: cellsOf(server, repair, broadcastLogs.get(server.sid)) };
  });
  const zxids = logs.flatMap(({ server, repair, cells }) => [
    ...cells.map(({ entry }) => entry.zxid),
    ...server.log.slice(0, 1).map(({ zxid }) => zxid),
    ...(committedLogOf(server) ?? []),
    ...(repair ? [repair.last, repair.sync?.to ?? repair.last] : []),
    ...(repair?.inFlight.filter(carriesEntry).flatMap(({ zxid }) => zxid ?? []) ?? []),
  ]);
  const columns = columnsOf(zxids, servers);
  const indices = new Map(columns.map((zxid, index) => [zxid && formatZxid(zxid), index]));
  const columnOf: Table["columnOf"] = (zxid) => {
    if (!zxid) return -1;
    const label = formatZxid(zxid);
    if (zxid.counter > 0) return indices.get(label) ?? -1;
    return columns.findLastIndex((column) => column && byLabel(formatZxid(column), label) < 0);
  };
  const rows = logs.map(({ server, repair, cells }): Row => {
    const base = baseOf(server, repair, columnOf);
    const [first = -1, last = -1] = committedLogOf(server)?.map(columnOf) ?? [];
    const placed = cells.map((cell) => [columnOf(cell.entry.zxid), cell] as const);
    const excluded = new Set(repair?.excluded.map(({ zxid }) => columnOf(zxid)));
    return {
      server,
      base,
      cells: new Map(
        placed.filter(([column]) => column > (base?.end ?? -1) || excluded.has(column)),
      ),
      inSnapshot: new Map(
        snapshotCells(server, base, histories.byServer.get(server.sid), broadcastLogs)
          .map((cell) => [columnOf(cell.entry.zxid), cell] as const)
          .filter(([column]) => column >= 0),
      ),
      repair,
      bracket: last < 0 ? null : { first: Math.max(0, first), last },
    };
  });
  const leaders = rows.filter(({ bracket }) => bracket);
  const committed = ensemble?.last_committed ?? null;
  return {
    columns,
    columnOf,
    rows,
    leader: leaders.find(({ server }) => server.sid === ensemble?.leader) ?? leaders[0] ?? null,
    committed: columnOf(committed) < 0 ? null : committed,
  };
}

/** The last column of a base that has no tiles of its own. */
export const barEnd = ({ base, inSnapshot }: Row): number =>
  Math.min((base?.end ?? -1) + 1, ...inSnapshot.keys()) - 1;

/** Splits a range of a base's columns at the entries that the base does not include. */
export function baseSpans({ cells }: Row, first: number, last: number): ColumnRange[] {
  const spans: ColumnRange[] = [];
  for (let column = first; column <= last; column += 1) {
    if (cells.has(column)) continue;
    const previous = spans.at(-1);
    if (previous?.last === column - 1) previous.last = column;
    else spans.push({ first: column, last: column });
  }
  return spans;
}

/** Null if the server does not lead, or has nothing but a snapshot. */
const committedLogOf = ({ up, log }: ServerFrame): Zxid[] | null =>
  up?.role === "Leading" && log.some(({ state }) => state !== "snapshot")
    ? [up.min_committed_log, up.max_committed_log]
    : null;

function columnsOf(zxids: readonly Zxid[], servers: readonly ServerFrame[]): (Zxid | null)[] {
  // A counter of 0 names an epoch, not a transaction.
  const unique = new Map(zxids.filter(({ counter }) => counter > 0).map((z) => [formatZxid(z), z]));
  const sorted = [...unique].sort(([a], [b]) => byLabel(a, b)).map(([, zxid]) => zxid);
  return sorted.flatMap((zxid, index) => {
    const before = sorted[index - 1];
    const hasGap = before
      ? !isAdjacent(before, zxid) && servers.some((server) => isOutOfView(server, before))
      : startsAfterBase(servers, zxid);
    return hasGap ? [null, zxid] : [zxid];
  });
}

/** True if the first column needs room before it, and no complete log would get a hole from that. */
function startsAfterBase(servers: readonly ServerFrame[], zxid: Zxid): boolean {
  const starting = servers.filter(({ log }) => log[0] && isSameZxid(log[0].zxid, zxid));
  const hasBase = (server: ServerFrame): boolean =>
    firstAfterOmitted(server) !== null || server.log[0]?.state === "snapshot";
  return starting.length > 0 ? starting.every(hasBase) : servers.some(hasBase);
}

function baseOf(
  server: ServerFrame,
  repair: Repair | null,
  columnOf: Table["columnOf"],
): Base | null {
  if (repair?.holdsSnapshot && repair.sync) {
    return { kind: "received", zxid: repair.sync.to, end: columnOf(repair.sync.to) };
  }
  const listed = firstAfterOmitted(server);
  if (listed) return { kind: "earlier", zxid: listed.zxid, end: columnOf(listed.zxid) - 1 };
  const [first, second] = server.log;
  if (first?.state !== "snapshot") return null;
  // A frame does not say whether it omits the end of the snapshot's epoch.
  const end = columnOf(first.zxid);
  const next = columnOf(second?.zxid);
  return second && next > end + 1
    ? { kind: "earlier", zxid: second.zxid, end: next - 1 }
    : { kind: "snapshot", zxid: first.zxid, end };
}

function snapshotCells(
  server: ServerFrame,
  base: Base | null,
  history: History | undefined,
  broadcastLogs: Repairs["broadcastLogs"],
): Cell[] {
  if (base?.kind !== "snapshot" || !history) return [];
  const broadcastLog = broadcastLogs.get(server.sid) ?? [];
  // The first entry of that log stands for all that a snapshot had then.
  const [first] = broadcastLog;
  const wasApplied = (entry: LogEntry): boolean =>
    first?.state === "snapshot" && byLabel(formatZxid(entry.zxid), formatZxid(first.zxid)) <= 0;
  return history.entries
    .filter(({ inSnapshot }) => inSnapshot)
    .map((entry) => ({
      entry,
      state: wasApplied(entry) ? "applied" : knownState(server, entry, broadcastLog),
    }));
}

function cellsOf(
  server: ServerFrame,
  repair: Repair | null,
  broadcastLog: readonly LogEntry[] = [],
): Cell[] {
  const listed = entriesOf(server).filter(({ state }) => state !== "snapshot");
  // The logged entries come last, so that they replace the others in their columns.
  return [
    ...(repair?.removed?.entries ?? []).map((entry): Cell => ({ entry, state: "truncated" })),
    ...(repair?.buffered ?? []).map((zxid): Cell => ({
      entry: { zxid, op: "", path: null, state: "memory" },
      state: "memory",
    })),
    ...listed.map((entry) => ({ entry, state: knownState(server, entry, broadcastLog) })),
  ];
}

/**
 * Frames say `acked` for a commit that the server has not learned. Outside the broadcast phase they
 * also say `applied` for one, so there a check mark stays only if the entry already had it.
 */
function knownState(
  server: ServerFrame,
  entry: LogEntry,
  broadcastLog: readonly LogEntry[],
): Cell["state"] {
  const { state } = entry;
  if (isDamaged(server, entry)) return "damaged";
  if (state === "memory" || state === "torn" || state === "truncated") return state;
  if (!server.up) return "stored";
  const known =
    server.up.phase === "Broadcast"
      ? state
      : broadcastLog.find(({ zxid }) => isSameZxid(zxid, entry.zxid))?.state;
  return known === "committed" || known === "applied" ? known : "disk";
}
