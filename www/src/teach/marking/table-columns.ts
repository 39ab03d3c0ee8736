// Finds the columns of a table that hold the students' ids and names.
import { CODE, type Row } from "./find-codes-in-rows";
import type { KnownStudents } from "./known-students";
import { nameKey } from "./names-and-ids";

/** `ids` has the column that is reported first, and then others, such as the email address. */
export type Columns = { ids: number[]; names: number[] };

/** The names of id columns, without spaces or punctuation. The best one comes first. */
const ID_HEADINGS = [
  /^((STUDENT|SISUSER|ROLL)(ID|NO|NUMBER)|IDNUMBER|MATRIKELNUMMER|(学生)?(学号|学工号|学号工号|學號))$/,
  /^((USER|LOGIN|SISLOGIN)(ID|NO|NUMBER)|USERNAME|(学生)?(账号|用户名))$/,
  /^ID$/,
  /^(EMAIL(ADDRESS)?|(电子)?邮箱)$/,
  /^IDENTIFIER$/,
];
const NAME_HEADING =
  /^((STUDENT|FULL|FIRST|GIVEN|LAST|FAMILY|SUR|VOR|NACH)?NAME|NOMBRE|NOM|PRENOM|(学生)?姓名)$/;
const OTHER_HEADING = /^(SUBMISSION|HANDINCODE|序号)$/;
const ATTEMPT_HEADING = /^(ATTEMPT(NO|NUMBER)?|(提交|尝试|作答)次数|尝试)$/;
/** Canvas has this column of names, but the word can also be a role in a student's row. */
const CANVAS_NAME_HEADING = "STUDENT";

const isKnownHeading = (cell: string): boolean =>
  [...ID_HEADINGS, NAME_HEADING, OTHER_HEADING].some((heading) => heading.test(nameKey(cell)));

/** A student can hand in the word "name". Such a row also has an id, and is not the first. */
export function isHeading({ line, cells, findings }: Row): boolean {
  if (line === null || findings.length > 0) return false;
  const count = cells.filter(isKnownHeading).length;
  return count > 1 || (count === 1 && (line === 1 || !cells.some((cell) => /\d/.test(cell))));
}

/** A printed roster has the same columns several times, in blocks side by side. */
export function hasSeveralStudents({ cells }: Row): boolean {
  const headings = cells.map(nameKey);
  const repeated = headings.filter((heading, at) => headings.indexOf(heading) < at);
  return repeated.some((heading) => ID_HEADINGS[0]?.test(heading) || NAME_HEADING.test(heading));
}

/** Returns the number of a row's attempt, as a quiz's export has it. */
export function attemptOf({ cells }: Row, heading: Row | null): number | undefined {
  const at = heading?.cells.findIndex((cell) => ATTEMPT_HEADING.test(nameKey(cell))) ?? -1;
  return /^\d+$/.test(cells[at] ?? "") ? Number(cells[at]) : undefined;
}

/** The cells of a column that are not empty. */
type Column = { at: number; heading: string; values: string[]; distinct: string[] };

function columnsOf(heading: Row | null, rows: readonly Row[]): Column[] {
  const width = rows.reduce((widest, { cells }) => Math.max(widest, cells.length), 0);
  const columns = Array.from({ length: width }, (_, at): Column => {
    const values = rows.map(({ cells }) => cells[at] ?? "").filter(Boolean);
    return {
      at,
      heading: nameKey(heading?.cells[at] ?? ""),
      values,
      distinct: [...new Set(values)],
    };
  });
  // Students write the cells that have their codes, so those say nothing about who sent them.
  return columns.filter(
    ({ values }) => values.length > 0 && !mostOf(values, (value) => value.includes(CODE)),
  );
}

const mostOf = (values: readonly string[], test: (value: string) => boolean): boolean =>
  2 * values.filter(test).length >= values.length;

/** Counts the known values. Returns 0 if there are too few to rule out a coincidence. */
function support(
  { distinct }: Column,
  isKnown: (value: string) => boolean,
  knownCount: number,
): number {
  const count = distinct.filter(isKnown).length;
  return 2 * count >= Math.min(distinct.length, knownCount) ? count : 0;
}

const idSupport = (column: Column, known: KnownStudents): number =>
  support(column, (value) => known.hasId(value), known.idCount);

const isRowNumber = ({ values }: Column): boolean =>
  values.every((value, at) => value === String(at + 1));

/** A class or a year is the same in many rows. */
const isDistinctive = ({ values, distinct }: Column): boolean =>
  2 * distinct.length >= values.length;

