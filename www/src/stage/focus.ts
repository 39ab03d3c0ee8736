// What the author of a lesson or a story emphasizes with `@focus`. Without that directive, a
// picture beside a text dims and frames nothing.
import type { Host } from "../engine/types";

/** The parts of the Servers view that a focus can name. */
const FOCUS_PARTS = ["epochs", "rounds", "votes", "logs", "tally", "timer", "calls"] as const;
export type FocusPart = (typeof FOCUS_PARTS)[number];

export type Focus = {
  hosts: readonly Host[];
  links: readonly (readonly [from: Host, to: Host])[];
  /** Log entries, in the form of `formatZxid`. */
  zxids: readonly string[];
  paths: readonly string[];
  parts: readonly FocusPart[];
};

const HOST = /^[A-Z]\w*$/;
const LINK = /^([A-Z]\w*)->([A-Z]\w*)$/;
const ZXID = /^\d+:\d+$/;
const PATH = /^\//;

const isPart = (word: string): word is FocusPart => FOCUS_PARTS.some((part) => part === word);

/** Returns the arguments of `@focus`. Throws if one of them is invalid. */
export function parseFocus(words: readonly string[]): string[] {
  const isValid = (word: string): boolean =>
    isPart(word) || [HOST, LINK, ZXID, PATH].some((form) => form.test(word));
  if (words.length === 0 || !words.every(isValid)) {
    throw new Error(`expected hosts, links, zxids, paths or any of ${FOCUS_PARTS.join(", ")}`);
  }
  return [...words];
}

/** The names of the hosts among the arguments of `@focus`, including the ends of links. */
export const hostNamesIn = (words: readonly string[]): string[] =>
  words.flatMap((word) => word.split("->")).filter((word) => HOST.test(word));

/** Looks up the hosts among the arguments of `@focus`, and leaves out those that the run lacks. */
export function resolveFocus(
  words: readonly string[],
  hostNamed: (name: string) => Host | undefined,
): Focus {
  const links = words.flatMap((word) => {
    const [from, to] = LINK.exec(word)?.slice(1).map(hostNamed) ?? [];
    return from && to ? [[from, to] as const] : [];
  });
  return {
    hosts: words.filter((word) => HOST.test(word)).flatMap((name) => hostNamed(name) ?? []),
    links,
    zxids: words.filter((word) => ZXID.test(word)),
    paths: words.filter((word) => PATH.test(word)),
    parts: words.filter(isPart),
  };
}
