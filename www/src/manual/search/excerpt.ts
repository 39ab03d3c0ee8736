// Shows where a result matches the query.
import type { Language } from "../../i18n/language";
import { analyze, termsOf } from "./analyze";
import type { Quote, SearchDocument } from "./search-document";

/** Splits a text at its matches, which are at the odd indexes. */
export function splitMatches(text: string, terms: ReadonlySet<string>): string[] {
  const parts: string[] = [];
  let position = 0;
  for (const { term, start, end } of analyze(text)) {
    if (!terms.has(term) || end <= position) continue;
    // Pairs of Chinese characters overlap.
    const matchStart = Math.max(start, position);
    parts.push(text.slice(position, matchStart), text.slice(matchStart, end));
    position = end;
  }
  return [...parts, text.slice(position)];
}

/** Returns what a result quotes, and the address that shows it. */
export function quoteOf(
  { kind, route, text, passages }: SearchDocument,
  language: Language,
  terms: ReadonlySet<string>,
): Quote {
  if (kind === "term") return { route, text: text[language] };

  // An explanation comes before its question, because the reader is looking for an answer.
  const isExplanation = (quote: Quote): number => Number(quote.route.endsWith("/why"));
  const excerpts = (passages?.[language] ?? [{ route, text: text[language] }])
    .map((passage) => ({ ...passage, text: excerptOf(passage.text, terms) }))
    .sort(
      (a, b) =>
        countTerms(b.text, terms) - countTerms(a.text, terms) ||
        isExplanation(b) - isExplanation(a),
    );
  return excerpts[0] ?? { route, text: "" };
}

const countTerms = (text: string, terms: ReadonlySet<string>): number =>
  new Set(termsOf(text).filter((term) => terms.has(term))).size;

/** Returns two sentences of a text, including the first that has the most terms. */
export function excerptOf(text: string, terms: ReadonlySet<string>): string {
  const sentences = text.split(/(?<=[.?!] |[。？！\n])(?!\n)/);
  const counts = sentences.map((sentence) => countTerms(sentence, terms));
  const best = counts.indexOf(Math.max(...counts));
  const start = Math.max(0, Math.min(best, sentences.length - 2));
  return sentences
    .slice(start, start + 2)
    .join("")
    .trim();
}
