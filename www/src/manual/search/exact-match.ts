// Recognizes the lookup of a setting, a command, a message or a title.
import { literalOf } from "./normalize";
import type { SearchDocument } from "./search-document";
import type { IndexedDocument, SearchIndex } from "./search-index";

const SETTINGS_PAGE = "reference/configuration";
const COMMANDS_PAGE = "reference/commands";
/** A text that more documents contain is a subject, not a quotation. */
const QUOTING_DOCUMENTS_MAX = 6;
const QUOTATION_WORDS_MIN = 4;
/** Matches `tickTime` and `jute.maxbuffer`, but not `crash`. */
const IDENTIFIER = /[a-z][A-Z]|\w[._][\w*]/;
/** Matches `zablab up`, and variables such as `ZABLAB_SERVERS`. */
const COMMAND = /^((zablab(-sim)?|cargo|npm) |ZABLAB_|[a-z]+_\w+$)/;

/** Returns the documents that define or quote exactly this text. */
export function exactMatches(index: SearchIndex, text: string): IndexedDocument[] {
  // A setting may be pasted as `-Dzookeeper.KEY=VALUE`.
  const key = text.replace(/^(-D)?(zookeeper\.)?([\w.]+)\s*(=.*)?$/, "$3");
  const literal = literalOf(key);
  if (literal === "") return [];

  const quoting = index.entries.filter((entry) => entry.literal.includes(` ${literal} `));
  const where = (test: (document: SearchDocument) => boolean | undefined): IndexedDocument[] =>
    quoting.filter(({ document }) => test(document));
  const isRare = where(({ kind }) => kind !== "developer").length <= QUOTING_DOCUMENTS_MAX;
  const isKey = (name: string): boolean => name.toLowerCase() === key.toLowerCase();
  const defines = ({ kind, definedNames = [] }: SearchDocument): boolean =>
    kind === "manual" &&
    definedNames.some(
      (name) => isKey(name) && (isRare || IDENTIFIER.test(name) || name.includes("-")),
    );

  const isCommand = COMMAND.test(key);

  // The most authoritative come first.
  const candidates = [
    where(({ group, definedNames }) => group === SETTINGS_PAGE && definedNames?.some(isKey)),
    where(
      (document) => isCommand && document.group === COMMANDS_PAGE && hasTitle(document, literal),
    ),
    where(
      (document) => document.kind === "term" && IDENTIFIER.test(key) && hasTitle(document, literal),
    ),
    isCommand ? [] : where(defines),
  ];
  if (isCommand || key.startsWith("-")) {
    candidates.push(
      where(({ kind, text }) => kind === "manual" && text.en.includes(key)),
      where(({ text }) => text.en.includes(key)),
    );
  }
  candidates.push(where((document) => isBeginning(document) && hasTitle(document, literal)));
  if (isRare) {
    candidates.push(where(({ kind, codeSpans }) => kind === "manual" && codeSpans?.some(isKey)));
    if (isQuotation(key)) candidates.push(quoting);
  }
  return candidates.find((entries) => entries.length > 0) ?? [];
}

function isQuotation(text: string): boolean {
  const words = text.split(" ");
  if (words.length === 1) return IDENTIFIER.test(text);
  return words.length >= QUOTATION_WORDS_MIN && !text.endsWith("?");
}

const hasTitle = ({ title }: SearchDocument, literal: string): boolean =>
  Object.values(title).some((text) => literalOf(text) === literal);

/** True for the beginning of a lesson, a scenario or a page of the manual. */
const isBeginning = ({ kind, title, parent }: SearchDocument): boolean =>
  kind === "lesson" || kind === "scenario" ? !parent : title.en === parent?.en;
