// Scores how well each document answers a query, whatever its kind.
import type { QueryTerm } from "./query";
import { importanceOf, type IndexedDocument, type SearchIndex } from "./search-index";

/** A match of what a word can also mean, relative to a match of the word. */
const ALTERNATIVE_WEIGHT = 0.85;
// The best full-text score counts 1, and these are added to it.
const QUESTION_WEIGHT = 2.1;
const TITLE_WEIGHT = 1.1;
const ADJACENCY_WEIGHT = 0.3;
/**
 * A partial match counts less than its share. A sentence with terms that the query lacks is
 * probably about something else, and one with only the query's topic does not answer the question.
 */
const SHARE_EXPONENT = 1.5;

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const weightOf = (terms: readonly QueryTerm[]): number => sum(terms.map(({ weight }) => weight));

/** Returns a score for each document that has any of the terms. */
export function scoreRelevance(
  index: SearchIndex,
  terms: readonly QueryTerm[],
): Map<IndexedDocument, number> {
  const fullText = scoreFullText(index, terms);
  const best = Math.max(...fullText.values());
  const closest = (sentences: readonly string[][]): number =>
    Math.max(0, ...sentences.map((sentence) => similarity(index, terms, sentence)));

  const scores = new Map<IndexedDocument, number>();
  for (const [entry, score] of fullText) {
    const resemblance = Math.max(
      QUESTION_WEIGHT * closest(entry.questions),
      TITLE_WEIGHT * closest(entry.titles),
    );
    scores.set(
      entry,
      (score / best) * (1 + ADJACENCY_WEIGHT * adjacency(entry, terms)) + resemblance,
    );
  }
  return scores;
}

/** BM25, times the weight of the matched terms, so that one rare word does not decide. */
function scoreFullText(
  index: SearchIndex,
  terms: readonly QueryTerm[],
): Map<IndexedDocument, number> {
  const totals = new Map<IndexedDocument, { score: number; matched: number }>();
  for (const term of terms) {
    for (const [entry, score] of scoreTerm(index, term)) {
      const total = totals.get(entry) ?? { score: 0, matched: 0 };
      total.score += score * term.importance;
      total.matched += term.weight;
      totals.set(entry, total);
    }
  }
  return new Map(Array.from(totals, ([entry, { score, matched }]) => [entry, score * matched]));
}

/** In each document, only the best of a term's meanings counts. */
function scoreTerm(index: SearchIndex, { meanings }: QueryTerm): Map<IndexedDocument, number> {
  const [term = "", ...alternatives] = meanings;
  const scores = index.scoresOf(term);
  for (const alternative of alternatives) {
    for (const [entry, score] of index.scoresOf(alternative)) {
      scores.set(entry, Math.max(scores.get(entry) ?? 0, ALTERNATIVE_WEIGHT * score));
    }
  }
  return scores;
}

/** The share of the query that is in the sentence, times the share of the sentence in the query. */
function similarity(
  index: SearchIndex,
  terms: readonly QueryTerm[],
  sentence: readonly string[],
): number {
  const matched = terms.filter(({ meanings }) => meanings.some((term) => sentence.includes(term)));
  if (matched.length === 0) return 0;

  let sentenceWeight = 0;
  let sharedWeight = 0;
  for (const term of sentence) {
    const weight = importanceOf(term) * index.rarityOf(term);
    sentenceWeight += weight;
    if (matched.some(({ meanings }) => meanings[0] === term)) sharedWeight += weight;
    else if (matched.some(({ meanings }) => meanings.includes(term)))
      sharedWeight += ALTERNATIVE_WEIGHT * weight;
  }

  const queryShare = weightOf(matched) / weightOf(terms);
  const sentenceShare = sharedWeight / sentenceWeight;
  return (queryShare * sentenceShare) ** SHARE_EXPONENT;
}

/** The share of the query's neighboring terms that are also neighbors in the document. */
function adjacency({ sequence }: IndexedDocument, terms: readonly QueryTerm[]): number {
  const typed = terms.map(({ meanings }) => meanings[0]);
  const pairs = typed.slice(1).map((_, at) => ` ${typed.slice(at, at + 2).join(" ")} `);
  return pairs.filter((pair) => sequence.includes(pair)).length / Math.max(1, pairs.length);
}