const isText = ({ values }: Column): boolean =>
  mostOf(values, (value) => /^[^\d@]*\p{L}[^\d@]*$/u.test(value));

function inferId(columns: readonly Column[], known: KnownStudents): Column | undefined {
  const candidates = columns.filter(isDistinctive);
  const [supported] = candidates
    .map((column) => ({ column, count: idSupport(column, known) }))
    .filter(({ count }) => count > 0)
    .sort(
      (a, b) =>
        b.count - a.count || b.column.distinct.join().length - a.column.distinct.join().length,
    );
  return (
    supported?.column ??
    candidates.find(({ values }) => mostOf(values, (value) => known.resemblesId(value)))
  );
}

function inferNames(columns: readonly Column[], known: KnownStudents): Column[] {
  const isName = (value: string): boolean => !value.includes("@") && known.hasNamePart(value);
  const names = columns.filter((column) => support(column, isName, known.nameCount) > 0);
  return names.length > 1 && names.some(isDistinctive)
    ? names.filter(({ distinct, values }) => distinct.length > 1 || values.length < 3)
    : names;
}

/** Accepts numbers and email addresses, but not dates or marks. */
const looksLikeId = (column: Column): boolean =>
  column.distinct.length === column.values.length &&
  column.values.every((value) => /^(\S+@\S+|[\p{L}-]*\d{3,}\p{L}*)$/u.test(value));

/** The English headings of Moodle's columns, as far as their places and values show them. */
function worksheetHeading(column: Column, known: KnownStudents): string {
  const { at, heading, values } = column;
  if (at === 0 && (heading === "ID" || !isKnownHeading(heading))) return "IDENTIFIER";
  if (isKnownHeading(heading)) return heading;

  // An anonymous worksheet has the status in place of the name.
  const hasNames =
    known.nameCount === 0
      ? isDistinctive(column)
      : values.some((value) => known.hasNamePart(value));
  if (at === 1 && isText(column) && (hasNames || column.distinct.length === values.length))
    return "FULLNAME";
  return values.every((value) => /^\S+@\S+$/.test(value)) ? "EMAILADDRESS" : heading;
}

/** Returns null if nothing shows that the rows name students. */
export function findColumns(
  heading: Row | null,
  rows: readonly Row[],
  known: KnownStudents,
  isWorksheet: boolean,
): Columns | null {
  const columns = columnsOf(heading, rows).filter(
    (column) =>
      !isRowNumber(column) || (!OTHER_HEADING.test(column.heading) && idSupport(column, known) > 0),
  );
  if (isWorksheet) for (const column of columns) column.heading = worksheetHeading(column, known);

  let names = columns.filter(
    ({ heading }) => NAME_HEADING.test(heading) || heading === CANVAS_NAME_HEADING,
  );
  const headed = ID_HEADINGS.flatMap((name) => columns.filter(({ heading }) => name.test(heading)));
  // Moodle exports a column of id numbers even if hardly any student has one.
  const isFilled = ({ values }: Column): boolean => 2 * values.length >= rows.length;
  const ids = [...headed.filter(isFilled), ...headed.filter((column) => !isFilled(column))];
  const unused = (): Column[] => columns.filter((column) => ![...ids, ...names].includes(column));

  const hasStudentNumber = ids.some(
    (column) => ID_HEADINGS[0]?.test(column.heading) && isFilled(column),
  );
  const inferred = hasStudentNumber ? undefined : inferId(unused(), known);
  if (inferred && ids.every((column) => idSupport(column, known) < idSupport(inferred, known)))
    ids.unshift(inferred);
  if (names.length === 0) names = inferNames(unused(), known);

  // Unlike a line of a chat, the row of a table has its code in a cell of its own.
  const hasCodeCells = rows.filter(({ cells }) => cells.includes(CODE)).length > 1;
  if (ids.length === 0 && names.length === 0 && !hasCodeCells) return null;
  if (ids.length === 0) ids.push(...unused().filter(looksLikeId).slice(0, 1));
  if (names.length === 0 && heading === null) {
    // Text after the code is more likely a comment.
    const codeColumns = rows.map(({ cells }) => cells.findIndex((cell) => cell.includes(CODE)));
    const end = codeColumns.find((at) => at >= 0) ?? Infinity;
    names = unused()
      .filter((column) => column.at < end && isText(column))
      .sort((a, b) => b.distinct.length - a.distinct.length || b.values.length - a.values.length)
      .slice(0, 1);
  }

  if (ids.length === 0 && names.length === 0) return null;
  return { ids: ids.map(({ at }) => at), names: names.map(({ at }) => at) };
}
