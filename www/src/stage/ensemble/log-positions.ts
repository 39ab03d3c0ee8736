// Aligns logs that begin with a snapshot, so that equal histories have equal entries in each row.
import type { ServerFrame } from "../../engine/types";
import type { Picture, ShownServer } from "../../engine/model/picture/picture";
import { isSameZxid } from "../../engine/model/zxid";
import { historiesAt } from "../../engine/model/record/snapshot-entries";

const beginsWithSnapshot = ({ log }: ServerFrame): boolean => log[0]?.state === "snapshot";

/** The servers of a picture. Where a snapshot's transactions are known, they take its place. */
export function shownLogs({
  servers,
  history,
  frame,
  isFromStatus,
}: Picture): readonly ShownServer[] {
  if (!history || isFromStatus || !servers.some(beginsWithSnapshot))
    return withAlignedLogs(servers);

  const frames = { frameAt: (position: number) => history.frame(position) };
  const { byServer } = historiesAt(frames, frame.position);
  const unfolded = servers.map((server) => {
    const known = beginsWithSnapshot(server) && byServer.get(server.sid);
    return known ? { ...server, log: [...known.entries], log_index: known.index } : server;
  });
  return withAlignedLogs(unfolded);
}

/** The position of a server's first entry, as far as the log of a peer shows it. */
function startBeside({ log }: ServerFrame, peer: ServerFrame): number | undefined {
  for (const [index, { zxid }] of log.entries()) {
    const shared = peer.log.findIndex((entry) => isSameZxid(entry.zxid, zxid));
    if (shared >= 0) return peer.log_index + shared - index;
  }

  // Such a snapshot ends where the epoch begins in the log of a server that has reached it.
  const snapshot = log[0]?.zxid;
  if (snapshot?.counter !== 0 || peer.current_epoch !== snapshot.epoch) return undefined;
  const first = peer.log.findIndex(({ zxid }) => zxid.epoch === snapshot.epoch);
  return peer.log_index + (first < 0 ? peer.log.length : first) - 1;
}

/**
 * A snapshot from the start of an epoch has a zxid that no transaction has, so the position in its
 * frame can be too high or too low. The position of a snapshot without any transaction is -1.
 */
export function withAlignedLogs(servers: readonly ServerFrame[]): readonly ServerFrame[] {
  if (!servers.some(beginsWithSnapshot)) return servers;

  const aligned = servers.filter((server) => server.log.length > 0 && !beginsWithSnapshot(server));
  return servers.map((server) => {
    if (!beginsWithSnapshot(server)) return server;
    const starts = aligned.map((peer) => startBeside(server, peer));
    const moved = {
      ...server,
      log_index: starts.find((one) => one !== undefined) ?? server.log_index,
    };
    aligned.push(moved);
    return moved;
  });
}
