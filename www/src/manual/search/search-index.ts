// The full-text index. It is built in the browser, so that the page contains each text only once.
import MiniSearch from "minisearch";

import { termsOf } from "./analyze";
import { loadDocuments } from "./documents";
import { literalOf } from "./normalize";
import { QUESTIONS } from "./questions";
import type { Localized, SearchDocument } from "./search-document";
import { Spelling } from "./spelling";
import { isGeneral } from "./vocabulary";

export type IndexedDocument = {
  document: SearchDocument;
  /** The distinct terms of its name. */
  name: string[];
  /** The distinct terms of each title. */
  titles: string[][];
  /** The distinct terms of each question that the document answers. */
  questions: string[][];
  /** All terms in their order, each between spaces. */
  sequence: string;
  /** All text, for comparing word for word. */
  literal: string;
};

const FIELD_BOOSTS = { title: 0.9, context: 0.6, questions: 0.9, text: 1 };
const BM25 = { k: 1.2, b: 0.5, d: 0.5 };
const GENERAL_TERM_WEIGHT = 0.35;
const CAMEL_CASE = /^[a-z]+[A-Z]\w*$/;
/** A term is rare if at most this share of the documents has it. */
const RARE_SHARE = 0.02;
/** Indexing yields to the browser this often, so that typing stays responsive. */
const SLICE_MS = 30;

const versionsOf = (text: Localized | undefined): string[] => [
  ...new Set(Object.values<string>(text ?? {})),
];
const distinctTerms = (text: string): string[] => [...new Set(termsOf(text))];

export const importanceOf = (term: string): number => (isGeneral(term) ? GENERAL_TERM_WEIGHT : 1);

export class SearchIndex {
  readonly entries: IndexedDocument[] = [];
  readonly spelling = new Spelling();
  readonly #documentCounts = new Map<string, number>();
  readonly #identifiers = new Set<string>();
  readonly #engine = new MiniSearch({
    fields: Object.keys(FIELD_BOOSTS),
    tokenize: (terms) => terms.split(" "),
    // MiniSearch scans a trie node's children, which is slow with a child per Chinese character.
    processTerm: (term) => encodeURIComponent(term),
    searchOptions: { boost: FIELD_BOOSTS, bm25: BM25 },
  });

  get hasManual(): boolean {
    return this.entries.some(({ document }) => document.kind === "manual");
  }

  add(document: SearchDocument): void {
    const titles = versionsOf(document.title);
    const questions = [...(QUESTIONS.get(document.route) ?? []), ...versionsOf(document.question)];
    const text = versionsOf(document.text).join("\n");
    const keywords = document.keywords ?? "";
    const fields = {
      title: titles.flatMap(termsOf).join(" "),
      context: [...versionsOf(document.parent), keywords].flatMap(termsOf).join(" "),
      questions: questions.flatMap(termsOf).join(" "),
      text: termsOf(text).join(" "),
    };
    this.#engine.add({ id: this.entries.length, ...fields });

    const sequence = ` ${Object.values(fields).join("  ")} `;
    for (const term of new Set(sequence.split(" "))) {
      this.#documentCounts.set(term, (this.#documentCounts.get(term) ?? 0) + 1);
    }
    for (const name of document.definedNames ?? []) {
      if (CAMEL_CASE.test(name)) this.#identifiers.add(termsOf(name).join(" "));
    }
    const literal = ` ${[...titles, keywords, text].map(literalOf).join("  ")} `;
    this.spelling.learn(literal);
    this.entries.push({
      document,
      name: distinctTerms(document.name ?? ""),
      titles: titles.map(distinctTerms),
      questions: questions.map(distinctTerms),
      sequence,
      literal,
    });
  }

  has(term: string): boolean {
    return this.#documentCounts.has(term);
  }

  /** Whether a term is a rare name that the manual defines, such as `initLimit`. */
  isRareIdentifier(term: string): boolean {
    const count = this.#documentCounts.get(term) ?? 0;
    return this.#identifiers.has(term) && count <= RARE_SHARE * this.entries.length;
  }

  /** The inverse document frequency, dampened: "leader" is frequent, but still names a subject. */
  rarityOf(term: string): number {
    return Math.sqrt(Math.log(1 + this.entries.length / (this.#documentCounts.get(term) ?? 1)));
  }

  /** Returns the BM25 score of each document that has the term. */
  scoresOf(term: string): Map<IndexedDocument, number> {
    const scores = new Map<IndexedDocument, number>();
    for (const result of this.#engine.search(term)) {
      const entry = this.entries[Number(result.id)];
      if (entry) scores.set(entry, result.score);
    }
    return scores;
  }
}

let cached: Promise<SearchIndex> | undefined;

/** Builds the index once. After a failed download, the next call tries again. */
export async function loadIndex(): Promise<SearchIndex> {
  cached ??= buildIndex();
  try {
    const index = await cached;
    if (!index.hasManual) cached = undefined;
    return index;
  } catch (error) {
    cached = undefined;
    throw error;
  }
}

async function buildIndex(): Promise<SearchIndex> {
  const index = new SearchIndex();
  let sliceStart = performance.now();
  for (const document of await loadDocuments()) {
    index.add(document);
    if (performance.now() - sliceStart < SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    sliceStart = performance.now();
  }
  return index;
}
