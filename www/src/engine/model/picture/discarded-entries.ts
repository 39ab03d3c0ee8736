// The entries that servers have discarded between two pictures.
import type { LogEntry, ServerFrame, Sid } from "../../types";
import { isSameZxid } from "../zxid";

export type Discarded = { sid: Sid; entry: LogEntry };

/** An entry also leaves a log when a snapshot takes it over, which loses nothing. */
export function discardedBetween(
  before: readonly ServerFrame[],
  after: readonly ServerFrame[],
): Discarded[] {
  return after.flatMap((server) => {
    const old = before.find(({ sid }) => sid === server.sid);
    if (!old || old.log === server.log) return [];
    const entries = server.up ? removedBySync(old, server) : lostWhileDown(old, server);
    return entries.map((entry) => ({ sid: server.sid, entry }));
  });
}

function removedBySync(old: ServerFrame, { sync }: ServerFrame): LogEntry[] {
  const discard = sync?.discard;
  return discard && discard.position !== old.sync?.discard?.position ? discard.entries : [];
}

/** A crash loses the end of a log that was not on disk, and a wiped disk all of it. */
function lostWhileDown({ log }: ServerFrame, server: ServerFrame): LogEntry[] {
  const last = server.log.at(-1);
  if (!last) return log;
  const index = log.findIndex(({ zxid }) => isSameZxid(zxid, last.zxid));
  return index < 0 ? [] : log.slice(index + 1);
}
