// Follows each learner's synchronization, from the zxid that it reports to its next broadcast write.
import { isSameZxid } from "../../engine/model/zxid";
import type {
  Frame,
  LogEntry,
  MessageFrame,
  ServerFrame,
  Sid,
  SyncFrame,
  Zxid,
} from "../../engine/types";
import { foldFrames, type Frames } from "../../engine/model/record/fold-frames";
import { sidOf } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { divergentEntries, FRAME_ENTRIES } from "./entries";
import { extendLog, type Log } from "./earlier-entries";
import {
  type Histories,
  nextHistories,
  NO_HISTORIES,
} from "../../engine/model/record/snapshot-entries";

export type Repair = {
  leader: Sid;
  /** The last zxid that the learner reported. */
  last: Zxid;
  /** Null until the leader has chosen the mode. */
  sync: SyncFrame | null;
  /** The step of the report or, later, of the leader's choice. */
  position: number;
  /** The leader's packets that have not arrived. */
  inFlight: readonly MessageFrame[];
  /** True once the DIFF, TRUNC or SNAP packet has arrived. */
  isAnnounced: boolean;
  /** The last proposals that arrived. The learner may hold them outside its log until NEWLEADER. */
  buffered: readonly Zxid[];
  /** True from the arrival of a snapshot until the learner has stored it. */
  holdsSnapshot: boolean;
  /** The learner's entries that the leader's snapshot is known not to include. */
  excluded: readonly LogEntry[];
  /** The entries that TRUNC or SNAP discarded, and the step that removed them. */
  removed: { entries: readonly LogEntry[]; position: number } | null;
  /** True once the learner has entered the broadcast phase. */
  isDone: boolean;
};

export type Repairs = {
  byLearner: ReadonlyMap<Sid, Repair>;
  /** Each server's log, with the older entries that earlier frames listed. */
  logs: ReadonlyMap<Sid, Log>;
  /** Each server's log when its current process was last in the broadcast phase. */
  broadcastLogs: ReadonlyMap<Sid, readonly LogEntry[]>;
  histories: Histories;
};

export const isModePacket = ({ kind }: MessageFrame): boolean =>
  kind === "DIFF" || kind === "TRUNC" || kind === "SNAP";

export const carriesEntry = ({ kind }: MessageFrame): boolean =>
  kind === "PROPOSAL" || kind === "INFORM";

const reported = (leader: Sid, last: Zxid, position: number): Repair => ({
  leader,
  last,
  sync: null,
  position,
  inFlight: [],
  isAnnounced: false,
  buffered: [],
  holdsSnapshot: false,
  excluded: [],
  removed: null,
  isDone: false,
});

const NO_REPAIRS: Repairs = {
  byLearner: new Map(),
  logs: new Map(),
  broadcastLogs: new Map(),
  histories: NO_HISTORIES,
};

/** What the frames that lead to a picture add to its logs. */
export function repairsOf(frames: Frames, picture: Picture | null): Repairs {
  if (!picture || picture.isFromStatus) return NO_REPAIRS;
  return repairsAt(frames, picture.cursor.position);
}

export const repairsAt = foldFrames<Repairs>(NO_REPAIRS, (before, frame) => {
  const started = new Map(before.byLearner);
  for (const { kind, from, to, zxid } of frame.sent) {
    const learner = sidOf(from);
    const leader = sidOf(to);
    if (kind !== "ACKEPOCH" || !zxid || learner === null || leader === null) continue;
    started.set(learner, reported(leader, zxid, frame.position));
  }
  for (const sync of frame.syncs ?? []) {
    started.set(sync.learner, {
      ...reported(sync.leader, sync.last, frame.position),
      sync,
      excluded: excludedBySnapshot(sync, before.logs),
    });
  }
  const byLearner = new Map<Sid, Repair>();
  for (const [sid, repair] of started) {
    const server = frame.servers.find((one) => one.sid === sid);
    const next = afterPackets(repair, sid, frame);
    const kept =
      next && server ? afterChange(next, server, before.logs.get(sid)?.log, frame) : next;
    if (kept) byLearner.set(sid, kept);
  }
  const histories = nextHistories(before.histories, frame);
  if (frame.servers.length === 0) return { ...before, byLearner, histories };
  const logs = new Map(before.logs);
  const broadcastLogs = new Map(before.broadcastLogs);
  for (const server of frame.servers) {
    const { sid, up } = server;
    const extended = extendLog(server, logs.get(sid));
    logs.set(sid, extended);
    if (!up) broadcastLogs.delete(sid);
    else if (up.phase === "Broadcast") broadcastLogs.set(sid, extended.log);
  }
  return { byLearner, logs, broadcastLogs, histories };
});

function excludedBySnapshot(sync: SyncFrame, logs: Repairs["logs"]): LogEntry[] {
  const learner = logs.get(sync.learner);
  const leader = logs.get(sync.leader);
  if (sync.mode !== "SNAP" || !learner || !leader) return [];
  return divergentEntries(learner.log, leader.log, sync.oldest);
}

/** Returns null when the first write after the synchronization is sent to the learner. */
function afterPackets(repair: Repair, learner: Sid, { sent, ended }: Frame): Repair | null {
  const added = sent.filter(
    ({ from, to }) => sidOf(from) === repair.leader && sidOf(to) === learner,
  );
  if (repair.isDone) return added.some(carriesEntry) ? null : repair;
  const ends = new Map(ended.map(({ id, how }) => [id, how]));
  const all = [...repair.inFlight, ...added];
  const arrived = all.filter(({ id }) => ends.get(id) === "delivered");
  const entries = arrived.filter(carriesEntry).flatMap(({ zxid }) => zxid ?? []);
  const hasStored = sent.some(({ kind, from }) => kind === "ACK" && sidOf(from) === learner);
  return {
    ...repair,
    inFlight: all.filter(({ id }) => !ends.has(id)),
    isAnnounced: repair.isAnnounced || arrived.some(isModePacket),
    buffered: [...repair.buffered, ...entries].slice(-FRAME_ENTRIES),
    holdsSnapshot:
      !hasStored && (repair.holdsSnapshot || arrived.some(({ kind }) => kind === "SNAPSHOT")),
  };
}

/** Returns null when the learner has left its leader, or has finished and needed nothing. */
function afterChange(
  repair: Repair,
  { up, log }: ServerFrame,
  previous: readonly LogEntry[] = [],
  { position }: Frame,
): Repair | null {
  if (up?.leader !== repair.leader || up.phase === "Election") return null;
  const { sync, last, excluded } = repair;
  const isDone = up.phase === "Broadcast";
  if (isDone && sync?.why === "diff.same") return null;
  const next = isDone ? { ...repair, isDone, buffered: [], holdsSnapshot: false } : repair;
  if (!sync || repair.removed || repair.isDone) return next;
  if (excluded.length > 0) {
    const remains = log.some(({ zxid }) => excluded.some((entry) => isSameZxid(entry.zxid, zxid)));
    return remains ? next : { ...next, removed: { entries: excluded, position } };
  }
  if (sync.mode !== "TRUNC") return next;
  if (log.some(({ zxid }) => isSameZxid(zxid, last))) return next;
  const entries = previous.slice(previous.findIndex(({ zxid }) => isSameZxid(zxid, sync.to)) + 1);
  return { ...next, removed: { entries, position } };
}
