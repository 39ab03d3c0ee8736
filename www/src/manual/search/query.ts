// Parses a search query into terms, each with its synonyms in both languages.
import table from "./synonyms.txt?raw";

export type Term = {
  text: string;
  /** Matches the term as it was typed. */
  typed: RegExp;
  /** Matches the term or one of its synonyms. */
  any: RegExp;
};

export const SYNONYMS: readonly (readonly string[])[] = table
  .split(/\r?\n/)
  .filter((line) => line !== "" && !line.startsWith("#"))
  .map((line) => line.split(", "));

export const HAN = /\p{sc=Han}/u;
const WORD = /\p{sc=Han}+|[^\p{sc=Han}\s]+/gu;
const STOP_WORDS = new RegExp(
  String.raw`(?<!\S)(?:a|an|and|are|do|does|how|in|is|of|or|the|to|vs|what|when|why|with|works?)(?!\S)` +
    "|什么是|是什么|为什么|什么|怎么|怎样|如何|哪些|区别|原理|机制|流程|过程|[的吗呢和与]",
  "g",
);
/** Shorter words must match whole, so that "CAP" does not find "capacity". */
const PREFIX_LENGTH_MIN = 4;

const singular = (word: string): string =>
  word.replace(/(?<=ch|sh|x)es$|(?<=[a-z]{2}[^osu])s$/, "");

/** Returns a pattern that ignores separators and plurals. A prefix also matches longer words. */
function sourceOf(text: string, isPrefix: boolean): string {
  const words =
    singular(text)
      .replace(/(?<=\w)[-_](?=\w)/g, " ")
      .match(WORD) ?? [];
  const body = words
    .map((word) => word.replace(/[$()*+./?[\\\]^{|}]/g, "\\$&"))
    .join(String.raw`[\s,、_-]*`);
  const before = /^[a-z\d]/i.test(text) ? String.raw`(?<![a-z\d])` : "";
  if (/\d$/.test(text)) return String.raw`${before}${body}(?!\d)`;
  if (!/[a-z]$/i.test(text)) return before + body;
  return before + body + (isPrefix ? "[a-z]*" : "(?:e?s)?(?![a-z])");
}

export const patternOf = (text: string): RegExp =>
  new RegExp(sourceOf(text, text.length >= PREFIX_LENGTH_MIN), "giu");

/** Longer phrases come first, so that "leader election" is not split into two terms. */
const PHRASES = [...new Set(SYNONYMS.flat())]
  .sort((a, b) => b.length - a.length)
  .map((text) => ({ text, pattern: new RegExp(sourceOf(text, false), "iu") }));

function termOf(text: string): Term {
  const typed = patternOf(text);
  const synonyms = SYNONYMS.filter((group) => group.includes(text)).flat();
  const sources = synonyms.map((synonym) => sourceOf(synonym, false));
  return { text, typed, any: new RegExp([typed.source, ...sources].join("|"), "giu") };
}

/** Folds case and full-width forms, and drops the punctuation of a question. */
export const normalize = (query: string): string =>
  query
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[?!;"“”‘’`。、]|[,.:](?!\w)|\(\)|(?<=\w)[/+](?=\w)/g, " ")
    .replace(/\s+/g, " ")
    .trim();

/** `occurs` reports whether any document matches. Chinese that matches none is split into words. */
export function parseQuery(query: string, occurs: (pattern: RegExp) => boolean): Term[] {
  let rest = normalize(query);
  const phrases: string[] = [];
  for (const { text, pattern } of PHRASES) {
    if (!pattern.test(rest)) continue;
    phrases.push(text);
    rest = rest.replace(pattern, " ");
  }
  const split = (text: string): string[] =>
    (text.match(WORD) ?? [])
      .filter((word) => /[\p{L}\p{N}]/u.test(word))
      .flatMap((word) =>
        HAN.test(word) && !occurs(patternOf(word)) ? segment(word, occurs) : word,
      );
  const terms = [...phrases, ...split(rest.replace(STOP_WORDS, " "))];
  return [...new Set(terms.length > 0 ? terms : split(rest))].map(termOf);
}

/** Single characters are dropped, because they match almost any text. */
function segment(chinese: string, occurs: (pattern: RegExp) => boolean): string[] {
  const parts = "Segmenter" in Intl ? dictionaryWords(chinese) : occurringPairs(chinese, occurs);
  const words = parts.filter((word) => word.length > 1);
  return words.length > 0 ? words : [chinese];
}

function dictionaryWords(chinese: string): string[] {
  const segments = new Intl.Segmenter("zh", { granularity: "word" }).segment(chinese);
  return Array.from(segments, (part) => part.segment);
}

/** For Firefox before 125, which has no dictionary. Most Chinese words have two characters. */
function occurringPairs(chinese: string, occurs: (pattern: RegExp) => boolean): string[] {
  const characters = [...chinese];
  const pairs: string[] = [];
  let at = 0;
  while (at + 1 < characters.length) {
    const pair = characters.slice(at, at + 2).join("");
    const isWord = occurs(patternOf(pair));
    if (isWord) pairs.push(pair);
    at += isWord ? 2 : 1;
  }
  return pairs;
}
