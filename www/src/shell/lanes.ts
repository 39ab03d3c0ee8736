// What a branch is called: the act that began it, as the page's buttons say it, and what it was done
// to. Pure; the words are the caller's. Grammar of a step: docs/develop/formats.md, sections 1.3 and 2.
import type { MessageFrame } from "../core/types";
import { hostName, zxidText } from "../panes/words";
import type { ActId } from "./acts";

/** An act by its name and its object; a step that no button does stays as the core writes it, without its inner names. */
export type Began = { act: ActId | "healAll" | null; what: string };

/** What happens without anybody's act: the run only goes on otherwise than before. */
const BY_ITSELF = /^$|^(give-up|tick|complete-io|complete-snapshot|planned) /;
/** A step that names a connection, one of its ways, or a message there. */
const INNER = /^reset \d+$|^\S+ \d+[ao]\b/;

export const isByItself = (step: string): boolean => BY_ITSELF.test(step);

const MESSAGE: { readonly [verb: string]: ActId } = {
  hold: "hold", lose: "drop", deliver: "deliver", release: "release", duplicate: "duplicate",
};

/** What a client does without naming anything else. */
const CLIENT: { readonly [verb: string]: ActId } = {
  disconnect: "disconnect", close: "close", crash: "crash", pause: "pause", resume: "resume",
};

/** What began a branch. */
export const began = (step: string, message: MessageFrame | null, name: (host: string) => string = hostName): Began => {
  const [verb = "", ...rest] = step.split(" ");
  const act = MESSAGE[verb];
  if (act) return { act, what: message ? messageWords(message, act, name) : "" };
  if (verb === "heal" && rest.length === 0) return { act: "healAll", what: "" };
  if (verb === "cut" || verb === "heal" || verb === "double") return { act: verb, what: ends(rest.join(" "), name) };
  if (verb === "crash" && rest.slice(1).join(" ") === "keep all") return { act: "keep", what: hosts(rest[0], name) };
  if (verb === "crash" || verb === "start" || verb === "wipe" || verb === "pause" || verb === "resume") {
    return { act: verb, what: hosts(rest[0], name) };
  }
  const own = verb.endsWith(":") && rest.length === 1 ? CLIENT[rest[0] ?? ""] : undefined;
  if (own) return { act: own, what: hostName(verb.slice(0, -1)) };
  if (verb.endsWith(":")) return { act: null, what: [hostName(verb.slice(0, -1)), ...rest.slice(0, 2)].join(" ") };
  return { act: null, what: INNER.test(step) ? verb : step };
};

const messageWords = ({ letters, zxid, from, to }: MessageFrame, act: ActId, name: (host: string) => string): string => {
  const way = `${name(from)}→${name(to)}`;
  // What is released is a whole direction.
  return act === "release" ? way : [letters, zxidText(zxid), way].filter(Boolean).join(" ");
};

/** `1` is a server, `c1` a client; `1,2` and `1..3` are several. */
const hosts = (text = "", name: (host: string) => string): string =>
  text.split(",").map((one) => (/^\d/.test(one) ? name(`s${one}`) : hostName(one))).join(" ");

const ends = (text: string, name: (host: string) => string): string => {
  const [from = "", to = ""] = text.split(/->| from /);
  return `${hosts(from, name)}${text.includes("->") ? "→" : "–"}${hosts(to, name)}`;
};
