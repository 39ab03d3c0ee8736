// Describes a server's request, transaction and session events (core/src/trace.rs).
import type { TraceLine } from "../../core/types";
import { numberOf, shortPath, textOf, zxidText } from "../fields";
import {
  type EventDescribers,
  isOwnHost,
  type SentenceBuilder,
  simple,
  type Template,
  watchKey,
  withReason,
} from "./builder";

function applied(line: TraceLine, builder: SentenceBuilder): Template {
  const error = numberOf(line["error"]) ?? 0;
  const zxid = zxidText(line["zxid"]);
  return error === 0
    ? { key: "event.Applied.ok", args: { zxid, op: builder.operation(line["op"]) } }
    : { key: "event.Applied.error", args: { zxid, error: builder.error(error) } };
}

function replied(line: TraceLine, builder: SentenceBuilder): Template {
  const error = numberOf(line["error"]) ?? 0;
  const args = { op: builder.operation(line["op"]), client: builder.client(line["session"]) };
  return error === 0
    ? { key: "event.Replied.ok", args }
    : { key: "event.Replied.error", args: { ...args, error: builder.error(error) } };
}

export const REQUEST_EVENTS: EventDescribers = {
  QuotaExceeded: (line) => ({
    key: `event.QuotaExceeded.${textOf(line["of"])}.${line["hard"] === true ? "hard" : "soft"}`,
    args: {
      path: shortPath(line["path"]),
      used: numberOf(line["used"]) ?? 0,
      limit: numberOf(line["limit"]) ?? 0,
    },
  }),
  Proposed: simple((line, builder) => ({
    op: builder.operation(line["op"]),
    zxid: zxidText(line["zxid"]),
  })),
  Appended: simple((line) => ({ zxid: zxidText(line["zxid"]) })),
  Synced: simple((line) => ({ last: zxidText(line["last_logged"]) })),
  Acked: (line, builder) => {
    const self = isOwnHost(line, line["by"]) ? "self" : "other";
    return {
      key: `event.Acked.${self}`,
      args: { zxid: zxidText(line["zxid"]), by: builder.host(line["by"]) },
    };
  },
  Committed: simple((line) => ({ zxid: zxidText(line["zxid"]) })),
  Applied: applied,
  SessionAttached: (line, builder) => ({
    key: `event.SessionAttached.${line["renewed"] === true ? "renewed" : "new"}`,
    args: { client: builder.client(line["session"]), timeout: numberOf(line["timeout_ms"]) ?? 0 },
  }),
  ClientRefused: withReason,
  UnexpectedPacket: withReason,
  ReadOnlyBegan: simple(),
  ReadOnlyEnded: simple(),
  LocalSessionBegun: simple((line, builder) => ({ client: builder.client(line["session"]) })),
  LocalSessionUpgraded: simple((line, builder) => ({ client: builder.client(line["session"]) })),
  LocalSessionEnded: (line, builder) => ({
    key: `event.LocalSessionEnded.${line["expired"] === true ? "expired" : "closed"}`,
    args: { client: builder.client(line["session"]) },
  }),
  SessionExpired: simple((line, builder) => ({ client: builder.client(line["session"]) })),
  Requested: (line, builder) => ({
    key: typeof line["path"] === "string" ? "event.Requested.path" : "event.Requested",
    args: {
      op: builder.operation(line["op"]),
      path: shortPath(line["path"]),
      client: builder.client(line["session"]),
    },
  }),
  Replied: replied,
  WatchFired: (line, builder) => ({
    key: watchKey(line, builder),
    args: { path: shortPath(line["path"]), client: builder.client(line["session"]) },
  }),
  Halted: withReason,
};
