// What a server cut off its log to follow a leader that does not have it. The core's frames have the log as it is, so this is
// looked up in those before the cut.
import type { Frame, Sid, LogEntry } from "../core/types";
import type { LabApi } from "../model/api";
import { zxidWords } from "../pieces/epoch";

/** A cut takes fewer steps than this. */
const STEPS_MAX = 400;

const known = new WeakMap<Frame, ReadonlyMap<Sid, readonly LogEntry[]>>();

/** By server, what its last cut up to a position took away. */
export function cutOff(lab: Pick<LabApi, "marks" | "frameAt">, position: number): Map<Sid, readonly LogEntry[]> {
  const found = new Map<Sid, readonly LogEntry[]>();
  const frameAt: LabApi["frameAt"] = (at) => lab.frameAt(at);
  for (const { mark, position: at } of lab.marks) {
    if (mark !== "truncated" || at > position) continue;
    for (const [sid, tiles] of lostIn(frameAt, at)) found.set(sid, tiles);
  }
  return found;
}

function lostIn(frameAt: LabApi["frameAt"], at: number): ReadonlyMap<Sid, readonly LogEntry[]> {
  const frame = frameAt(at);
  if (!frame) return new Map();
  let lost = known.get(frame);
  if (!lost) {
    lost = new Map(frame.servers.map(({ sid, log }) => [sid, before(frameAt, at, sid, log)]));
    known.set(frame, lost);
  }
  return lost;
}

/** The end that a log had before it became this one. */
function before(frameAt: LabApi["frameAt"], at: number, sid: Sid, log: readonly LogEntry[]): LogEntry[] {
  const kept = new Set(log.map(({ zxid }) => zxidWords(zxid)));
  for (let step = at - 1; step >= Math.max(0, at - STEPS_MAX); step -= 1) {
    const was = frameAt(step)?.servers.find((one) => one.sid === sid);
    if (!was) continue;
    const last = was.log.findLastIndex(({ zxid }) => kept.has(zxidWords(zxid)));
    // Nothing in common: it has got another history whole.
    if (last === -1 && log.length > 0) return [];
    const gone = was.log.slice(last + 1);
    if (gone.length > 0) return gone.map((tile) => ({ ...tile, state: "truncated" }));
  }
  return [];
}
