// Writes the teacher's own class list with one more column, for importing the totals into an LMS.
import { groupBy } from "../../engine/model/group-by";
import type { Ledger } from "./class-ledger";
import type { Source } from "./class-sources";
import { isFormula, joinCsvLines, quoteCell } from "../../ui/csv-encoding";
import { type Row, splitCells } from "./find-codes-in-rows";
import { gradeColumn } from "./moodle-worksheet";
import { finalTotal, type Result } from "./student-results";

/** A file with its tables, or one pasted table. */
export type ClassList = { file: string; rows: Row[]; tables: Source[] };

/** A spreadsheet computes nothing from these, although they begin like formulas. */
const HARMLESS = /^([+-][\d.]*|="\d+")$/;

const studentRows = ({ people }: Source): Row[] => people.flatMap(({ rows }) => rows);

/** Returns the lists that have any of these students. */
export function classListsOf(ledger: Ledger, results: readonly Result[]): ClassList[] {
  const used = new Set(results.flatMap(({ member }) => member.submissions.map(({ row }) => row)));
  const all = ledger.entries.map(({ row }) => row).filter(({ text }) => text !== undefined);
  const tables = ledger.sources.filter(({ is }) => is === "table");

  const lists = [...groupBy(tables, ({ file }) => file)].flatMap(([file, own]): ClassList[] => {
    if (file !== "")
      return [{ file, tables: own, rows: lastCopy(all.filter((row) => row.file === file)) }];
    return own.map((table) => {
      const rows = new Set([table.heading, ...studentRows(table)]);
      return { file, tables: [table], rows: all.filter((row) => rows.has(row)) };
    });
  });
  return lists.filter(({ rows }) => rows.some((row) => used.has(row)));
}

/** If a changed file was added again, its former rows come before the current ones. */
function lastCopy(rows: readonly Row[]): Row[] {
  const start = rows.findLastIndex(({ line }, at) => (line ?? 0) <= (rows[at - 1]?.line ?? -1));
  return rows.slice(Math.max(start, 0));
}

/** `title` heads the new column. Canvas finds its assignment by that name. */
export function formatClassList(
  list: ClassList,
  results: readonly Result[],
  title: string,
): string {
  const added = addedCells(list, results, title);
  const start = list.rows.findIndex((row) => added.has(row));
  const source = list.rows[start]?.delimiter ?? "";
  const isCsv = source === "," || source === ";";
  const delimiter = isCsv ? source : ",";

  const table = list.rows.map(({ text = "" }) =>
    splitCells(isCsv ? text : text.replace(/\t+$/, ""), source),
  );
  const width = table.reduce((widest, cells) => Math.max(widest, cells.length), 0);

  const lines = list.rows.map((row, at) => {
    const cells = table[at] ?? [];
    // Text in a worksheet would be evaluated once it is in a CSV file.
    const line = isCsv ? (row.text ?? "") : cells.map(textCell).join(delimiter);
    if (at < start) return line;
    return line + delimiter.repeat(width - cells.length + 1) + (added.get(row) ?? "");
  });
  return joinCsvLines(lines);
}

/** Returns the new cell of each header and each student's row. */
function addedCells(
  { rows, tables }: ClassList,
  results: readonly Result[],
  title: string,
): Map<Row, string> {
  const cells = new Map<Row, string>();
  for (const result of results) {
    for (const row of result.member.student.people.flatMap((person) => person.rows))
      cells.set(row, String(finalTotal(result) ?? ""));
  }

  const listed = new Set(tables.flatMap(studentRows));
  // A header in an unknown language is the row before the first student.
  const above = rows[rows.findIndex((row) => listed.has(row)) - 1];
  if (above?.delimiter && tables.every(({ heading }) => !heading))
    cells.set(above, textCell(title));
  for (const table of tables) {
    if (table.heading) cells.set(table.heading, textCell(gradeHeading(table) ?? title));
  }
  return cells;
}

/** Moodle imports the last column that has its own heading for grades (`importgradeslib.php`). */
function gradeHeading({ heading, people }: Source): string | undefined {
  const at = gradeColumn(people.flatMap(({ identifier, rows }) => (identifier ? rows : [])));
  if (at === undefined || !heading?.text) return undefined;
  return splitCells(heading.text, heading.delimiter)[at];
}

function textCell(text: string): string {
  const guarded = isFormula(text) && !HARMLESS.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]/.test(guarded) ? quoteCell(guarded) : guarded;
}
