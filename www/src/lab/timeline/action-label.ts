// Turns actions and scheduler steps into short labels, such as "pause C1".
import type {
  ActionDetails,
  ActionTarget,
  Host,
  MessageFrame,
  NamedHosts,
} from "../../engine/types";
import { shortPath } from "../../i18n/format-fields";
import { formatZxid } from "../../i18n/format";
import { joinParts, type Name, type Part, textOf, trimParts } from "../../i18n/parts";
import { isKey, t, tParts } from "../../i18n/t.svelte";
import { hostName, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";

type Names = Pick<Picture, "servers"> & Partial<Pick<Picture, "clients">>;
type TargetOf<Kind> = Extract<ActionTarget, { is: Kind }>;

/** The epoch in packets that do not refer to a transaction. */
const NO_EPOCH = 0xffff_ffff;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns a label that starts in lower case. `message` is the message that a step refers to. */
export const actionLabel = (
  details: ActionDetails,
  message: MessageFrame | null,
  names: Names,
): string => textOf(actionParts(details, message, names));

/** Like `actionLabel`, but the hosts and zxids stay typed. */
export function actionParts(
  details: ActionDetails,
  message: MessageFrame | null,
  names: Names,
): Part[] {
  const action = labelWithoutDuration(details, message, names) ?? [details.keyword];
  if (details.duration_us === undefined) return action;
  return tParts("timeline.temporary", { action, duration: [`${details.duration_us / 1e6} s`] });
}

function labelWithoutDuration(
  { keyword, target }: ActionDetails,
  message: MessageFrame | null,
  names: Names,
): Part[] | null {
  switch (target.is) {
    case "run":
      return labelFor(`${keyword}.all`, []) ?? labelFor(keyword, []);
    case "hosts":
      return labelFor(keyword, hostList(target.hosts, names));
    case "port":
      return labelFor(`${keyword}.${target.port}`, hostList(target.hosts, names));
    case "direction":
      return linkLabel(keyword, [target.hosts, target.others], "→", names);
    case "sides":
      return sidesLabel(keyword, target, names);
    case "caller":
      return callLabel(keyword, target, names);
    case "message":
      return labelFor(keyword, message ? messageParts(message, names) : [t("word.someMessage")]);
    case "lane":
      // The held messages may have been dropped since.
      if (!message) return keyword === "release" ? [t("timeline.action.endHold")] : null;
      return labelFor(keyword, linkOf(message, names));
    case "connection":
      return labelFor(keyword, []);
  }
}

function sidesLabel(
  keyword: string,
  { hosts, others }: TargetOf<"sides">,
  names: Names,
): Part[] | null {
  // The sides of a healed partition list only servers, so an isolated client's side is empty.
  if (hosts.length === 0) return labelFor(keyword, []);

  const both = [...hosts, ...others];
  const isLink = both.length === 2 && both.every(({ is }) => is !== "range");
  if (isLink) return linkLabel(keyword, [hosts, others], "–", names);

  // If the sides include every server, the smaller one identifies the partition.
  if (both.length === names.servers.length)
    return labelFor(keyword, hostList(hosts.length <= others.length ? hosts : others, names));
  return labelFor(keyword, [...hostList(hosts, names), " | ", ...hostList(others, names)]);
}

function linkLabel(
  keyword: string,
  ends: readonly NamedHosts[][],
  separator: string,
  names: Names,
): Part[] | null {
  const lists = ends.map((end) => hostList(end, names));
  return labelFor(keyword === "partition" ? "block" : keyword, joinParts(lists, separator));
}

function callLabel(
  keyword: string,
  { host, command, operand }: TargetOf<"caller">,
  names: Names,
): Part[] {
  const target = hostList([host], names);
  const request = (...words: string[]): Part[] =>
    tParts("timeline.request", { target, request: [words.join(" ").trim()] });
  if (command !== null) return request(command, operand ?? "");

  const path = shortPath(operand ?? "");
  const named = `timeline.call.${keyword}` as const;
  if (isKey(named)) return trimParts(tParts(named, { target, path: [path] }));
  // A recipe's `release /path` is not the action of that name.
  return (operand === null ? labelFor(keyword, target) : null) ?? request(keyword, path);
}

function labelFor(keyword: string, target: readonly Part[]): Part[] | null {
  const key = `timeline.action.${keyword}` as const;
  return isKey(key) ? trimParts(tParts(key, { target })) : null;
}

function hostList(list: readonly NamedHosts[], names: Names): Part[] {
  const server = (sid: number): Name => nameOf(serverHost(sid), names);
  const partsOf = (hosts: NamedHosts): Part[] => {
    switch (hosts.is) {
      case "server":
        return [server(hosts.sid)];
      case "range":
        return [server(hosts.first), "–", server(hosts.last)];
      case "client":
        return [clientName(hosts.name, names)];
      case "site":
        return [hosts.name];
      case "group":
        return [hosts.name === "all" ? t("timeline.allServers") : hosts.name.toUpperCase()];
    }
  };
  return joinParts(list.map(partsOf), ", ");
}

/** The steps of a recording refer to a client by its host id, and not by its session's name. */
function nameOf(host: Host, { servers, clients = [] }: Names): Name {
  const text = hostName(host, { servers, clients: clients.filter(({ real }) => real) });
  return { is: "host", host, text };
}

/** A client that has not acted yet has no host. */
function clientName(name: string, names: Names): Part {
  const { text } = nameOf(name, names);
  const client = names.clients?.find((it) => (it.real ? it.host : it.name) === name);
  return client ? { is: "host", host: client.host, text } : text;
}

function linkOf({ from, to }: MessageFrame, names: Names): Part[] {
  return [nameOf(from, names), "→", nameOf(to, names)];
}

function messageParts(message: MessageFrame, names: Names): Part[] {
  const { kind, zxid } = message;
  const link = linkOf(message, names);
  if (!zxid || zxid.epoch === NO_EPOCH) return [`${kind} `, ...link];
  return [`${kind} `, { is: "zxid", zxid, text: formatZxid(zxid) }, " ", ...link];
}
