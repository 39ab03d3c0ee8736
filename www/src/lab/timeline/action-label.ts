// Turns script lines and scheduler steps into short labels, such as "pause C1".
import type { Host, MessageFrame } from "../../engine/types";
import { shortPath } from "../../i18n/format-fields";
import { formatZxid } from "../../i18n/format";
import { isKey, t } from "../../i18n/t.svelte";
import { hostName } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";

type Names = Pick<Picture, "servers"> & Partial<Pick<Picture, "clients">>;

/** The steps that the scheduler takes on its own. */
const AUTOMATIC = /^$|^(deliver|tcp-timeout|tick|complete-io|complete-snapshot|planned|wait) /;

/** The actions that end a fault, or do no harm. */
const REPAIR =
  /^(\S+: )?(start|resume|heal|release|unblock|backup|free-disk|stop-chaos|end|close)\b/;

/** A fault with a duration. A recipe such as `lock` can also end in `for`. */
const TEMPORARY = /^([\w-]+ .*|\S+: pause) for (\d+)(us|ms|s)$/;
const ON_SITE = /^([\w-]+) site (?:([\w-]+)|"(.*)")$/;

/** The epoch in packets that do not refer to a transaction. */
const NO_EPOCH = 0xffff_ffff;

export const isAutomatic = (step: string): boolean => AUTOMATIC.test(step);

/** True for a call by a client or a proposer. All other actions count as faults. */
export const isRequest = (line: string): boolean =>
  /^\S+: (?!pause|resume|crash|close|disconnect)/.test(line);

/** True for an action that "Try every moment" can move. */
export const isMovable = (line: string): boolean =>
  !isRequest(line) && !isAutomatic(line) && !REPAIR.test(line);

export const capitalize = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** The steps of a recording refer to a client by its host id, and not by its session's name. */
const nameOf = (host: Host, { servers, clients = [] }: Names): string =>
  hostName(host, { servers, clients: clients.filter(({ real }) => real) });

/** Formats a script's list of hosts, such as `1,2`, `1..3`, `c1` or `A1`. */
function hostList(list: string, names: Names): string {
  if (list === "all") return t("timeline.allServers");
  return list
    .replace(/[^,.]+/g, (name) => nameOf(/^\d+$/.test(name) ? `s${name}` : name, names))
    .replaceAll(",", ", ")
    .replaceAll("..", "–");
}

function messageText(
  { kind, zxid, from, to }: MessageFrame,
  linkOnly: boolean,
  names: Names,
): string {
  const link = `${nameOf(from, names)}→${nameOf(to, names)}`;
  if (linkOnly) return link;
  return zxid && zxid.epoch !== NO_EPOCH
    ? `${kind} ${formatZxid(zxid)} ${link}`
    : `${kind} ${link}`;
}

function labelFor(keyword: string, target: string): string | null {
  const key = `timeline.action.${keyword}`;
  return isKey(key) ? t(key, { target }).trim() : null;
}

/** Returns a label that starts in lower case. `message` is the message that a step refers to. */
export function actionLabel(line: string, message: MessageFrame | null, names: Names): string {
  const [, fault, count, unit] = TEMPORARY.exec(line) ?? [];
  if (fault) {
    const duration = `${unit === "s" ? count : Number(count) / (unit === "ms" ? 1e3 : 1e6)} s`;
    return t("timeline.action.for", { action: actionLabel(fault, message, names), duration });
  }
  const [, verb, word, quoted] = ON_SITE.exec(line) ?? [];
  if (verb) return labelFor(verb, word ?? quoted?.replace(/\\(.)/g, "$1") ?? "") ?? line;

  const [keyword = "", ...args] = line
    .replace(/^step (?=\D)/, "")
    .trim()
    .split(/\s+/);
  if (keyword.endsWith(":")) {
    const client = nameOf(keyword.slice(0, -1), names);
    const [operation = "", operand = ""] = args;
    if (operation === "cli") {
      // The command's name and path, without the quotes of the script's string.
      const [name = "", ...words] = args.slice(1).join(" ").slice(1, -1).split(" ");
      const request = `${name} ${words.find((word) => word.startsWith("/")) ?? ""}`.trim();
      return t("timeline.action.request", { target: client, request });
    }
    const own = args.length === 1 || operation === "connect" ? labelFor(operation, client) : null;
    const shown = /^["/]/.test(operand) ? shortPath(operand.replaceAll('"', "")) : "";
    const named = `timeline.call.${operation}`;
    if (isKey(named)) return t(named, { target: client, path: shown }).trim();
    return (
      own ??
      t("timeline.action.request", { target: client, request: `${operation} ${shown}`.trim() })
    );
  }

  const [subject = "", preposition, object = ""] = args;
  if (/^\d+[ao]\b/.test(subject)) {
    // The held messages may have been dropped since.
    if (keyword === "release" && !message) return t("timeline.action.endHold");
    const target = message
      ? messageText(message, keyword === "release", names)
      : t("word.someMessage");
    return labelFor(keyword, target) ?? keyword;
  }
  // The step `reset 7` names a connection, not a server.
  if (keyword === "reset" || keyword === "chaos") return labelFor(keyword, "") ?? keyword;
  // The sides of a healed partition list only servers, so an isolated client's side is empty.
  if (subject === "from") return labelFor(keyword, "") ?? keyword;
  if (args.length === 0) return labelFor(`${keyword}.all`, "") ?? labelFor(keyword, "") ?? keyword;
  if (subject.includes("->")) {
    const link = subject
      .split("->")
      .map((end) => hostList(end, names))
      .join("→");
    return labelFor(keyword === "partition" ? "block" : keyword, link) ?? line;
  }
  const hosts = hostList(subject, names);
  if (keyword.endsWith("-port")) return labelFor(`${keyword}.${preposition}`, hosts) ?? line;
  if (preposition !== "from") return labelFor(keyword, hosts) ?? line;
  const others = hostList(object, names);
  const isLink = !/[,.]/.test(subject + object);
  if (isLink)
    return labelFor(keyword === "partition" ? "block" : keyword, `${hosts}–${others}`) ?? line;
  // If the sides include every server, the smaller one identifies the partition.
  const [left, right] = [subject.split(",").length, object.split(",").length];
  if (left + right === names.servers.length)
    return labelFor(keyword, left <= right ? hosts : others) ?? line;
  return labelFor(keyword, `${hosts} | ${others}`) ?? line;
}
