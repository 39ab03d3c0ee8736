// Splits text into the rows of a class list, and finds the codes in each row.
import { parse } from "csv-parse/browser/esm/sync";

import { groupBy } from "../../engine/model/group-by";
import { shorten } from "../../engine/model/shorten";
import { quoteCell } from "../../ui/csv-encoding";
import type { Located } from "../playlist/code-encoding";
import { type HandIn, locateHandIns } from "../playlist/hand-in-code";
import { findRunLinks, locatePlaylists, type Playlist } from "../playlist/playlist-format";
import { locateSheets, type Sheet } from "./answer-code";
import { isMarkupTable, stripMarkup } from "./strip-markup";

export const FAILURES = [
  "damaged",
  "newer",
  "damagedLink",
  "unsupported",
  "unreadable",
  "binary",
  "tooLarge",
  "nestedMarking",
] as const;

export type Finding =
  | { is: "hand-in"; code: HandIn }
  | { is: "sheet"; code: Sheet }
  | { is: "playlist"; playlist: Playlist }
  | { is: "exercise"; link: string }
  | { is: (typeof FAILURES)[number] };

/** A line of text, a row of a table, or a student's file. */
export type Row = {
  /** The path of the file. Empty for pasted text. */
  file: string;
  /** The number of the first line or of the table's row. Null for a whole file. */
  line: number | null;
  /** The text around the codes, or the part of the path that stands for the student. */
  label: string;
  /** The character between the cells of a table's row. Empty for other text. */
  delimiter: string;
  /** The cells of a line, including the empty ones. `CODE` stands for each code. */
  cells: string[];
  findings: Finding[];
  /** A line exactly as it was written. Absent if the row is a file, or a code outside a table. */
  text?: string;
};

export type Code = Extract<Finding, { code: unknown }>;
/** The id and the name that a student has typed. An answer code has no id. */
export type Claim = { id: string; name: string };

/** The object replacement character. */
export const CODE = "\ufffc";

/** `around` is the normalized text, with `CODE` in place of each finding. */
type Line = {
  line: number;
  written: string;
  around: string;
  findings: Finding[];
  delimiters: string[];
};
type Found = { start: number; end: number; finding: Finding };

const LABEL_MAX = 300;
/** The columns that name a student come early, and a gradebook can have hundreds. */
const CELLS_MAX = 40;
export const DELIMITERS = ["\t", ";", ","];
/** A quote inside a cell is text, as in `="007"`. A record with an unclosed quote is left out. */
const LENIENT = { ltrim: true, relax_quotes: true, skip_records_with_error: true };

function findAll(text: string): Found[] {
  const each = <T extends object>(
    located: Located<T>[],
    wrap: (value: T) => Finding,
    failure?: "damagedLink",
  ): Found[] =>
    located.map(({ value, ...span }) => ({
      ...span,
      finding: typeof value === "string" ? { is: failure ?? value } : wrap(value),
    }));
  const exercises = [...text.matchAll(/(?:^|\/)z1\.[\w-]+/gm)].flatMap(({ 0: match, index }) =>
    findRunLinks(match).map((link): Found => ({
      start: index,
      end: index + match.length,
      finding: { is: "exercise", link },
    })),
  );
  return [
    ...each(locateHandIns(text), (code) => ({ is: "hand-in", code })),
    ...each(locateSheets(text), (code) => ({ is: "sheet", code })),
    ...each(locatePlaylists(text), (playlist) => ({ is: "playlist", playlist }), "damagedLink"),
    ...exercises,
  ].sort((a, b) => a.start - b.start);
}

/** Returns the records of a text, as they are written. Pasted text may have tables of each kind. */
function recordsOf(text: string): string[] {
  const options = { delimiter: DELIMITERS, record_delimiter: "\n", relax_column_count: true };
  const parsed = parse(`${text}\n`, { ...LENIENT, ...options });

  // A stray quote must not join the rows of several students.
  const lines = text.split("\n");
  let next = 0;
  const records = parsed.flatMap((cells) => {
    const own = lines.slice(next, (next += lineCount(cells.join(""))));
    const record = own.join("\n");
    const isQuoted = (cell: string) => !cell.includes("\n") || record.includes(quoteCell(cell));
    return cells.every(isQuoted) ? [record] : own;
  });
  return records.concat(lines.slice(next));
}

const lineCount = (text: string): number => text.split("\n").length;

