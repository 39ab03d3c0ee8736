// Reads whom each list, export and archive names. A row that names no student is in no source.
import { groupBy } from "../../engine/model/group-by";
import { type Claim, claimsOf, CODE, exportOf, isLink, type Row } from "./find-codes-in-rows";
import { KnownStudents } from "./known-students";
import { accountIn, isWorksheet, isWorksheetHeading } from "./moodle-worksheet";
import { containsName, idKey, nameKey, namesConflict } from "./names-and-ids";
import { type Named, studentFromLabel } from "./student-from-label";
import { lmsOwnerOf } from "./student-from-path";
import { type Columns, findColumns, hasSeveralStudents, isHeading } from "./table-columns";
import { isRounded } from "./table-defects";

/** A student as one source describes them. The id or the name may be empty. */
export type Person = Named & {
  /** Further ids, such as an email address. */
  aliases: string[];
  /** The LMS's own number in a path. Rows with different numbers are different students. */
  account: string;
  /** The first cell in Moodle's grading worksheet, such as `Participant 71`. Otherwise empty. */
  identifier: string;
  rows: Row[];
};

/** In a `table`, the ids and names are exact. In `labels`, they were found in other text. */
export type Source = {
  is: "table" | "labels";
  file: string;
  heading: Row | null;
  people: Person[];
};

type Table = { heading: Row | null; rows: Row[] };

const personOf = (row: Row, named: Named): Person => ({
  ...named,
  aliases: [],
  account: "",
  identifier: "",
  rows: [row],
});

/** Canvas's row of maximum points, and the row that sums up a spreadsheet. */
const SUMMARY = /^(POINTSPOSSIBLE|TOTAL|(OVERALL)?AVERAGE|合计|总计|平均分?)$/;

const hasDigit = (text = ""): boolean => /\d/.test(text);

/** Pasted text can have other lines after a table, or another table without a header. */
function continuesTable({ heading, rows: [first] }: Table, row: Row): boolean {
  if (row.delimiter !== heading?.delimiter) return false;
  if (row.delimiter === "") return row.findings.length === 0;
  if (!first || row.cells.length === heading.cells.length || row.cells[0] === "") return true;
  return hasDigit(row.cells[0]) === hasDigit(first.cells[0]);
}

/** Splits the lines of one file into tables, and lines of free text. */
function splitTables(lines: readonly Row[]): { tables: Table[]; free: Row[] } {
  const headed: Table[] = [];
  let others: Row[] = [];
  for (const [at, row] of lines.entries()) {
    const table = headed.at(-1);
    if (isHeading(row) || (!table && isWorksheetHeading(row, lines[at + 1]))) {
      // The lines above a file's header are its title.
      if (!table && row.file !== "") others = others.filter(({ findings }) => findings.length > 0);
      headed.push({ heading: row, rows: [] });
    } else if (table && continuesTable(table, row)) {
      table.rows.push(row);
    } else {
      others.push(row);
    }
  }

  const delimited = others.filter(({ delimiter }) => delimiter !== "");
  // Two pasted tables may have their ids in different columns.
  const layouts = groupBy(
    delimited,
    ({ file, delimiter, cells }) => file || `${delimiter}${hasDigit(cells[0])}`,
  );
  return {
    tables: [...headed, ...Array.from(layouts.values(), (rows) => ({ heading: null, rows }))],
    free: others.filter(({ delimiter }) => delimiter === ""),
  };
}

function readTable(
  { heading, rows }: Table,
  { ids, names }: Columns,
  hasIdentifiers: boolean,
): Person[] {
  const cellOf = ({ cells }: Row, at: number | undefined): string => {
    const cell = cells[at ?? -1] ?? "";
    return cell.includes(CODE) || nameKey(cell) === "" || isRounded(cell) ? "" : cell;
  };
  const isNumbered = 2 * rows.filter((row) => hasDigit(cellOf(row, ids[0]))).length > rows.length;

  return rows.flatMap((row) => {
    const [id = "", ...others] = ids.map((at) => cellOf(row, at));
    const name = names
      .map((at) => cellOf(row, at))
      .filter(Boolean)
      .join(" ");
    const aliases = others.filter(Boolean);
    if (id === "" && name === "" && aliases.length === 0) return [];

    // A table may have a header that was not recognized.
    const isCaption =
      SUMMARY.test(nameKey(name || cellOf(row, 0))) ||
      (!heading && isNumbered && id !== "" && !hasDigit(id));
    if (isCaption && row.findings.length === 0) return [];
    const identifier = hasIdentifiers && accountIn(row.cells[0]) ? cellOf(row, 0) : "";
    return { ...personOf(row, { id, name }), aliases, identifier };
  });
}

