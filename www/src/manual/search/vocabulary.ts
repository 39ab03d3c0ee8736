// The phrases of synonyms.txt and stop-words.txt. All synonyms are indexed as one term.
import { dataLines } from "../data-lines";
import stopWords from "./stop-words.txt?raw";
import synonyms from "./synonyms.txt?raw";
import { type Token, tokenize } from "./tokens";

export type Meaning = {
  /** Empty for a stop word. */
  terms: string[];
  /** What the phrase can also mean in a query. */
  alternatives: Alternative[];
};

export type Alternative = {
  term: string;
  /** If there are any, the query must also contain one of these phrases. */
  contexts: readonly string[];
};

type TrieNode = { meaning?: Meaning; next: Map<string, TrieNode> };

const phrasesIn = (list: string): string[] => list.replace(/^~ |,$/g, "").split(", ");

/** A group's term is made from its first phrase. */
const termOf = ([phrase = ""]: readonly string[]): string =>
  tokenize(phrase)
    .map(({ stem }) => stem)
    .join("_");

/** A text's stems between spaces, so that a phrase can be looked for in a query. */
export const stemsOf = (text: string): string =>
  ` ${tokenize(text)
    .map(({ stem }) => stem)
    .join(" ")} `;

const LINES = dataLines(synonyms);
export const SYNONYMS: readonly (readonly string[])[] = LINES.filter(
  (line) => !line.includes("=>"),
).map(phrasesIn);

const GENERAL_TERMS: ReadonlySet<string> = new Set(
  LINES.filter((line) => line.startsWith("~")).map((line) => termOf(phrasesIn(line))),
);

/** Longer numbers are names, such as a port or an issue. */
const QUANTITY = /^\d{1,3}$/;

/** Whether a term says little about the subject, as "difference" and "30" do. */
export const isGeneral = (term: string): boolean => GENERAL_TERMS.has(term) || QUANTITY.test(term);

const root: TrieNode = { next: new Map() };

/** Returns the longest known phrase that begins at `start`, with its number of tokens. */
export function phraseAt(
  tokens: readonly Token[],
  start: number,
): { meaning: Meaning; length: number } | undefined {
  let longest;
  let node: TrieNode | undefined = root;
  for (let at = start; node; at += 1) {
    if (node.meaning) longest = { meaning: node.meaning, length: at - start };
    node = node.next.get(tokens[at]?.stem ?? "");
  }
  return longest;
}

/** Returns a phrase's meaning. An unknown phrase is added with `terms`. */
function define(phrase: string, terms: string[]): Meaning {
  let node = root;
  for (const { stem } of tokenize(phrase)) {
    const child: TrieNode = node.next.get(stem) ?? { next: new Map() };
    node.next.set(stem, child);
    node = child;
  }
  node.meaning ??= { terms, alternatives: [] };
  return node.meaning;
}

function defineSynonyms(group: readonly string[]): void {
  const term = termOf(group);
  for (const phrase of group) {
    const { terms } = define(phrase, []);
    if (!terms.includes(term)) terms.push(term);
  }
}

function defineAlternative(line: string): void {
  const [phrases = "", alternative = "", context] = line.split(/ => | \| /);
  const contexts = context === undefined ? [] : phrasesIn(context).map(stemsOf);
  const { terms } = define(alternative, [termOf([alternative])]);
  for (const phrase of phrasesIn(phrases)) {
    define(phrase, [termOf([phrase])]).alternatives.push(
      ...terms.map((term) => ({ term, contexts })),
    );
  }
}

for (const word of dataLines(stopWords).flatMap(phrasesIn)) define(word, []);
SYNONYMS.forEach(defineSynonyms);
LINES.filter((line) => line.includes("=>")).forEach(defineAlternative);
