// What a frame says about the entries of one server's log.
import { isSameZxid } from "../../engine/model/zxid";
import type { LogEntry, MessageFrame, ServerFrame } from "../../engine/types";

/** A stopped server's log ends before a damaged record, which is added so that it stays visible. */
export function entriesOf({ up, log, damaged }: ServerFrame): readonly LogEntry[] {
  return damaged && !up ? [...log, { zxid: damaged, op: "", path: null, state: "disk" }] : log;
}

export const isDamaged = ({ damaged }: ServerFrame, { zxid }: LogEntry): boolean =>
  damaged !== undefined && isSameZxid(damaged, zxid);

/** True if the server has transactions before all that its frame lists. */
export const hasEarlier = ({ start, earlier }: ServerFrame): boolean =>
  start ? start.has_earlier : earlier > 0;

export const isModePacket = ({ kind }: MessageFrame): boolean =>
  kind === "DIFF" || kind === "TRUNC" || kind === "SNAP";

export const carriesEntry = ({ kind }: MessageFrame): boolean =>
  kind === "PROPOSAL" || kind === "INFORM";

const API_NAMES = new Map([
  ["set", "setData"],
  ["get", "getData"],
  ["children", "getChildren"],
  ["session", "createSession"],
  ["close", "closeSession"],
]);

/** Formats a request or transaction under ZooKeeper's name, such as `setData /a "1"`. */
export function formatOperation({
  op,
  path,
  value,
}: {
  op: string;
  path: string | null;
  value?: string;
}): string {
  const data = value === undefined ? null : JSON.stringify(value);
  return [API_NAMES.get(op) ?? op, path, data].filter(Boolean).join(" ");
}
