// The statuses of rows and submissions, and the names by which remarks refer to rows.
import { shorten } from "../../engine/model/shorten";
import { t } from "../../i18n/t.svelte";
import { exportOf, type Row } from "./find-codes-in-rows";

/** The statuses that the teacher should look at, the most urgent first. */
export const PROBLEMS = [
  "unmatched",
  "copied",
  "shared",
  "mismatch",
  "undated",
  "unused",
  "damaged",
  "newer",
  "damagedLink",
  "unreadable",
  "binary",
  "tooLarge",
  "nestedMarking",
  "unsupported",
  "none",
  "repeated",
] as const;
export const STATUSES = [
  "read",
  ...PROBLEMS,
  "earlier",
  "reassigned",
  "excluded",
  "listed",
  "heading",
  "attachment",
  "link",
] as const;
export type Status = (typeof STATUSES)[number];

export const isProblem = (status: Status): boolean => PROBLEMS.some((one) => one === status);

export function placeOf({ file, line }: Row): string {
  if (line === null) return file;
  return t(file ? "rows.fileRow" : "rows.line", { file, line: String(line) });
}

const EXCERPT_MAX = 60;

/** Names a row in a remark. The student's folder says enough about a file in an archive. */
export function describeRow(row: Row): string {
  if (row.label === "" || row.label === row.file) return placeOf(row);
  const place = row.line === null ? exportOf(row) : placeOf(row);
  if (row.line === null && place === row.file) return place;
  return t("rows.labeled", { place, label: shorten(row.label, EXCERPT_MAX) });
}

/** Names a row so that it can be found. A file's path already contains its label. */
export const locateRow = (row: Row): string => (row.line === null ? row.file : describeRow(row));

export const describeRows = (rows: readonly Row[]): string[] => [...new Set(rows.map(describeRow))];

/** Empty if the name of the status says it all. `related` are the rows that it refers to. */
export function explainStatus(status: Status, related: readonly Row[]): string {
  if (status === "read" || status === "none" || status === "heading") return "";
  return t(`rows.${status}.about`, { rows: describeRows(related) });
}
