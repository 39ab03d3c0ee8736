// The sentences of requests, transactions and sessions at a server (core/src/trace.rs).
import type { TraceLine } from "../../core/types";
import { numberOf, textOf, zxidText } from "../fields";
import { isSelf, ofKind, plain, type Sentence, type Tale, type Teller, why } from "./tale";

function applied(line: TraceLine, tale: Tale): Sentence {
  const error = numberOf(line["error"]) ?? 0;
  const zxid = zxidText(line["zxid"]);
  return error === 0
    ? { key: "event.Applied.ok", args: { zxid, op: tale.op(line["op"]) } }
    : { key: "event.Applied.error", args: { zxid, error: tale.error(error) } };
}

function replied(line: TraceLine, tale: Tale): Sentence {
  const error = numberOf(line["error"]) ?? 0;
  const op = tale.op(line["op"]);
  return error === 0
    ? { key: "event.Replied.ok", args: { op, zxid: zxidText(line["zxid"]) } }
    : { key: "event.Replied.error", args: { op, error: tale.error(error) } };
}

export const REQUESTS: { readonly [event: string]: Teller } = {
  QuotaExceeded: (line) => ({
    key: `event.QuotaExceeded.${textOf(line["of"])}.${line["hard"] === true ? "hard" : "soft"}`,
    args: {
      path: textOf(line["path"]), used: numberOf(line["used"]) ?? 0, limit: numberOf(line["limit"]) ?? 0,
    },
  }),
  Proposed: plain((line, tale) => ({ op: tale.op(line["op"]), zxid: zxidText(line["zxid"]) })),
  Appended: plain((line) => ({ zxid: zxidText(line["zxid"]) })),
  Synced: plain((line) => ({ last: zxidText(line["last_logged"]) })),
  Acked: (line, tale) => {
    const self = isSelf(line, line["by"]) ? "self" : "other";
    return {
      key: `event.Acked.${self}`, args: { zxid: zxidText(line["zxid"]), by: tale.host(line["by"]) },
    };
  },
  Committed: plain((line) => ({ zxid: zxidText(line["zxid"]) })),
  Applied: applied,
  SessionAttached: (line) => ({
    key: `event.SessionAttached.${line["renewed"] === true ? "renewed" : "new"}`,
    args: { session: textOf(line["session"]), timeout: numberOf(line["timeout_ms"]) ?? 0 },
  }),
  ClientRefused: why,
  UnexpectedPacket: why,
  ReadOnlyBegan: plain(),
  ReadOnlyEnded: plain(),
  LocalSessionBegun: plain((line) => ({ session: textOf(line["session"]) })),
  LocalSessionUpgraded: plain((line) => ({ session: textOf(line["session"]) })),
  LocalSessionEnded: (line) => ({
    key: `event.LocalSessionEnded.${line["expired"] === true ? "expired" : "closed"}`,
    args: { session: textOf(line["session"]) },
  }),
  SessionExpired: plain((line) => ({ session: textOf(line["session"]) })),
  Requested: (line, tale) => ({
    key: typeof line["path"] === "string" ? "event.Requested.path" : "event.Requested",
    args: { op: tale.op(line["op"]), path: textOf(line["path"]) },
  }),
  Replied: replied,
  WatchFired: ofKind,
  Halted: why,
};
