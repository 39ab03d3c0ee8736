// Chooses the step at which a diagram of the latest events begins.
import type { ActionDetails, Host, MessageFrame } from "../../engine/types";
import { factsOf } from "../../engine/model/diagram/diagram-facts";
import { sidOf } from "../../engine/model/hosts";
import type { ActionAt, BranchRecord } from "../../engine/model/record/branch-record";
import { formatZxid } from "../../i18n/format";

/** A step at which a diagram can begin: a client's request, or an action such as a crash. */
export type Start = { position: number; request: MessageFrame } | ActionAt;

/** The start of such an action is the request that it sends. */
const sendsRequest = ({ category, keyword }: ActionDetails): boolean =>
  category === "request" || keyword === "close";

const isRequest = ({ family, from, quiet }: MessageFrame): boolean =>
  family === "client" && !quiet && sidOf(from) === null;

/** Returns the starts before a position, in order. */
export function startsBefore(record: BranchRecord, position: number): Start[] {
  // A client that has already sent something connects again by itself, as a result of a fault.
  const senders = new Set<Host>();
  const isReconnection = ({ kind, from }: MessageFrame): boolean => {
    const hasSent = senders.has(from);
    senders.add(from);
    return hasSent && kind === "connect";
  };
  const requests = record
    .sentBetween(0, position)
    .filter(({ flight }) => isRequest(flight) && !isReconnection(flight))
    .map(({ flight, sent }) => ({ position: sent, request: flight }));
  const actions = record.actions(position - 1).filter(({ details }) => !sendsRequest(details));
  return [...requests, ...actions].sort((a, b) => a.position - b.position);
}

/**
 * Returns the position of the latest start that no pending request precedes, so that a write is
 * shown from its request on, whatever has happened since. Returns 0 if there is none.
 */
export function defaultStart(record: BranchRecord, starts: readonly Start[]): number {
  const isIdle = (position: number): boolean =>
    record.clientHosts.every((host) => !record.client(host, position)?.pending.length);
  let index = starts.length - 1;
  while (index > 0 && !isIdle(submittedAt(record, starts[index]) - 1)) index -= 1;
  return starts[index]?.position ?? 0;
}

/** Returns the latest step from which a diagram up to `position` has a tile for each of `zxids`. */
export function startForZxids(
  record: BranchRecord,
  position: number,
  zxids: readonly string[],
): number {
  if (zxids.length === 0) return position;
  const changes = factsOf(record, [0, position]).changes.filter((one) => one.position <= position);
  const lastChangeOf = (zxid: string): number =>
    changes.findLast((one) => one.is !== "accepted" && formatZxid(one.zxid) === zxid)?.position ??
    position;
  return Math.min(...zxids.map(lastChangeOf));
}

/** A request is pending from the step that submits it, which may precede the one that sends it. */
function submittedAt(record: BranchRecord, start: Start | undefined): number {
  if (!start || !("request" in start)) return start?.position ?? 0;
  const newest = (position: number): string | undefined =>
    record.client(start.request.from, position)?.pending.at(-1)?.call;
  const call = newest(start.position);
  let { position } = start;
  while (call !== undefined && position > 0 && newest(position - 1) === call) position -= 1;
  return position;
}
