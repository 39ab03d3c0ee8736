// Ranks documents for a query. Both languages are matched, whichever one the page shows.
import type { Kind, SearchDocument } from "./search-document";
import { exactMatches } from "./exact-match";
import { literalOf, normalize } from "./normalize";
import { parseQuery } from "./query";
import { scoreRelevance } from "./relevance";
import type { IndexedDocument, SearchIndex } from "./search-index";
import { subjectsNamed } from "./subject-name";
import { isGeneral } from "./vocabulary";

export type Results = {
  /** Best first. A lesson, a story or a page appears at its best step, screen or section. */
  documents: SearchDocument[];
  /** The terms to highlight. */
  terms: ReadonlySet<string>;
  /** The words of the query that no document contains. */
  unknownWords: string[];
};

const KIND_WEIGHTS: Record<Kind, number> = {
  lesson: 1,
  term: 1,
  example: 0.95,
  scenario: 0.9,
  recipe: 0.85,
  manual: 0.7,
  page: 0.7,
  drill: 0.6,
  index: 0.6,
  challenge: 0.55,
  developer: 0.4,
};
/** These pages answer questions about any ZooKeeper server, and the others only about Zablab. */
export const OPERATIONS_PAGES: ReadonlySet<string> = new Set([
  "guide/installing",
  "guide/operations",
  "reference/configuration",
  "reference/limits",
  "reference/migration",
  "reference/monitoring",
  "reference/packages",
  "reference/performance",
  "reference/recovery",
  "reference/security",
]);
const OPERATIONS_WEIGHT = 0.8;
/** A reader who searches for a mechanism wants to see it work before seeing it fail. */
const BUG_WEIGHT = 0.6;
/** A document with less than this share of the best relevance is not a result. */
const RELEVANCE_SHARE_MIN = 0.05;
/** The number of results among which a lesson or a page on operations can appear twice. */
const TOP_RESULTS = 3;

export function search(index: SearchIndex, typed: string): Results {
  const text = normalize(typed);
  const { terms, unknownWords } = parseQuery(index, text);
  const relevance = terms.length > 0 ? scoreRelevance(index, terms) : matchTitles(index, text);
  const threshold = RELEVANCE_SHARE_MIN * Math.max(...relevance.values());
  const relevant = [...relevance].filter(([, score]) => score >= threshold);

  const ranked = (entries: readonly IndexedDocument[]): SearchDocument[] =>
    rank(entries.map((entry) => [entry, relevance.get(entry) ?? 0]));
  const exact = ranked(exactMatches(index, text));
  const first = [...exact, ...ranked(subjectsNamed(index, terms))].slice(0, 1);
  const documents = bestOfEachGroup([...first, ...rank(relevant), ...exact]);

  const meanings = terms.flatMap((term) => term.meanings);
  const subjects = meanings.filter((term) => term.length > 1 && !isGeneral(term));
  return { documents, terms: new Set(subjects.length > 0 ? subjects : meanings), unknownWords };
}

/** For a query without terms, such as "get" or the first words of a question. */
function matchTitles(index: SearchIndex, text: string): Map<IndexedDocument, number> {
  const literal = literalOf(text);
  if (literal === "") return new Map();
  const matches = index.entries.filter(({ document }) =>
    Object.values(document.title).some((title) => literalOf(title).startsWith(literal)),
  );
  return new Map(matches.map((entry) => [entry, 1]));
}

function weightOf({ kind, group = "", bug }: SearchDocument): number {
  if (OPERATIONS_PAGES.has(group)) return OPERATIONS_WEIGHT;
  return KIND_WEIGHTS[kind] * (bug ? BUG_WEIGHT : 1);
}

/** Sorts by relevance and kind, with the developer pages last. */
function rank(scored: readonly [IndexedDocument, number][]): SearchDocument[] {
  const sorted = scored
    .map(([{ document }, relevance]) => ({
      document,
      score: relevance * weightOf(document),
    }))
    .sort((a, b) => b.score - a.score)
    .map(({ document }) => document);
  return [
    ...sorted.filter(({ kind }) => kind !== "developer"),
    ...sorted.filter(({ kind }) => kind === "developer"),
  ];
}

/** A second step or section stays at the top, because a summary often outranks the answer. */
function bestOfEachGroup(documents: readonly SearchDocument[]): SearchDocument[] {
  const best: SearchDocument[] = [];
  const counts = new Map<string, number>();
  for (const document of new Set(documents)) {
    const group = document.group ?? document.route;
    const count = counts.get(group) ?? 0;
    const isStep = document.kind === "lesson" && document.group !== undefined;
    const countMax = (isStep || OPERATIONS_PAGES.has(group)) && best.length < TOP_RESULTS ? 2 : 1;
    if (count >= countMax) continue;
    counts.set(group, count + 1);
    best.push(document);
  }
  return best;
}
