// Explains a message in one sentence that names its sender and its receiver.
import type { Host, MessageFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { isKey, t } from "../../i18n/t.svelte";
import type { FlightNow } from "../../engine/model/picture/picture";
import { fieldOf } from "../pieces/paxos-messages";

/** The epoch of the zxid -1. */
const UNSIGNED_MINUS_ONE = 0xffff_ffff;

/** Rewrites `(1,P2)` as `1·P2`. */
const ballotText = (ballot: string): string => ballot.replace(/^\((\d+),(.*)\)$/, "$1·$2");

/** The suffix of the message key, for packets that have several meanings. */
function variantOf(message: MessageFrame): string {
  const { kind, family, reply, letters, zxid } = message;
  switch (kind) {
    case "NOTIFICATION":
      return message.ballot === null ? "none" : fieldOf(message, "state");
    case "ACK":
      return message.acknowledges === "UPTODATE" ? "upToDate" : family;
    case "FOLLOWERINFO":
    case "OBSERVERINFO":
    case "ACKEPOCH":
      if (zxid?.epoch === UNSIGNED_MINUS_ONE) return "snapshot";
      return zxid?.epoch === 0 && zxid.counter === 0 ? "first" : "";
    case "connect":
      return fieldOf(message, "sessionId") === "0x0" ? "" : "again";
    case "REVALIDATE":
      return reply ? "reply" : "";
    default:
      return letters === "ERR" ? "error" : "";
  }
}

export function explainMessage(
  { flight, held, cut, lost }: FlightNow,
  nameOf: (host: Host) => string,
): string {
  const { kind, zxid } = flight;
  const key =
    [`explain.${kind}.${variantOf(flight)}`, `explain.${kind}`].find(isKey) ?? "explain.other";
  const first = t(key, {
    from: nameOf(flight.from),
    to: nameOf(flight.to),
    zxid: zxid ? formatZxid(zxid) : "",
    epoch: String(zxid?.epoch ?? ""),
    leader: `S${flight.ballot}`,
    path: fieldOf(flight, "path"),
    error: fieldOf(flight, "err"),
    value: fieldOf(flight, "value"),
    ballot: ballotText(fieldOf(flight, "ballot")),
    promised: ballotText(fieldOf(flight, "promised")),
  });
  const state = lost ? "lost" : held ? "held" : cut ? "blocked" : null;
  return state ? t("explain.then", { first, then: t(`explain.state.${state}`) }) : first;
}
