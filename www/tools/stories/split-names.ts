// Splits an author's text into parts, and looks its names up in a run.
import { parseMarkup } from "../../src/i18n/markup";
import type { Name, Part, RichPart } from "../../src/i18n/parts";

/** Returns null if the run has nothing of that name. */
export type Resolve = (is: Name["is"], text: string) => Name | null;

/** The proposer in a number such as `1·P2` is not a name. */
const NAME = new RegExp(
  [
    String.raw`(?<host>(?<!·)\b[SCAPL]\d\b)`,
    String.raw`(?<zxid>\b\d+:\d+\b)`,
    String.raw`(?<epoch>(?<=\b[Ee]poch ?)\d+\b)`,
    String.raw`(?<path>(?<![\w/])(?:/[\w-]+)+)`,
  ].join("|"),
  "g",
);
const KINDS = ["host", "zxid", "epoch", "path"] as const;

/** A word that has the form of a name. */
type Candidate = { is: Name["is"]; text: string; index: number };

export function candidatesIn(text: string): Candidate[] {
  return [...text.matchAll(NAME)].flatMap(({ 0: word, groups, index }) =>
    KINDS.filter((is) => groups?.[is] !== undefined).map((is) => ({ is, text: word, index })),
  );
}

/** What a text is about, each once. */
export function subjectsIn(text: string): Candidate[] {
  return [...new Map(candidatesIn(text).map((word) => [word.text, word])).values()];
}

export function richPartsOf(text: string, resolve: Resolve): RichPart[] {
  return parseMarkup(text, (plain) => partsOf(plain, resolve));
}

function partsOf(text: string, resolve: Resolve): Part[] {
  const parts: Part[] = [];
  let end = 0;
  for (const word of candidatesIn(text)) {
    const name = resolve(word.is, word.text);
    if (!name) continue;
    parts.push(text.slice(end, word.index), name);
    end = word.index + word.text.length;
  }
  parts.push(text.slice(end));
  return parts.filter((part) => part !== "");
}
