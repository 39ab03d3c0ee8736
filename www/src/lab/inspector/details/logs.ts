// What Details says about a server's log and its synchronization.
import type { LogEntry, ServerFrame, SyncFrame } from "../../../engine/types";
import { formatZxidPair } from "../../../i18n/format";
import { isSameZxid, isTransaction } from "../../../engine/model/zxid";
import { entriesOf } from "../../../stage/logs/entries";
import { foldFrames } from "../../../engine/model/record/fold-frames";
import type { Truncated } from "./truncated";

/** Returns a server's entries, oldest first, including those that it last truncated. */
export function listEntries(server: ServerFrame, truncated: Truncated = new Map()): LogEntry[] {
  const listed = entriesOf(server);
  const { after = null, entries = [] } = truncated.get(server.sid) ?? {};
  const removed = entries.filter((one) => !listed.some(({ zxid }) => isSameZxid(zxid, one.zxid)));
  // Without their predecessor, the entries are older than all listed ones, except a snapshot.
  const place = listed.findLastIndex(
    ({ zxid, state }) => state === "snapshot" || isSameZxid(after, zxid),
  );
  return [...listed.slice(0, place + 1), ...removed, ...listed.slice(place + 1)];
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
    line: `flip-byte ${server.sid} ${state === "snapshot" ? "snapshot" : "record"} ${formatZxidPair(zxid)}`,
  };
}

export function isSyncing({ up }: ServerFrame): boolean {
  return up?.phase === "Synchronization" && up.role !== "Leading";
}

export type Sync = SyncFrame & { position: number };

/** Returns each learner's last synchronization, newest first, unless both logs were empty. */
export const syncsAt = foldFrames<readonly Sync[]>([], (before, { syncs = [], position }) =>
  syncs.reduce((all, sync) => {
    const others = all.filter(({ learner }) => learner !== sync.learner);
    return sync.why === "diff.same" && !isTransaction(sync.last)
      ? others
      : [{ ...sync, position }, ...others];
  }, before),
);
