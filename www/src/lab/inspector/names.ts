// Display names of hosts, operations, messages and durations.
import type { Hex, MessageFrame, Sid, Zxid } from "../../engine/types";
import { formatSeconds, formatZxid } from "../../i18n/format";
import { hostName } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { messageName } from "../../stage/pieces/message";

export type Hosts = Pick<Picture, "servers" | "clients">;

export const serverName = (sid: Sid): string => `S${sid}`;

/** Formats an election round in decimal, unless it is too large for a number. */
export function formatRound(round: Hex): string {
  const value = Number(round);
  return Number.isSafeInteger(value) ? String(value) : round;
}

/** Formats a duration in seconds, with two decimals below one second. */
export function formatDuration(micros: number): string {
  return formatSeconds(Math.max(0, micros), micros < 1_000_000 ? 2 : 1);
}

/** False for the zxid -1, which packets carry when they refer to no transaction. */
export function isZxid(zxid: Zxid | null | undefined): zxid is Zxid {
  return zxid !== null && zxid !== undefined && zxid.epoch !== 0xffff_ffff;
}

/** Returns a title such as "PROPOSAL 5:2" or "NOTIFICATION (5, 5:2, 3)". */
export function messageTitle(message: MessageFrame): string {
  const { vote, zxid } = message;
  const name = messageName(message);
  if (vote)
    return vote.leader < 0
      ? name
      : `${name} (${vote.peer_epoch},\u00a0${formatZxid(vote.zxid)},\u00a0${vote.leader})`;
  return isZxid(zxid) ? `${name} ${formatZxid(zxid)}` : name;
}

export function messageRoute(hosts: Hosts, { from, to }: MessageFrame): string {
  return `${hostName(from, hosts)} → ${hostName(to, hosts)}`;
}
