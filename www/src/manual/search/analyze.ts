// Turns a text into terms, in the same way for documents and queries.
import { type Token, tokenize } from "./tokens";
import { type Alternative, phraseAt } from "./vocabulary";

export type Occurrence = {
  term: string;
  alternatives: readonly Alternative[];
  /** True for Chinese outside the vocabulary, where the term may not be a word. */
  isFragment: boolean;
  start: number;
  end: number;
};

export function analyze(text: string): Occurrence[] {
  const tokens = tokenize(text);
  const occurrences: Occurrence[] = [];
  const unknownCharacters: Token[] = [];
  let phraseEnd = 0;

  for (const [at, token] of tokens.entries()) {
    if (at < phraseEnd) continue;
    const phrase = phraseAt(tokens, at);
    if (!phrase && token.kind === "character") {
      unknownCharacters.push(token);
      continue;
    }
    if (unknownCharacters.length > 0) occurrences.push(...fragmentsOf(unknownCharacters.splice(0)));
    if (token.kind === "punctuation") continue;

    phraseEnd = at + (phrase?.length ?? 1);
    const { end } = tokens[phraseEnd - 1] ?? token;
    const { terms, alternatives } = phrase?.meaning ?? { terms: [token.stem], alternatives: [] };
    for (const term of terms) {
      occurrences.push({ term, alternatives, isFragment: false, start: token.start, end });
    }
  }
  return occurrences.concat(fragmentsOf(unknownCharacters));
}

export const termsOf = (text: string): string[] => analyze(text).map(({ term }) => term);

/** Returns overlapping pairs, because most Chinese words have two characters, or a lone character. */
function fragmentsOf(characters: readonly Token[]): Occurrence[] {
  const firsts = characters.length === 1 ? characters : characters.slice(0, -1);
  return firsts.map((first, at) => {
    const second = characters[at + 1];
    return {
      term: first.stem + (second?.stem ?? ""),
      alternatives: [],
      isFragment: true,
      start: first.start,
      end: (second ?? first).end,
    };
  });
}
