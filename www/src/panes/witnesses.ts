// Where on a branch the witnesses of a break are. Which messages and which record they are says the core; here they are
// only looked up.
import type { MessageFrame, Frame, Sid, LogEntry, ViolationFrame, ViolationMessage, Zxid } from "../core/types";
import type { LabApi } from "../model/api";
import { serverHost } from "../model/hosts";
import type { BranchRecord, Life } from "../model/record";
import { zxidText } from "./words";

/** A message at its sending; `arrived` is the one that the breaking step delivered. */
export type Sent = { is: ViolationMessage["is"] | "arrived"; position: number; flight: MessageFrame };
/** A record: where it came into a log, and who has it at the break. */
export type Logged = { zxid: Zxid; sid: Sid; position: number; kept: { sid: Sid; state: LogEntry["state"] }[] };
export type Break = { violation: ViolationFrame; position: number; messages: Sent[]; logged: Logged | null };

const known = new WeakMap<Frame, Break[]>();

/** The breaks that the reader has seen on this branch, also those after the cursor: a witness leads to before its break. */
export function breaksOf(lab: Pick<LabApi, "course" | "marks">): Break[] {
  const record = lab.course?.record;
  if (!record) return [];
  return lab.marks.filter(({ mark }) => mark === "broken").flatMap(({ position }) => {
    const frame = record.frame(position);
    if (!frame) return [];
    const found = known.get(frame) ?? frame.broken.map((violation) =>
      ({ violation, position, messages: messagesOf(record, violation, position), logged: loggedOf(record, violation, position) }));
    known.set(frame, found);
    return found;
  });
}

function messagesOf(record: BranchRecord, { witnesses }: ViolationFrame, position: number): Sent[] {
  const found: Sent[] = [];
  const add = (is: Sent["is"], life: Life | undefined): void => {
    if (life && !found.some(({ flight }) => flight.id === life.flight.id)) found.push({ is, position: life.sent, flight: life.flight });
  };
  for (const witness of witnesses) {
    const inTime = ({ sent, end, lost }: Life): boolean => (witness.is === "asked" ? !lost && end !== null && end <= position : sent === position);
    add(witness.is, record.lives.findLast((life) => inTime(life) && fits(life.flight, witness)));
  }
  add("arrived", record.around(position).find(({ end, lost, flight }) => end === position && !lost && !flight.quiet));
  return found;
}

const fits = (flight: MessageFrame, { kind, from, to, zxid }: ViolationMessage): boolean =>
  flight.kind === kind && flight.from === serverHost(from) && (to === null || flight.to === serverHost(to))
  && (zxid === null || zxidText(flight.zxid) === zxidText(zxid));

function loggedOf(record: BranchRecord, { record: zxid, servers }: ViolationFrame, position: number): Logged | null {
  if (!zxid) return null;
  const within = (log: readonly LogEntry[] = []) => log.find((one) => one.zxid.counter === zxid.counter && one.zxid.epoch === zxid.epoch);
  const kept = record.sids.flatMap((sid) => {
    const tile = within(record.server(sid, position)?.log);
    return tile ? [{ sid, state: tile.state }] : [];
  });
  // In the log of the server where it showed; else in the first that had it.
  let first: Logged | null = null;
  for (let at = 0; at <= position; at += 1) {
    for (const { sid, log } of record.frame(at)?.servers ?? []) {
      if (!within(log)) continue;
      if (sid === servers[0]) return { zxid, sid, position: at, kept };
      first ??= { zxid, sid, position: at, kept };
    }
  }
  return first;
}
