// Takes the page's wording from `messages/`, so that rewording a message changes no test.
// It fills in the placeholders by itself, because it must not share the page's formatter.
import type { Key } from "../../www/src/i18n/keys";
import type { Language } from "../../www/src/i18n/language";
import { readMessages } from "../../www/tools/messages";

type Args<Value> = Readonly<Record<string, Value>>;
type Text = string | RegExp;

export type Wording = {
  /** Returns a message. Throws if an argument is missing. */
  (key: Key, args?: Args<string | number>): string;
  /**
   * Returns a pattern that finds a message within a text. A placeholder without an argument matches
   * anything, and so does a plural form without a `count`.
   */
  like: (key: Key, args?: Args<Text | number>) => RegExp;
  /** Like `like`, for any of the messages whose key begins with `prefix`. */
  family: (prefix: string, args?: Args<Text | number>) => RegExp;
};

/** With the capture group, `split` returns the names at the odd indexes. */
const PLACEHOLDER = /\{(\w+)\}/;

export const en: Wording = wordingOf("en");
export const zh: Wording = wordingOf("zh-CN");

/** Matches a text that has any of the parts. */
export const anyOf = (...parts: Text[]): RegExp => new RegExp(parts.map(sourceOf).join("|"), "s");

/** Matches a text that has all of the parts, in this order. */
export const inOrder = (...parts: Text[]): RegExp =>
  new RegExp(parts.map(sourceOf).join(".*"), "s");

/** Matches a text that begins with the part. */
export const startingWith = (part: Text): RegExp => new RegExp(`^${sourceOf(part)}`, "s");

/** Matches a message in either language. */
export const inAnyLanguage = (key: Key, args?: Args<Text | number>): RegExp =>
  anyOf(en.like(key, args), zh.like(key, args));

function wordingOf(language: Language): Wording {
  const messages = readMessages(language);

  /** Returns the plural forms that `count` allows, without their Markdown. */
  function formsOf(key: Key, count: unknown): string[] {
    const message = messages[key];
    const plain = (form = ""): string => form.replaceAll(/`|\*\*/g, "");
    if (typeof message === "string") return [plain(message)];
    if (typeof count !== "number") return Object.values(message).map(plain);

    const category = new Intl.PluralRules(language).select(count);
    return [plain(message[`=${count}`] ?? message[category] ?? message["other"])];
  }

  function text(key: Key, args: Args<string | number> = {}): string {
    const [form, ...others] = formsOf(key, args["count"]);
    if (form === undefined || others.length > 0) throw new Error(`${key} needs a count`);
    return form.replaceAll(new RegExp(PLACEHOLDER, "g"), (_, name: string) => {
      if (args[name] === undefined) throw new Error(`${key} needs the argument ${name}`);
      return args[name].toLocaleString(language);
    });
  }

  function like(key: Key, args: Args<Text | number> = {}): RegExp {
    const argumentOf = (name: string): Text | undefined =>
      typeof args[name] === "number" ? args[name].toLocaleString(language) : args[name];
    return anyOf(...formsOf(key, args["count"]).map((form) => patternOf(form, argumentOf)));
  }

  function family(prefix: string, args?: Args<Text | number>): RegExp {
    const keys = (Object.keys(messages) as Key[]).filter((key) => key.startsWith(prefix));
    if (keys.length === 0) throw new Error(`no key begins with ${prefix}`);
    return anyOf(...keys.map((key) => like(key, args)));
  }

  return Object.assign(text, { like, family });
}

/** The page may capitalize a message, drop its period, and say "tap" instead of "click". */
function patternOf(form: string, argumentOf: (name: string) => Text | undefined): RegExp {
  const pieces = form.replace(/[.。]$/, "").split(PLACEHOLDER);
  const source = pieces.map((piece, index) => {
    if (index % 2 === 0) return escaped(piece).replaceAll(/\b[Cc]lick\b/g, "(?:$&|[Tt]ap)");
    const argument = argumentOf(piece);
    if (argument !== undefined) return sourceOf(argument);
    // An open end needs no wildcard, which would only make the search slow.
    const isAtEnd = [pieces.slice(0, index), pieces.slice(index + 1)].some(
      (side) => !side.join(""),
    );
    return isAtEnd ? "" : ".+?";
  });
  const eitherCase = (initial: string): string => `[${initial}${initial.toUpperCase()}]`;
  return new RegExp(source.join("").replace(/^[a-z]/, eitherCase), "s");
}

function sourceOf(text: Text): string {
  return `(?:${typeof text === "string" ? escaped(text) : text.source})`;
}

/** A space also matches a line break and a no-break space. */
function escaped(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|]/g, "\\$&").replaceAll(/\s+/g, "\\s+");
}
