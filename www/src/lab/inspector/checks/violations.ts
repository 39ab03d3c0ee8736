// Locates the messages and the transaction that the simulator names as evidence of a violation.
import { isSameZxid } from "../../../engine/model/zxid";
import type {
  Frame,
  LogEntry,
  MessageFrame,
  Sid,
  ViolationFrame,
  ViolationMessage,
  Zxid,
} from "../../../engine/types";
import type { LabView } from "../../../engine/model/api";
import { serverHost } from "../../../engine/model/hosts";
import type { BranchRecord, Life } from "../../../engine/model/record/branch-record";

/** A message and the step that sent it. `arrived` marks the one that the violating step delivered. */
export type WitnessMessage = {
  role: ViolationMessage["is"] | "arrived";
  position: number;
  message: MessageFrame;
};

/** A transaction, the step that logged it, and its state on each server at the violation. */
export type WitnessTransaction = {
  zxid: Zxid;
  sid: Sid;
  position: number;
  replicas: { sid: Sid; state: LogEntry["state"] }[];
};

export type Violation = {
  report: ViolationFrame;
  position: number;
  messages: WitnessMessage[];
  transaction: WitnessTransaction | null;
};

const cache = new WeakMap<Frame, Violation[]>();

/**
 * Returns the violations that the user has seen on this branch. Those after the cursor are
 * included, because following a witness moves the cursor to before its violation.
 */
export function violationsOf(lab: Pick<LabView, "recording" | "marks">): Violation[] {
  const record = lab.recording?.record;
  if (!record) return [];
  return lab.marks.flatMap(({ mark, position }) => {
    const frame = mark === "broken" ? record.frame(position) : undefined;
    if (!frame) return [];
    const violations =
      cache.get(frame) ??
      frame.broken.map((report) => ({
        report,
        position,
        messages: findMessages(record, report, position),
        transaction: findTransaction(record, report, position),
      }));
    cache.set(frame, violations);
    return violations;
  });
}

function findMessages(
  record: BranchRecord,
  { witnesses }: ViolationFrame,
  position: number,
): WitnessMessage[] {
  const found: WitnessMessage[] = [];
  const add = (role: WitnessMessage["role"], life: Life | undefined): void => {
    if (!life || found.some(({ message }) => message.id === life.flight.id)) return;
    found.push({ role, position: life.sent, message: life.flight });
  };
  for (const witness of witnesses) {
    const isTimely = ({ sent, end, lost }: Life): boolean =>
      witness.is === "asked" ? !lost && end !== null && end <= position : sent === position;
    add(
      witness.is,
      record.lives.findLast((life) => isTimely(life) && matches(life.flight, witness)),
    );
  }
  add(
    "arrived",
    record
      .around(position)
      .find(({ end, lost, flight }) => end === position && !lost && !flight.quiet),
  );
  return found;
}

function matches(message: MessageFrame, { kind, from, to, zxid }: ViolationMessage): boolean {
  return (
    message.kind === kind &&
    message.from === serverHost(from) &&
    (to === null || message.to === serverHost(to)) &&
    (zxid === null || isSameZxid(message.zxid, zxid))
  );
}

function findTransaction(
  record: BranchRecord,
  { record: zxid, servers }: ViolationFrame,
  position: number,
): WitnessTransaction | null {
  if (!zxid) return null;
  const entryIn = (log: readonly LogEntry[] = []): LogEntry | undefined =>
    log.find((entry) => isSameZxid(entry.zxid, zxid));
  const replicas = record.sids.flatMap((sid) => {
    const entry = entryIn(record.server(sid, position)?.log);
    return entry ? [{ sid, state: entry.state }] : [];
  });
  // Prefer the server on which the violation was detected to the first one that logged it.
  let first: WitnessTransaction | null = null;
  for (let step = 0; step <= position; step += 1) {
    for (const { sid, log } of record.frame(step)?.servers ?? []) {
      if (!entryIn(log)) continue;
      if (sid === servers[0]) return { zxid, sid, position: step, replicas };
      first ??= { zxid, sid, position: step, replicas };
    }
  }
  return first;
}
