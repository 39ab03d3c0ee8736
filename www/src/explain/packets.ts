// What a message says, as one sentence that names both of its ends. What is in it the core has read.
import type { MessageFrame } from "../core/types";
import { isKey, t } from "../i18n/t.svelte";
import type { FlightNow } from "../model/picture";
import { sidText, zxidText } from "../panes/words";
import type { Said } from "./words";

type Name = (host: string) => string;

const fieldOf = ({ fields }: MessageFrame, name: string): string => fields.find((field) => field.name === name)?.value ?? "";

/** `(1,P2)` as it is written on the stage. */
const ballotText = (number: string): string => number.replace(/^\((\d+),(.*)\)$/, "$1·$2");

const isFirst = ({ zxid }: MessageFrame): boolean => zxid?.epoch === 0 && zxid.counter === 0;

/** One packet can say several things: which of them, as the end of a key. */
function variant(flight: MessageFrame): string {
  const { kind, family, reply, letters } = flight;
  switch (kind) {
    case "NOTIFICATION": return flight.ballot === null ? "none" : fieldOf(flight, "state");
    case "ACK": return family;
    case "FOLLOWERINFO":
    case "OBSERVERINFO":
    case "ACKEPOCH": return isFirst(flight) ? "first" : "";
    case "connect": return fieldOf(flight, "sessionId") === "0x0" ? "" : "again";
    case "REVALIDATE": return reply ? "reply" : "";
    default: return letters === "ERR" ? "error" : "";
  }
}

/** The sentence of a packet; what nobody has written a sentence for is a request of a client, or says what it is. */
function sentence(flight: MessageFrame, name: Name): string {
  const key = [`explain.${flight.kind}.${variant(flight)}`, `explain.${flight.kind}`].find(isKey);
  if (!key && flight.family !== "client") return t("packet.other");
  return t(key && isKey(key) ? key : "explain.request", {
    from: name(flight.from), to: name(flight.to), zxid: zxidText(flight.zxid) ?? "", epoch: String(flight.zxid?.epoch ?? ""),
    leader: sidText(flight.ballot) ?? "", path: fieldOf(flight, "path"), error: fieldOf(flight, "err"), value: fieldOf(flight, "value"),
    ballot: ballotText(fieldOf(flight, "ballot")), promised: ballotText(fieldOf(flight, "promised")),
  });
}

export function sayMessage({ flight, held, cut, lost }: FlightNow, name: Name): Said {
  const fate = lost ? "lost" : held ? "held" : cut ? "stopped" : null;
  const first = sentence(flight, name);
  return { name: flight.kind, text: fate ? t("word.then", { first, then: t(`explain.${fate}`) }) : first };
}
