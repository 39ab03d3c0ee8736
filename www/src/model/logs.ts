// Aligns the servers' log tails in columns.
import type { LogEntry, ServerFrame, Sid } from "../core/types";

export type LogTail = {
  /** One slot per column, oldest first. Null where the server has no entry. */
  slots: (LogEntry | null)[];
  /** True if the server lags behind the shared columns, so the slots show its own tail. */
  lagging: boolean;
};

/** Returns the last `columns` log positions of every server, by server id. */
export function alignedLogs(servers: readonly ServerFrame[], columns: number): Map<Sid, LogTail> {
  const endOf = ({ log, log_index }: ServerFrame): number => log_index + log.length;
  const shared = Math.max(0, Math.max(0, ...servers.map(endOf)) - columns);
  return new Map(
    servers.map((server) => {
      const lagging = server.log.length > 0 && endOf(server) <= shared;
      const first = lagging ? Math.max(0, endOf(server) - columns) : shared;
      const slot = (_: unknown, column: number): LogEntry | null =>
        server.log[first + column - server.log_index] ?? null;
      return [server.sid, { slots: Array.from({ length: columns }, slot), lagging }];
    }),
  );
}
