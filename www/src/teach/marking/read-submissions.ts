// Reads the rows of the files that a teacher adds: text, tables, documents and archives of them.
import { type FileText, readTextFile } from "../../engine/model/storage/run-file";
import { groupBy } from "../../engine/model/group-by";
import { unwrapSavedPage } from "../../engine/model/storage/saved-page";
import { t } from "../../i18n/t.svelte";
import { type LegacyText, legacyText } from "../../ui/choose-encoding";
import { EncodingChoices, NoEncodingError } from "./encoding-choices";
import {
  SizeBudget,
  DEPTH_MAX,
  ENTRIES_MAX,
  LimitError,
  LINES_MAX,
  MARKING_SIZE_MAX,
  MIB,
  TEXT_SIZE_MAX,
  UNPACKED_SIZE_MAX,
} from "./size-budget";
import { ownerFinder } from "./student-from-path";
import { isMarkingFile, parseMarking, type SavedMarking } from "./marking-file";
import { isHeading } from "./table-columns";
import { appendRows, claimsOf, type Finding, type Row, rowsOf } from "./find-codes-in-rows";
import type { Member } from "./zip";

/** The rows of one file or worksheet. Unless it lists a class, they become a single row. */
type Content = { path: string; rows: Row[]; isList: boolean };

const TABLE = /\.(csv|tsv|xlsx?|ods)$/i;
const TEXT = /\.(csv|tsv|txt|md|html?)$/i;
const UNSUPPORTED =
  /\.(png|jpe?g|gif|bmp|webp|heic|tiff?|[ew]mf|pdf|mp[34]|mov|pptx?|rar|7z|t?gz)$/i;
const SYSTEM_FILE = /(^|\/)(__MACOSX\/|\._|\.DS_Store$|Thumbs\.db$|desktop\.ini$)/;

/** Enough bytes for the name of the format, also in UTF-16. */
const MARKING_HEAD_SIZE = 80;

const wholeFile = (file: string, findings: Finding[], label = file): Row => ({
  file,
  line: null,
  label,
  delimiter: "",
  cells: [],
  findings,
});

const failed = (
  path: string,
  is: "unsupported" | "binary" | "unreadable" | "tooLarge" | "nestedMarking",
): Content[] => [{ path, rows: [wholeFile(path, [{ is }])], isList: false }];

function contentOf(path: string, text: string, isTable: boolean, budget: SizeBudget): Content[] {
  if (text.split(/[\r\n]+|<\/(?:tr|Row)>/i, LINES_MAX + 1).length > LINES_MAX)
    return failed(path, "tooLarge");
  const rows = rowsOf(text, path);
  const students = rows.flatMap(claimsOf).map(({ id, name }) => id || name);
  const isFilled = ({ cells, label }: Row): boolean =>
    label !== "" && cells.filter(Boolean).length > 1;
  // Excel saves a table as "Unicode Text" in a .txt file.
  const hasTable = rows.some(isHeading) || rows.every(({ delimiter }) => delimiter === "\t");
  // A student's own file may have several codes, or be a spreadsheet with nothing but the code.
  const isList = path.includes("/")
    ? new Set(students).size > 1 || (isTable && rows.filter(isFilled).length > 1)
    : students.length > 1 || (rows.length > 1 && (isTable || (students.length === 0 && hasTable)));
  if (isList) budget.spend(rows.length, 0);
  return [
    { path, rows: isList ? rows : rows.filter(({ findings }) => findings.length > 0), isList },
  ];
}

/** Asks for an encoding only if the text may be a class list. Codes are the same in all of them. */
async function textOf(
  path: string,
  { text, legacyBytes }: FileText,
  encodings: EncodingChoices,
): Promise<string> {
  if (!legacyBytes) return text;
  const isTable = TABLE.test(path);
  const [{ rows = [], isList = false } = {}] = contentOf(path, text, isTable, new SizeBudget());
  // A list may be unrecognizable until its headings are decoded.
  const mayBeList = isList || (rows.length === 0 && (isTable || !path.includes("/")));
  if (!mayBeList) return text;

  // The teacher's lists may come from different programs. The students' files share one question.
  const students = new Set(rows.flatMap(claimsOf).map(({ id, name }) => id || name));
  const isClassList = isList && students.size !== 1 && path.split("/").length <= 2;
  return encodings.decode(isClassList ? path : "/texts", path, legacyText(legacyBytes));
}

