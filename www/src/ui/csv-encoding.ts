// Writes CSV that a spreadsheet opens as it is meant: in UTF-8, and with text that stays text.
import { download } from "./download";

export type Cell = string | number | null;

const FORMULA = /^[\s\p{Cc}\p{Cf}]*[=+\-@]|^[\t\r\n]/u;
/** Text that would become a number, a date or a time, such as `007`, `1E5`, `3/4` or `1:9`. */
const NUMERIC = /^[\s$¥(]*\.?\d[\d\s.,:/+\-e%)]*$/i;
/** A spreadsheet shows these numbers digit for digit. */
const PLAIN_INTEGER = /^(0|[1-9]\d{0,10})$/;

export const isFormula = (text: string): boolean => FORMULA.test(text.normalize("NFKC"));

export const quoteCell = (text: string): string => `"${text.replaceAll('"', '""')}"`;

function formatCell(cell: Cell): string {
  if (typeof cell !== "string") return String(cell ?? "");
  const plain = cell.normalize("NFKC");
  const isConverted = isFormula(cell) || (NUMERIC.test(plain) && !PLAIN_INTEGER.test(cell));
  return quoteCell(isConverted ? `'${cell}` : cell);
}

/** Without the byte-order mark, Excel assumes the system's legacy encoding. */
export const joinCsvLines = (lines: readonly string[]): string =>
  `\uFEFF${lines.map((line) => `${line}\r\n`).join("")}`;

export const formatCsv = (rows: readonly (readonly Cell[])[]): string =>
  joinCsvLines(rows.map((row) => row.map(formatCell).join(",")));

export const CSV_TYPE = "text/csv;charset=utf-8";

export const saveCsv = (name: string, rows: readonly (readonly Cell[])[]): void =>
  download(name, formatCsv(rows), CSV_TYPE);
