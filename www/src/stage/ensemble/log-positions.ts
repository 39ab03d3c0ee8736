// Unfolds snapshots, so that equal histories have equal entries in each row.
import type { ShownServer } from "../../engine/model/picture/picture";

/** Where the transactions of a server's snapshot are known, they take its place. */
export function withWholeLog(server: ShownServer): ShownServer {
  const { start, log } = server;
  const [first, ...rest] = log;
  // The log is empty while a received snapshot is being written.
  if (!start || (first && first.state !== "snapshot")) return server;
  // The position of a snapshot without any transaction is -1.
  if (start.older.length === 0) return { ...server, log_index: start.index - 1 };
  return { ...server, log: [...start.older, ...rest], log_index: start.index };
}