/** Reads the student of a row in an archive, if a folder or the LMS's naming scheme gives one. */
function readFolder(row: Row, known: KnownStudents): Person | null {
  const lms = lmsOwnerOf(row.label, row.file);
  if (lms?.id) return personOf(row, { id: lms.id, name: "" });
  // Some sites put the id before the name.
  if (lms)
    return { ...personOf(row, studentFromLabel(`${lms.name} `, known)), account: lms.account };

  const isFolder = row.label !== row.file && !row.file.endsWith(`/${row.label}`);
  if (isFolder || /\/.*\.zip$/i.test(row.file))
    return personOf(row, studentFromLabel(row.label, known));
  return null;
}

/**
 * Reads the names of single files, or lines of text. Students write these themselves, so one counts
 * only if it names someone other than its code does, or if there is no code.
 */
function readLabels(rows: readonly Row[], known: KnownStudents): Person[] {
  const labeled = rows
    .filter(
      ({ label, findings }) => label !== "" && !(findings.length > 0 && findings.every(isLink)),
    )
    .map((row) => ({ row, ...studentFromLabel(row.label, known) }));
  const namesStudents = (some: typeof labeled): boolean => {
    const count = some.filter(({ id, name }) => id !== "" || known.hasNameIn(name)).length;
    return count > 0 && 2 * count >= some.length;
  };
  // A chat has a name before each code, but its other lines are not a class list.
  const isSubmission = ({ row }: { row: Row }): boolean =>
    row.line === null || row.findings.length > 0;
  const others = labeled.filter((one) => !isSubmission(one));
  const hasNamedSubmissions = namesStudents(labeled.filter(isSubmission));
  const isList = namesStudents(others) && others.length > 1;

  return labeled.flatMap((one) => {
    const { row, id, name } = one;
    const repeats = (claim: Claim): boolean =>
      id ? idKey(id) === idKey(claim.id) : containsName(name, claim.name);
    if (claimsOf(row).some(repeats)) return [];

    const isNamed = isSubmission(one)
      ? hasNamedSubmissions
      : isList && (id !== "" || others.every((other) => other.id === ""));
    const isKnown = id !== "" ? known.hasId(id) : isSubmission(one) && known.hasNameIn(name);
    return (isNamed || isKnown) && (id !== "" || name !== "") ? personOf(row, { id, name }) : [];
  });
}

/** Joins the rows of one student: several files, or several attempts. A name is not enough. */
function joinRows(people: readonly Person[]): Person[] {
  const keyOf = ({ id, account, aliases, rows: [row] }: Person, at: number): string => {
    if (account) return `account ${account}`;
    if (id || aliases.length > 0) return `id ${idKey(id)} ${aliases.map(idKey).join(" ")}`;
    return row?.line === null ? `folder ${row.label}` : `line ${at}`;
  };
  const joined = new Map<string, Person[]>();
  for (const [at, person] of people.entries()) {
    const key = keyOf(person, at);
    const earlier = joined.get(key) ?? [];
    const same = earlier.find(({ name }) => !namesConflict(name, person.name));
    if (same) same.rows.push(...person.rows);
    else joined.set(key, [...earlier, person]);
  }
  return [...joined.values()].flat();
}

/** `typed` has the students in the codes, and `known` may also have those in tables. */
function readSources(rows: readonly Row[], typed: KnownStudents, known: KnownStudents): Source[] {
  const sources: Source[] = [];
  const lines = rows.filter(({ line }) => line !== null);
  for (const [file, own] of groupBy(lines, ({ file }) => file)) {
    const { tables, free } = splitTables(own);
    for (const table of tables) {
      const { heading } = table;
      // The page reports such a table. As free text, each row would name a mixture of students.
      if (heading && hasSeveralStudents(heading)) continue;

      const hasIdentifiers = isWorksheet(table.rows, typed);
      const columns = findColumns(heading, table.rows, known, hasIdentifiers);
      if (!columns) {
        free.push(...table.rows);
        continue;
      }
      const people = joinRows(readTable(table, columns, hasIdentifiers));
      sources.push({ is: "table", file, heading, people });
    }
    sources.push({ is: "labels", file, heading: null, people: joinRows(readLabels(free, known)) });
  }

  // Files that were added one by one are read as one folder.
  const files = rows.filter(({ line }) => line === null);
  for (const [file, own] of groupBy(files, (row) =>
    row.file.includes("/") ? exportOf(row) : "",
  )) {
    const folders = own.map((row) => readFolder(row, known));
    const single = readLabels(
      own.filter((_, at) => folders[at] === null),
      known,
    );
    const people = [...folders.filter((person) => person !== null), ...single];
    sources.push({ is: "labels", file, heading: null, people: joinRows(people) });
  }
  return sources.filter(({ people }) => people.length > 0);
}

export function findSources(rows: readonly Row[]): Source[] {
  const claims = rows.flatMap(claimsOf);
  const typed = new KnownStudents(claims);
  // A table that the codes explain can in turn explain another, or the names of folders.
  const tables = readSources(rows, typed, typed).filter(({ is }) => is === "table");
  const listed = tables.flatMap(({ people }) => people);
  return readSources(rows, typed, new KnownStudents([...claims, ...listed]));
}
