// Turns what a reader typed into weighted terms.
import { analyze, type Occurrence, termsOf } from "./analyze";
import { resolveNodes } from "./nodes";
import { importanceOf, type SearchIndex } from "./search-index";
import { stemsOf } from "./vocabulary";

export type QueryTerm = {
  /** The term itself, followed by what it can also mean. */
  meanings: string[];
  /** 1 for a word that can name a subject, less for others, and more for a rare identifier. */
  importance: number;
  /** The importance, scaled by the term's rarity. */
  weight: number;
};

export type Query = {
  /** Those that the index has, in the order typed. */
  terms: QueryTerm[];
  /** The words that no document contains. */
  unknownWords: string[];
};

const FRAGMENT_IMPORTANCE_PER_CHARACTER = 0.2;
/** Such a term says more about the subject than all the common words around it. */
const RARE_IDENTIFIER_IMPORTANCE = 3;

export function parseQuery(index: SearchIndex, typed: string): Query {
  const isKnown = (word: string): boolean => termsOf(word).every((term) => index.has(term));
  const text = resolveNodes(index.spelling.repair(typed, isKnown));

  const stems = stemsOf(text);
  const terms = new Map<string, QueryTerm>();
  const unknownWords = new Set<string>();
  for (const occurrence of analyze(text)) {
    const term = weigh(index, occurrence, stems);
    if (term) terms.set(occurrence.term, term);
    else if (!occurrence.isFragment) unknownWords.add(text.slice(occurrence.start, occurrence.end));
  }
  return { terms: [...terms.values()], unknownWords: [...unknownWords] };
}

function importanceInQuery(index: SearchIndex, { term, isFragment }: Occurrence): number {
  if (isFragment) return FRAGMENT_IMPORTANCE_PER_CHARACTER * term.length;
  return index.isRareIdentifier(term) ? RARE_IDENTIFIER_IMPORTANCE : importanceOf(term);
}

/** Returns what a word can mean in the query with these `stems`. */
function meaningsOf({ term, alternatives }: Occurrence, stems: string): string[] {
  const fitting = alternatives.filter(
    ({ contexts }) => contexts.length === 0 || contexts.some((phrase) => stems.includes(phrase)),
  );
  return [...new Set([term, ...fitting.map((alternative) => alternative.term)])];
}

function weigh(index: SearchIndex, occurrence: Occurrence, stems: string): QueryTerm | undefined {
  const meanings = meaningsOf(occurrence, stems).filter((meaning) => index.has(meaning));
  if (meanings.length === 0) return undefined;

  const importance = importanceInQuery(index, occurrence);
  const rarity = Math.min(...meanings.map((meaning) => index.rarityOf(meaning)));
  return { meanings, importance, weight: importance * rarity };
}
