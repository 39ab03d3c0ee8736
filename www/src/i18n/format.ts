// Formats messages, zxids and times. Pure functions: the caller supplies the language.
import type { Zxid } from "../engine/types";
import type { Part } from "./parts";

/** A text with `{placeholders}`, or one such text per plural form of `count`. */
export type Message = string | { readonly [form: string]: string };
export type Args = { readonly [name: string]: string | number | readonly string[] };
export type PartArgs = { readonly [name: string]: number | readonly Part[] };

const PLACEHOLDER = /\{([a-z][A-Za-z0-9]*)\}/g;
/** These look the same in all supported languages, so they skip `Intl`, which is slow. */
const SMALL_INTEGER = /^\d{1,3}$/;

/** Formats a zxid as `epoch:counter` in decimal, such as `2:26`. */
export function formatZxid({ epoch, counter }: Zxid): string {
  return `${epoch}:${String(counter)}`;
}

/** Formats a zxid as scripts write it, such as `(2,26)`. */
export const formatZxidPair = (zxid: Zxid): string => `(${formatZxid(zxid).replace(":", ",")})`;

/** Formats a zxid as ZooKeeper prints it, such as `0x20000001a`. */
export function formatZxidHex({ epoch, counter }: Zxid): string {
  const digits = [epoch, counter]
    .map((half) => Number(half).toString(16).padStart(8, "0"))
    .join("");
  return `0x${digits.replace(/^0+(?=.)/, "")}`;
}

/** Formats microseconds as seconds, such as `91.01 s`. Minutes would look like a zxid. */
export function formatSeconds(micros: number, decimals = 2): string {
  return `${(micros / 1_000_000).toFixed(decimals)} s`;
}

/** Right-to-left scripts and bidirectional control characters. */
const BIDI =
  /[\u0590-\u08ff\u200e\u200f\u202a-\u202e\u2066-\u2069\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;
/** Characters that end a bidi paragraph, and with it every open isolate. */
const PARAGRAPH_END = new Set(["\n", "\r", "\x1c", "\x1d", "\x1e", "\x85", "\u2029"]);
const ISOLATE_START = new Set(["\u2066", "\u2067", "\u2068"]);
const LEFT_TO_RIGHT_ISOLATE = "\u2066";
const ISOLATE_END = "\u2069";

/** Keeps user text from reordering the text around it. Plain left-to-right text is unchanged. */
export function isolate(text: string): string {
  if (!BIDI.test(text)) return text;
  let depth = 0;
  let balanced = "";
  for (const char of text) {
    if (char === ISOLATE_END && depth === 0) continue;
    if (char === ISOLATE_END) depth -= 1;
    if (ISOLATE_START.has(char)) depth += 1;
    balanced += PARAGRAPH_END.has(char) ? " " : char;
  }
  return LEFT_TO_RIGHT_ISOLATE + balanced + ISOLATE_END.repeat(depth + 1);
}

/** Fills in a message. Numbers and lists follow the language, and strings are isolated. */
export function format(message: Message, args: Args, language: string): string {
  return piecesOf(formOf(message, args["count"], language)).reduce(
    (done, part, at) =>
      done + (at % 2 === 0 ? part : formatArg(args[part] ?? missing(part, message), language)),
  );
}

/** Like `format`, but the names in the arguments stay typed. */
export function formatParts(message: Message, args: PartArgs, language: string): Part[] {
  const parts: Part[] = [];
  for (const [at, piece] of piecesOf(formOf(message, args["count"], language)).entries()) {
    const value = at % 2 === 0 ? piece : (args[piece] ?? missing(piece, message));
    if (typeof value === "number") parts.push(formatNumber(value, language));
    else if (typeof value !== "string") parts.push(...value.map(isolatePart));
    else if (value !== "") parts.push(value);
  }
  return parts;
}

/** Fails a test in Node by throwing, and one in a browser by its console error. */
function missing(name: string, message: Message): string {
  const error = new Error(`no argument "${name}" for the message ${JSON.stringify(message)}`);
  if (import.meta.env.DEV) throw error;
  console.error(error);
  return "…";
}

const isolatePart = (part: Part): Part =>
  typeof part === "string" ? isolate(part) : { ...part, text: isolate(part.text) };

/** Puts the commas and the conjunction of a list between its items. */
export function formatList(items: readonly Part[], language: string): Part[] {
  if (items.length < 2) return [...items];
  const indexes = items.map((_, index) => String(index));
  return listFormat(language)
    .formatToParts(indexes)
    .map(({ type, value }) => (type === "element" ? (items[Number(value)] ?? "") : value));
}

export function formatNumber(value: number, language: string): string {
  return SMALL_INTEGER.test(String(value)) ? String(value) : numberFormat(language).format(value);
}

function formatArg(value: Args[string], language: string): string {
  if (typeof value === "string") return isolate(value);
  if (typeof value !== "number") return listFormat(language).format(value.map(isolate));
  return formatNumber(value, language);
}

/** Returns the names of a message's placeholders. */
export function placeholders(message: Message): Set<string> {
  const texts = typeof message === "string" ? [message] : Object.values(message);
  const matches = texts.flatMap((text) => [...text.matchAll(PLACEHOLDER)]);
  const names = matches.map((match) => match[1] ?? "");
  if (typeof message !== "string") names.push("count");
  return new Set(names);
}

/** Returns a message's text, or its plural form for `count`. */
function formOf(forms: Message, count: unknown, language: string): string {
  if (typeof forms === "string") return forms;
  const exact = typeof count === "number" ? forms[`=${count}`] : undefined;
  const category = typeof count === "number" ? pluralRules(language).select(count) : "other";
  return exact ?? forms[category] ?? forms["other"] ?? "";
}

function memoize<T>(create: (key: string) => T): (key: string) => T {
  const cache = new Map<string, T>();
  return (key) => {
    let value = cache.get(key);
    if (value === undefined) cache.set(key, (value = create(key)));
    return value;
  };
}

/** The text between the placeholders, alternating with their names. */
const piecesOf = memoize((text) => text.split(PLACEHOLDER));
const pluralRules = memoize((language) => new Intl.PluralRules(language));
const numberFormat = memoize((language) => new Intl.NumberFormat(language));
const listFormat = memoize((language) => new Intl.ListFormat(language));
