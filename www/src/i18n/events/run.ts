// The sentences of what the simulator tells: faults, disks, messages, clients (sim/src/trace.rs).
import type { TraceLine } from "../../core/types";
import { faultOf, type Fields, isFields, numberOf, textOf, wordOf, zxidText } from "../fields";
import { ofKind, plain, type Sentence, type Tale, type Teller, type ToldArgs, why } from "./tale";

function returned(line: TraceLine, tale: Tale): Sentence {
  const outcome = isFields(line["outcome"]) ? line["outcome"] : {};
  const zxid = zxidText(outcome["zxid"]);
  const { word, inside } = wordOf(outcome["result"]);
  const begin = "event.ClientReturned";
  if (word === "Ok") return zxid === null ? { key: `${begin}.ok` } : { key: `${begin}.zxid`, args: { zxid } };
  const why = wordOf(inside);
  const code = isFields(why.inside) ? numberOf(why.inside["code"]) : null;
  return { key: `${begin}.${why.word}`, args: { error: code === null ? "" : tale.error(code) } };
}

function fault(line: TraceLine, tale: Tale): Sentence {
  const { fault: name, fields } = faultOf(line);
  if (name === "Trouble" && fields["times"] === 0) return { key: "event.FaultInjected.Trouble.ends" };
  return { key: `event.FaultInjected.${name}`, args: faultArgs(fields, tale) };
}

function faultArgs(fields: Fields, tale: Tale): ToldArgs {
  const args: { [name: string]: string } = {};
  for (const [name, value] of Object.entries(fields)) {
    if (["server", "says", "a", "b", "from", "to", "host"].includes(name)) args[name] = tale.host(value);
    else if (name === "client") args[name] = tale.host(typeof value === "number" ? `c${value}` : value);
    else if (name.endsWith("_us")) args["ms"] = String((numberOf(value) ?? 0) / 1000);
    else if (name === "by_ms") args["ms"] = textOf(value);
    else if (name === "lane") args["lane"] = textOf(value);
    else if (["left", "percent", "times"].includes(name)) args[name] = textOf(value);
    else if (name === "ppm") args["percent"] = String(100 + (numberOf(value) ?? 0) / 10_000);
    else if (name === "of") args["what"] = storedWords(value, tale);
  }
  if ("lane" in fields && "seq" in fields) args["message"] = messageName(fields, "seq", tale);
  return args;
}

/** What on a disk a byte belongs to. */
function storedWords(value: unknown, tale: Tale): string {
  const { word, inside } = wordOf(value);
  return tale.word(`stored.${word}`, { zxid: zxidText(inside) ?? "" });
}

function messageName(fields: Fields, number: string, tale: Tale): string {
  return tale.messageWords(`${textOf(fields["lane"])}.${textOf(fields[number])}`);
}

function acted(line: TraceLine, tale: Tale): Sentence {
  const { word, inside } = wordOf(line["op"]);
  const servers = isFields(inside) ? tale.hostList(inside["servers"]) : [];
  return { key: `event.ClientActed.${word}`, args: { servers } };
}

const nothing = plain();

export const RUN: { readonly [event: string]: Teller } = {
  FaultInjected: fault,
  Started: (line, tale) => {
    const notes = Array.isArray(line["notes"]) ? line["notes"] : [];
    const words = notes.map((note: unknown) => tale.why(note));
    return words.length === 0 ? { key: "event.Started" }
      : { key: "event.Started.notes", args: { notes: words.join("; ") } };
  },
  StartRefused: why,
  Crashed: plain((line) => ({ count: numberOf(line["lost"]) ?? 0 })),
  Stopped: why,
  DiskSynced: nothing,
  DiskFailed: nothing,
  DiskRefused: why,
  SnapshotWritten: plain((line) => ({ zxid: zxidText(line["zxid"]) })),
  MessageSent: plain((line, tale) => ({
    to: tale.host(line["to"]), message: messageName(line, "number", tale),
  })),
  MessageDelivered: plain((line, tale) => ({
    from: tale.host(line["from"]), message: messageName(line, "number", tale),
  })),
  MessageLost: plain((line, tale) => ({ message: messageName(line, "number", tale) })),
  ConnectionOpened: plain((line, tale) => ({ peer: tale.host(line["peer"]) })),
  ConnectionClosed: plain((line, tale) => ({ peer: tale.host(line["peer"]) })),
  ClientActed: acted,
  ClientCalled: plain((line, tale) => ({ op: tale.op(line["op"]) })),
  ClientReturned: returned,
  ClientNotified: ofKind,
  RecipeTold: (line) => ({
    key: `event.RecipeTold.${wordOf(line["notice"]).word}`, args: { path: textOf(line["path"]) },
  }),
  ClientConnected: plain((line, tale) => ({
    server: tale.host(line["server"]), session: textOf(line["session"]),
  })),
  ClientDisconnected: nothing,
  ClientExpired: nothing,
  ClientClosed: nothing,
};
