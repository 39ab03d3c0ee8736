// Describes the simulator's events: faults, disks, messages and clients (sim/src/simulation/trace.rs).
import type { TraceLine } from "../../core/types";
import {
  faultOf,
  type Fields,
  isFields,
  numberOf,
  shortPath,
  textOf,
  variantOf,
  zxidText,
} from "../fields";
import {
  type EventDescribers,
  type SentenceBuilder,
  simple,
  type Template,
  type TemplateArgs,
  watchKey,
  withReason,
} from "./builder";

function returned(line: TraceLine, builder: SentenceBuilder): Template {
  const outcome = isFields(line["outcome"]) ? line["outcome"] : {};
  const zxid = zxidText(outcome["zxid"]);
  const { name: variant, payload } = variantOf(outcome["result"]);
  const prefix = "event.ClientReturned";
  if (variant === "Ok")
    return zxid === null ? { key: `${prefix}.ok` } : { key: `${prefix}.zxid`, args: { zxid } };
  const why = variantOf(payload);
  const code = isFields(why.payload) ? numberOf(why.payload["code"]) : null;
  return {
    key: `${prefix}.${why.name}`,
    args: { error: code === null ? "" : builder.error(code) },
  };
}

function fault(line: TraceLine, builder: SentenceBuilder): Template {
  const { fault: name, fields } = faultOf(line);
  if (name === "Trouble" && fields["times"] === 0)
    return { key: "event.FaultInjected.Trouble.ends" };
  return { key: `event.FaultInjected.${name}`, args: faultArgs(fields, builder) };
}

function faultArgs(fields: Fields, builder: SentenceBuilder): TemplateArgs {
  const args: { [name: string]: string } = {};
  for (const [name, value] of Object.entries(fields)) {
    if (["server", "says", "a", "b", "from", "to", "host"].includes(name))
      args[name] = builder.host(value);
    else if (name === "client")
      args[name] = builder.host(typeof value === "number" ? `c${value}` : value);
    else if (name.endsWith("_us")) args["ms"] = String((numberOf(value) ?? 0) / 1000);
    else if (name === "by_ms") args["ms"] = textOf(value);
    else if (name === "lane") args["lane"] = textOf(value);
    else if (["left", "percent", "times"].includes(name)) args[name] = textOf(value);
    else if (name === "ppm") args["percent"] = String(100 + (numberOf(value) ?? 0) / 10_000);
    else if (name === "of") args["what"] = storedItem(value, builder);
  }
  if ("lane" in fields && "seq" in fields) args["message"] = messageName(fields, "seq", builder);
  return args;
}

/** Names the stored item that a corrupted byte belongs to. */
function storedItem(value: unknown, builder: SentenceBuilder): string {
  const { name: variant, payload } = variantOf(value);
  return builder.text(`stored.${variant}`, { zxid: zxidText(payload) ?? "" });
}

function messageName(fields: Fields, number: string, builder: SentenceBuilder): string {
  return builder.message(`${textOf(fields["lane"])}.${textOf(fields[number])}`);
}

function clientAction(line: TraceLine, builder: SentenceBuilder): Template {
  const { name: variant, payload } = variantOf(line["op"]);
  const key = `event.ClientActed.${variant}`;
  if (variant === "Cli") return { key, args: { command: textOf(payload) } };
  const servers: unknown = isFields(payload) ? payload["servers"] : null;
  if (!Array.isArray(servers)) return { key };
  if (servers.length > 1) return { key: `${key}.any`, args: { count: servers.length } };
  return { key, args: { servers: builder.hostList(servers) } };
}

const withoutArgs = simple();

export const SIMULATOR_EVENTS: EventDescribers = {
  FaultInjected: fault,
  Started: (line, builder) => {
    const words = builder.reasons(line);
    return words.length === 0
      ? { key: "event.Started" }
      : { key: "event.Started.notes", args: { notes: words.join("; ") } };
  },
  StartRefused: withReason,
  Crashed: simple((line) => ({ count: numberOf(line["lost"]) ?? 0 })),
  Stopped: withReason,
  DiskSynced: withoutArgs,
  DiskFailed: withoutArgs,
  DiskRefused: withReason,
  SnapshotWritten: simple((line) => ({ zxid: zxidText(line["zxid"]) })),
  MessageSent: simple((line, builder) => ({
    to: builder.host(line["to"]),
    message: messageName(line, "number", builder),
  })),
  MessageDelivered: simple((line, builder) => ({
    from: builder.host(line["from"]),
    message: messageName(line, "number", builder),
  })),
  MessageLost: simple((line, builder) => ({ message: messageName(line, "number", builder) })),
  ConnectionOpened: simple((line, builder) => ({ peer: builder.host(line["peer"]) })),
  ConnectionClosed: simple((line, builder) => ({ peer: builder.host(line["peer"]) })),
  ClientActed: clientAction,
  ClientCalled: simple((line, builder) => ({ op: builder.operation(line["op"]) })),
  ClientReturned: returned,
  ClientNotified: (line, builder) => ({
    key: watchKey(line, builder),
    args: { path: shortPath(line["path"]) },
  }),
  RecipeTold: (line) => ({
    key: `event.RecipeTold.${variantOf(line["notice"]).name}`,
    args: { path: shortPath(line["path"]) },
  }),
  ClientConnected: simple((line, builder) => ({
    server: builder.host(line["server"]),
  })),
  ClientDisconnected: withoutArgs,
  ClientExpired: withoutArgs,
  ClientClosed: withoutArgs,
};
