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
import { isKey, t } from "../../i18n/t.svelte";
import { hostName, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";

type Names = Pick<Picture, "servers"> & Partial<Pick<Picture, "clients">>;
type TargetOf<Kind> = Extract<ActionTarget, { is: Kind }>;

/** The epoch in packets that do not refer to a transaction. */
const NO_EPOCH = 0xffff_ffff;

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** Returns a label that starts in lower case. `message` is the message that a step refers to. */
export function actionLabel(
  details: ActionDetails,
  message: MessageFrame | null,
  names: Names,
): string {
  const action = labelWithoutDuration(details, message, names) ?? details.keyword;
  if (details.duration_us === undefined) return action;
  return t("timeline.action.for", { action, duration: `${details.duration_us / 1e6} s` });
}

function labelWithoutDuration(
  { keyword, target }: ActionDetails,
  message: MessageFrame | null,
  names: Names,
): string | null {
  switch (target.is) {
    case "run":
      return labelFor(`${keyword}.all`, "") ?? labelFor(keyword, "");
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
      return labelFor(keyword, message ? messageText(message, names) : t("word.someMessage"));
    case "lane":
      // The held messages may have been dropped since.
      if (!message) return keyword === "release" ? t("timeline.action.endHold") : null;
      return labelFor(keyword, linkOf(message, names));
    case "connection":
      return labelFor(keyword, "");
  }
}

function sidesLabel(
  keyword: string,
  { hosts, others }: TargetOf<"sides">,
  names: Names,
): string | null {
  // The sides of a healed partition list only servers, so an isolated client's side is empty.
  if (hosts.length === 0) return labelFor(keyword, "");

  const both = [...hosts, ...others];
  const isLink = both.length === 2 && both.every(({ is }) => is !== "range");
  if (isLink) return linkLabel(keyword, [hosts, others], "–", names);

  // If the sides include every server, the smaller one identifies the partition.
  if (both.length === names.servers.length)
    return labelFor(keyword, hostList(hosts.length <= others.length ? hosts : others, names));
  return labelFor(keyword, `${hostList(hosts, names)} | ${hostList(others, names)}`);
}

function linkLabel(
  keyword: string,
  ends: readonly NamedHosts[][],
  separator: string,
  names: Names,
): string | null {
  const link = ends.map((end) => hostList(end, names)).join(separator);
  return labelFor(keyword === "partition" ? "block" : keyword, link);
}

function callLabel(
  keyword: string,
  { host, command, operand }: TargetOf<"caller">,
  names: Names,
): string {
  const target = hostList([host], names);
  const request = (...words: string[]): string =>
    t("timeline.action.request", { target, request: words.join(" ").trim() });
  if (command !== null) return request(command, operand ?? "");

  const path = shortPath(operand ?? "");
  const named = `timeline.call.${keyword}`;
  if (isKey(named)) return t(named, { target, path }).trim();
  // A recipe's `release /path` is not the action of that name.
  return (operand === null ? labelFor(keyword, target) : null) ?? request(keyword, path);
}

function labelFor(keyword: string, target: string): string | null {
  const key = `timeline.action.${keyword}`;
  return isKey(key) ? t(key, { target }).trim() : null;
}

function hostList(list: readonly NamedHosts[], names: Names): string {
  const serverName = (sid: number): string => nameOf(serverHost(sid), names);
  const text = (hosts: NamedHosts): string => {
    switch (hosts.is) {
      case "server":
        return serverName(hosts.sid);
      case "range":
        return `${serverName(hosts.first)}–${serverName(hosts.last)}`;
      case "client":
        return nameOf(hosts.name, names);
      case "site":
        return hosts.name;
      case "group":
        return hosts.name === "all" ? t("timeline.allServers") : hosts.name.toUpperCase();
    }
  };
  return list.map(text).join(", ");
}

/** The steps of a recording refer to a client by its host id, and not by its session's name. */
const nameOf = (host: Host, { servers, clients = [] }: Names): string =>
  hostName(host, { servers, clients: clients.filter(({ real }) => real) });

const linkOf = ({ from, to }: MessageFrame, names: Names): string =>
  `${nameOf(from, names)}→${nameOf(to, names)}`;

function messageText(message: MessageFrame, names: Names): string {
  const { kind, zxid } = message;
  const link = linkOf(message, names);
  return zxid && zxid.epoch !== NO_EPOCH
    ? `${kind} ${formatZxid(zxid)} ${link}`
    : `${kind} ${link}`;
}
