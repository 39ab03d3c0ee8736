/// <reference lib="es2025.regexp" />
// Patterns that are made from the messages, so that rewording a message needs no edit of a test.
// Use `t` where a test knows a whole text.
import { expect } from "vitest";

import { placeholders, type Message } from "../../src/i18n/format";
import { LANGUAGES } from "../../src/i18n/language";
import { currentLanguage, type Key } from "../../src/i18n/t.svelte";
import { readMessages } from "../../tools/messages";

/** One key, or a pattern of keys. */
type Keys = Key | RegExp;
/** The arguments that matter to a test. The others can be any text. */
type Known = Readonly<Record<string, string | number | RegExp>>;

const MESSAGES = new Map(LANGUAGES.map((language) => [language, readMessages(language)]));
/** Any text within one sentence. */
const ANY = String.raw`(?:(?!\. )[^。\n])+?`;

/** The plural forms of a message, each as its fixed fragments alternating with its placeholders. */
export function formsOf(message: Message): string[][] {
  const texts = typeof message === "string" ? [message] : Object.values(message);
  return texts.map((text) => text.split(/\{(\w+)\}/));
}

/** Returns the messages of the current language that have these keys. */
export function messagesOf(keys: Keys): Message[] {
  const found = Object.entries(MESSAGES.get(currentLanguage()) ?? {})
    .filter(([key]) => (typeof keys === "string" ? key === keys : keys.test(key)))
    .map(([, message]) => message);
  if (found.length === 0) throw new Error(`no message has the key ${keys}`);
  return found;
}

/** Matches a text that contains one of these messages, in any of its plural forms. */
export function saying(keys: Keys, known: Known = {}): RegExp {
  const forms = formsWith(keys, known);
  return new RegExp(forms.map((form) => patternOf(form, known).source).join("|"));
}

/** Like `saying`, for the expected value of a comparison. */
export const said = (keys: Keys, known: Known = {}): string =>
  expect.stringMatching(saying(keys, known)) as string;

/** Returns a function that finds these messages in a text, and returns the arguments of each. */
export function argumentReader(keys: Keys, known: Known = {}) {
  const readers = formsWith(keys, known).map((form) => ({
    names: form.filter((_, index) => index % 2 === 1),
    pattern: patternOf(form, known),
  }));
  return (text: string): Partial<Record<string, string>>[] =>
    readers.flatMap(({ names, pattern }) =>
      [...text.matchAll(pattern)].map((match) =>
        Object.fromEntries(names.map((name, index) => [name, match[index + 1]?.trim()])),
      ),
    );
}

/** Matches a text that contains all of these parts, in this order. */
export function inOrder(...parts: (string | RegExp)[]): RegExp {
  return new RegExp(parts.map(sourceOf).join("[^]*"));
}

function formsWith(keys: Keys, known: Known): string[][] {
  const messages = messagesOf(keys);
  for (const name of Object.keys(known)) {
    if (!messages.some((message) => placeholders(message).has(name)))
      throw new Error(`${keys} has no placeholder {${name}}`);
  }
  return messages.flatMap(formsOf);
}

/** Each placeholder is a group. */
function patternOf(form: readonly string[], known: Known): RegExp {
  const sources = form.map((piece, index) => {
    if (index % 2 === 0) return RegExp.escape(piece);
    const value = known[piece];
    return `(${value === undefined ? ANY : sourceOf(value)})`;
  });
  return new RegExp(sources.join(""), "g");
}

function sourceOf(part: string | number | RegExp): string {
  return part instanceof RegExp ? `(?:${part.source})` : RegExp.escape(String(part));
}
