// A server without a leader applies its whole log, so its tree can hold writes that never commit.
import type { LogEntry, ServerFrame, Zxid } from "../../types";
import { isSameZxid } from "../zxid";

/** Returns the entries that are in a server's tree but not committed, oldest first. */
export const uncommittedInTree = ({ log }: ServerFrame): LogEntry[] =>
  log.filter((entry) => entry.is_uncommitted_in_tree);

/** Returns true if a znode's last change on a server is not committed. */
export const isUncommitted = (server: ServerFrame, { mzxid }: { mzxid: Zxid }): boolean =>
  uncommittedInTree(server).some(({ zxid }) => isSameZxid(zxid, mzxid));

/**
 * Returns true if the server has learned of commits, but not of that of a znode's last change.
 * A server that has just restarted has learned of none, and has only its tree to show.
 */
export const awaitsCommit = ({ log }: ServerFrame, { mzxid }: { mzxid: Zxid }): boolean =>
  log.some(({ state }) => state === "applied") &&
  log.some(
    ({ zxid, state }) => isSameZxid(zxid, mzxid) && ["memory", "disk", "acked"].includes(state),
  );