function labelOf(text: string): string {
  const parts = text
    .replaceAll(CODE, " ")
    .split(/[,;\t"]/)
    .map((cell) => cell.replace(/\s+/g, " ").trim())
    .filter((cell) => /[\p{L}\p{N}]/u.test(cell));
  return shorten(parts.join(" · "), LABEL_MAX);
}

// A line break is part of a cell.
const parseRecord = (text: string, delimiter: string | string[]): string[] | undefined =>
  parse(text, { ...LENIENT, delimiter, record_delimiter: "\0" })[0];

/**
 * Returns the delimiters that a record has between its cells, and not only inside them. The parser's
 * `delimiter_auto` finds one for a whole text, and fails on characters outside ASCII.
 */
function delimitersIn(text: string): string[] {
  const content = parseRecord(text, DELIMITERS)?.join("") ?? "";
  return DELIMITERS.filter((one) => text.split(one).length > content.split(one).length);
}

/** A row without a delimiter, or with a quote that is never closed, is one cell. */
export function splitCells(text: string, delimiter: string): string[] {
  return delimiter === "" ? [text] : (parseRecord(text, delimiter) ?? [text]);
}

function cellsOf(text: string, delimiter: string): string[] {
  const cells = splitCells(text, delimiter);
  return cells.slice(0, CELLS_MAX).map((one) => {
    // A spreadsheet keeps the zeros of an id that is written as `'007` or `="007"`.
    const bare = one
      .replaceAll('"', "")
      .replace(/\s+/g, " ")
      .trim()
      .replace(/^['=](?=\d+$)/, "");
    return shorten(bare, LABEL_MAX);
  });
}

/** Returns the lines that `stripMarkup` numbers, without its changes to their text. */
function writtenLines(source: string): string[] {
  if (!isMarkupTable(source)) return source.split(/\r\n?|\n/);
  return stripMarkup(source)
    .split("\n")
    .map((line) =>
      line
        .split("\t")
        .map((cell) => cell.trim())
        .join("\t"),
    );
}

/** Returns every row that is not blank. A wrapped code or a quoted field continues its row. */
export function rowsOf(source: string, file = ""): Row[] {
  // Chinese punctuation would be normalized to the delimiters of a table.
  const text = stripMarkup(source)
    .replace(/[，；＂\ufffc]/g, " ")
    .normalize("NFKC");
  const found = findAll(text);
  const gaps = [0, ...found.map(({ end }) => end)].map((start, at) =>
    text.slice(start, found[at]?.start),
  );

  const lines = writtenLines(source);
  const records: Line[] = [];
  let nextCode = 0;
  let nextLine = 0;
  for (const around of recordsOf(gaps.join(CODE))) {
    const codes = found.slice(nextCode, (nextCode += around.split(CODE).length - 1));
    const line = nextLine + 1;
    nextLine += lineCount(around + codes.map(({ start, end }) => text.slice(start, end)).join(""));
    if (codes.length === 0 && !/[\p{L}\p{N}]/u.test(around)) continue;

    const written = lines.slice(line - 1, nextLine).join("\n");
    const findings = codes.map(({ finding }) => finding);
    records.push({ line, written, around, findings, delimiters: delimitersIn(around) });
  }

  // A student's text may contain any delimiter, so the one that most rows have comes first.
  const uses = groupBy(
    records.flatMap(({ delimiters }) => delimiters),
    (one) => one,
  );
  const preferred = [...DELIMITERS].sort(
    (a, b) => (uses.get(b)?.length ?? 0) - (uses.get(a)?.length ?? 0),
  );
  return records.map(({ line, written, around, findings, delimiters }) => {
    const delimiter = preferred.find((one) => delimiters.includes(one)) ?? "";
    return {
      file,
      line,
      label: labelOf(around),
      delimiter,
      cells: cellsOf(around, delimiter),
      findings,
      ...((delimiter !== "" || findings.length === 0) && { text: written }),
    };
  });
}

/** Adding a file again does not repeat the rows that have stayed the same. */
export function appendRows(rows: readonly Row[], added: readonly Row[]): Row[] {
  const keyOf = ({ file, line, label, findings }: Row): string =>
    JSON.stringify([file, line, label, findings]);
  const keys = new Set(added.map(keyOf));
  return [...rows.filter((row) => !keys.has(keyOf(row))), ...added];
}

/** The file or folder that the teacher has added. Empty for pasted text. */
export const exportOf = ({ file }: Row): string => file.split("/")[0] ?? "";

export const isLink = ({ is }: Finding): boolean => is === "playlist" || is === "exercise";

export const codesOf = ({ findings }: Row): Code[] => findings.filter((one) => "code" in one);

export const handInsOf = ({ findings }: Row): HandIn[] =>
  findings.flatMap((one) => (one.is === "hand-in" ? one.code : []));

/** Empty for an answer code. */
export const assignmentOf = (one: Code): string =>
  one.is === "hand-in" ? one.code.assignment : "";

export const claimOf = (one: Code): Claim => ({
  id: one.is === "hand-in" ? one.code.student : "",
  name: one.code.name,
});

export const claimsOf = (row: Row): Claim[] => codesOf(row).map(claimOf);
