// The logs of all servers as one table: a row for each server, a column for each zxid that any of them has. Layout
// only: where a tile stands. What a tile is, which are committed and what a leader keeps says the core.
import type { MessageFrame, ServerFrame, Sid, SyncFrame, LogEntry } from "../core/types";
import { serverHost } from "../model/hosts";
import { zxidWords } from "../pieces/epoch";
import { soFar } from "./so-far";
import { serverName } from "./words";

export type Band = { epoch: number; span: number };
export type LogRow = { server: ServerFrame; tiles: (LogEntry | null)[] };
/** From column to column; words say the same where a column is no longer drawn. */
export type LogWindow = { server: string; from: number; to: number; words: { from: string; to: string } };
export type LogTable = {
  /** `e1·9`, in the order in which they are read. */
  columns: string[];
  bands: Band[];
  rows: LogRow[];
  /** The last column that some server knows to be committed; -1 for none. */
  committed: number;
  window: LogWindow | null;
  earlier: boolean;
};

/** As people read numbered names, `e2·9` before `e2·10`: the order of drawing, and of nothing else. */
const reading = new Intl.Collator("en", { numeric: true });

/** `lost` is what servers had and cut off: it keeps its place until they have something else there. */
export function logTable(servers: readonly ServerFrame[], lost: ReadonlyMap<Sid, readonly LogEntry[]> = new Map()): LogTable {
  const epochs = new Map<string, number>();
  for (const log of [...servers.map(logOf), ...lost.values()]) for (const { zxid } of log) epochs.set(zxidWords(zxid), zxid.epoch);
  const columns = [...epochs.keys()].sort(reading.compare);
  const rows = servers.map((server): LogRow => {
    const own = new Map([...(lost.get(server.sid) ?? []), ...logOf(server)].map((one) => [zxidWords(one.zxid), one]));
    return { server, tiles: columns.map((column) => own.get(column) ?? null) };
  });
  const bands: Band[] = [];
  for (const column of columns) {
    const epoch = epochs.get(column) ?? 0;
    const last = bands.at(-1);
    if (last?.epoch === epoch) last.span += 1;
    else bands.push({ epoch, span: 1 });
  }
  const known = (column: number) => rows.some(({ tiles }) => isCommitted(tiles[column] ?? null));
  return {
    columns, bands, rows, window: windowOf(servers, columns),
    committed: columns.findLastIndex((_, column) => known(column)),
    earlier: servers.some((server) => server.earlier > 0),
  };
}

/** A server that is down has only what can be read from its disk; the record at which that ends keeps its place. */
const logOf = ({ up, log, damaged }: ServerFrame): readonly LogEntry[] =>
  (damaged && !up ? [...log, { zxid: damaged, op: "", path: null, state: "disk" }] : log);

export const isDamaged = ({ damaged }: ServerFrame, { zxid }: LogEntry): boolean => damaged !== undefined && zxidWords(damaged) === zxidWords(zxid);

/** The act that damages what a tile stands for, or why there is none. */
export function damageOf(server: ServerFrame, { zxid, state }: LogEntry): { line: string } | { why: "absent" | "already" } {
  if (state === "memory" || state === "truncated" || state === "torn") return { why: "absent" };
  if (server.damaged && state !== "snapshot") return { why: "already" };
  return { line: `flip-byte ${server.sid} ${state === "snapshot" ? "snapshot" : "record"} (${zxid.epoch},${zxid.counter})` };
}

/** True if this message brings the record of a column to a server. */
export const brings = ({ kind, to, zxid }: MessageFrame, sid: Sid, column: string): boolean =>
  (kind === "PROPOSAL" || kind === "INFORM") && to === serverHost(sid) && zxid !== null && zxidWords(zxid) === column;

export const isSyncing = ({ up }: ServerFrame): boolean => up?.phase === "Synchronization" && up.role !== "Leading";

/** The last choice of DIFF, TRUNC or SNAP for each learner, newest first. Between two empty logs there is nothing to explain. */
export const syncsAt = soFar<readonly (SyncFrame & { position: number })[]>([], (before, { syncs = [], position }) =>
  syncs.reduce((all, sync) => {
    const others = all.filter(({ learner }) => learner !== sync.learner);
    return sync.why === "diff.same" && sync.last.counter === 0 ? others : [{ ...sync, position }, ...others];
  }, before));

/** True for a place without an entry that the snapshot after it stands for. */
export function isInSnapshot(tiles: readonly (LogEntry | null)[], column: number): boolean {
  const first = tiles.findIndex((one) => one !== null);
  return column < first && tiles[first]?.state === "snapshot";
}

/**
 * What a server has in its tree though nobody knows it to be committed: without a leader it takes its whole log there. The last
 * one that it applied; null if there is none.
 */
export function uncommittedIn({ up, log }: ServerFrame): LogEntry | null {
  if (!up) return null;
  const last = zxidWords(up.last_applied);
  return log.find(({ zxid, state }) => zxidWords(zxid) === last && (state === "disk" || state === "memory")) ?? null;
}

const isCommitted = (one: LogEntry | null): boolean => one?.state === "committed" || one?.state === "applied";

function windowOf(servers: readonly ServerFrame[], columns: readonly string[]): LogWindow | null {
  const leader = servers.find(({ up }) => up?.role === "Leading");
  if (!leader?.up) return null;
  const words = { from: zxidWords(leader.up.min_committed_log), to: zxidWords(leader.up.max_committed_log) };
  const to = columns.indexOf(words.to);
  // Its beginning may be older than what is drawn.
  return to === -1 ? null : { server: serverName(leader.sid), from: Math.max(0, columns.indexOf(words.from)), to, words };
}