async function readArchive(
  path: string,
  archive: Blob,
  budget: SizeBudget,
  encodings: EncodingChoices,
  depth: number,
): Promise<Content[]> {
  if (depth > DEPTH_MAX) throw new LimitError();

  const [{ membersOf }, { officeText }] = await Promise.all([
    import("./zip"),
    import("./office-documents"),
  ]);

  const members: Member[] = [];
  const decodeName = (name: LegacyText) => encodings.decode("/names", path, name);
  for await (const member of membersOf(archive, decodeName)) {
    budget.spend(1, 0);
    if (!SYSTEM_FILE.test(member.name)) members.push(member);
  }

  const parts = await officeText(members, budget);
  const filled = parts?.filter(({ text }) => text.trim() !== "") ?? [];
  const contents = filled.flatMap(({ name, text }) =>
    contentOf(filled.length > 1 ? `${path} [${name}]` : path, text, TABLE.test(path), budget),
  );

  const sorted = parts ? [] : members.sort((a, b) => (a.name < b.name ? -1 : 1));
  // The sizes in the archive's directory are checked before anything is unpacked.
  for (const { name, size } of sorted) if (!UNSUPPORTED.test(name)) budget.spend(0, size);
  for (const [index, { name, read }] of sorted.entries()) {
    // Of the folders, only an empty one is a row: its student has submitted nothing.
    if (name.endsWith("/") && sorted[index + 1]?.name.startsWith(name)) continue;
    contents.push(...(await readFile(`${path}/${name}`, read, budget, encodings, depth)));
  }

  return contents.length > 0 ? contents : [{ path, rows: [], isList: false }];
}

async function readFile(
  path: string,
  read: () => Blob | Promise<Blob>,
  budget: SizeBudget,
  encodings: EncodingChoices,
  depth: number,
): Promise<Content[]> {
  if (UNSUPPORTED.test(path)) return failed(path, "unsupported");
  try {
    const blob = await read();
    const magic = await blob.slice(0, 4).text();
    if (["PK\x03\x04", "PK\x05\x06"].includes(magic))
      return await readArchive(path, blob, budget, encodings, depth + 1);
    const page = /\.html?$/i.test(path) ? await unwrapSavedPage(new File([blob], path)) : blob;
    const file = await readTextFile(page, TEXT_SIZE_MAX);
    if ("text" in file && isMarkingFile(file.text)) return failed(path, "nestedMarking");
    if ("text" in file)
      return contentOf(path, await textOf(path, file, encodings), TABLE.test(path), budget);
    const errors = {
      "too-large": "tooLarge",
      binary: TEXT.test(path) ? "binary" : "unsupported",
      unreadable: "unreadable",
    } as const;
    return failed(path, errors[file.error]);
  } catch (error) {
    if (error instanceof LimitError || error instanceof NoEncodingError) throw error;
    return failed(path, "unreadable");
  }
}

/** Returns null for any other file. One in a folder could be a student's, and must not set marks. */
async function readMarking(file: File): Promise<ReturnType<typeof parseMarking> | null> {
  const head = await readTextFile(file.slice(0, MARKING_HEAD_SIZE));
  if (file.webkitRelativePath || !("text" in head) || !isMarkingFile(head.text)) return null;
  const whole = await readTextFile(file, MARKING_SIZE_MAX);
  return "text" in whole ? parseMarking(whole.text) : "damaged";
}

/** Every file gives at least one row, or an error. The rows include those of the `markings`. */
export async function readSubmissions(
  files: readonly File[],
): Promise<{ rows: Row[]; markings: SavedMarking[]; errors: string[]; notes: string[] }> {
  const encodings = new EncodingChoices();
  const markings: SavedMarking[] = [];
  const contents: Content[] = [];
  const errors: string[] = [];
  for (const file of files) {
    const name = file.webkitRelativePath || file.name;
    if (SYSTEM_FILE.test(name)) continue;
    try {
      const marking = await readMarking(file);
      if (typeof marking === "string") errors.push(t(`mark.file.${marking}`, { name }));
      else if (marking) markings.push(marking);
      else contents.push(...(await readFile(name, () => file, new SizeBudget(), encodings, 0)));
    } catch (error) {
      const sizes = { size: UNPACKED_SIZE_MAX / MIB, text: TEXT_SIZE_MAX / MIB };
      errors.push(
        error instanceof NoEncodingError
          ? t("input.failed", { name, reason: t("input.no-encoding") })
          : t("rows.refused", { name, ...sizes, entries: ENTRIES_MAX, depth: DEPTH_MAX }),
      );
    }
  }

  // Each archive or folder has a structure of its own, whatever was added together with it.
  const rows = [...groupBy(contents, ({ path }) => path.split("/")[0] ?? "").values()].flatMap(
    (group) => {
      const ownerOf = ownerFinder(
        group.map(({ path, rows }) => ({ path, claims: rows.flatMap(claimsOf) })),
      );
      return group.flatMap(({ path, rows, isList }) => {
        const { label, isCertain } = ownerOf(path);
        // A table that a student hands in must not speak for the classmates whom it names.
        if (isList && !isCertain) return rows;
        return wholeFile(
          path,
          rows.flatMap(({ findings }) => findings),
          label,
        );
      });
    },
  );
  const saved = markings.map((marking) => marking.rows);
  return { rows: [...saved, rows].reduce(appendRows), markings, errors, notes: encodings.notes };
}
