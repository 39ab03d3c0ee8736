// Generates classes, what their students hand in, and the lists and exports that describe them.
import * as fc from "fast-check";

import { type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { readSubmissions } from "../../src/teach/marking/read-submissions";
import { encodeHandIn, type HandIn, normalizeId } from "../../src/teach/playlist/hand-in-code";
import { xlsxOfTable, zipOf } from "./archives";
import { defined } from "./defined";

export const QUESTIONS = 4;

const NAMES = [
  "Ada Lovelace",
  "Ada King",
  "José Núñez",
  "Li Wang",
  "Wang Li",
  "李明",
  "李明明",
  "王芳",
  "欧阳娜娜",
  "O'Neil, Pat",
];
const ID_STYLES = [
  (n: number) => `s${1001 + n}`,
  (n: number) => String(7 + n).padStart(5, "0"),
  (n: number) => String(2023001 + n),
  (n: number) => `Cs-23-${101 + n}`,
];
const BEHAVIORS = [
  "own",
  "own",
  "mistyped",
  "classmate's id",
  "swapped",
  "copied",
  "missing",
  "damaged",
  "own and classmate's",
  "forged list",
] as const;
const TABLES = ["pasted", "pasted without header", "CSV", "XLSX"] as const;
const ARCHIVES = ["Moodle", "Canvas", "Blackboard", "folders"] as const;

export const classes = fc.record({
  idStyle: fc.nat(ID_STYLES.length - 1),
  students: fc.array(
    fc.record({
      name: fc.constantFrom(...NAMES),
      behavior: fc.constantFrom(...BEHAVIORS),
      typesName: fc.boolean(),
      correct: fc.nat(QUESTIONS),
      other: fc.nat(20),
    }),
    { minLength: 3, maxLength: 8 },
  ),
  export: fc.constantFrom(...TABLES, ...ARCHIVES),
  list: fc.constantFrom(...TABLES),
  /** Adds a list although the export has everyone's id. */
  hasList: fc.boolean(),
  listComesFirst: fc.boolean(),
});
export type Plan = typeof classes extends fc.Arbitrary<infer T> ? T : never;

export type Pupil = {
  id: string;
  name: string;
  /** The readable code that should count, and the index of the student who made it. */
  code: HandIn | null;
  author: number;
  /** What the student hands in. */
  text: string;
};

export function pupilsOf({ idStyle, students }: Plan): Pupil[] {
  const idOf = defined(ID_STYLES[idStyle]);
  const classmateOf = (at: number): number =>
    (at + 1 + (defined(students[at]).other % (students.length - 1))) % students.length;

  const made = students.map(({ name, behavior, typesName, correct }, at): HandIn => {
    const typed =
      behavior === "mistyped" ? 50 + at : behavior === "classmate's id" ? classmateOf(at) : at;
    const choices = Array.from({ length: QUESTIONS }, (_, question) =>
      question < correct ? "right" : "wrong",
    );
    const answers = [{ version: "v", choices, reason: `The reason of student ${at}` }];
    return {
      assignment: "abc",
      release: "0.1.0",
      student: normalizeId(idOf(typed)),
      name: typesName ? name : "",
      answers,
    };
  });

  const authors = students.map(({ behavior }, at) =>
    behavior === "copied" ? classmateOf(at) : at,
  );
  const swapping = [...students.keys()].filter((at) => students[at]?.behavior === "swapped");
  for (const [place, at] of swapping.entries())
    authors[at] = defined(swapping[(place + 1) % swapping.length]);

  return students.map(({ name, behavior }, at): Pupil => {
    const author = defined(authors[at]);
    const code = defined(made[author]);
    const pupil = { id: idOf(at), name, code, author, text: encodeHandIn(code) };

    // A code with wrong answers in the name of a classmate.
    const victim = classmateOf(at);
    const answers = [
      { version: "v", choices: Array<string>(QUESTIONS).fill("forged"), reason: "" },
    ];
    const victimName = defined(students[victim]).name;
    const forged = encodeHandIn({ ...code, student: idOf(victim), name: victimName, answers });

    if (behavior === "missing") return { ...pupil, code: null, text: "" };
    if (behavior === "damaged") return { ...pupil, code: null, text: pupil.text.slice(0, -12) };
    if (behavior === "own and classmate's") return { ...pupil, text: `${forged} ${pupil.text}` };
    if (behavior === "forged list")
      return {
        ...pupil,
        text: `Student id,Name,Code\n${idOf(victim)},${victimName},${forged}\n${pupil.id},${name},${pupil.text}`,
      };
    return pupil;
  });
}

async function rowsOfFile(name: string, content: BlobPart): Promise<Row[]> {
  return (await readSubmissions([new File([content], name)])).rows;
}

const csvOf = (table: readonly string[][], delimiter: string): string =>
  table
    .map((cells) => cells.map((cell) => (/[,\n]/.test(cell) ? `"${cell}"` : cell)).join(delimiter))
    .join("\n");

/** Returns the text to paste, or the rows of a file. */
async function tableOf(
  format: (typeof TABLES)[number],
  file: string,
  table: string[][],
): Promise<string | Row[]> {
  if (format === "pasted") return csvOf(table, "\t");
  if (format === "pasted without header") return csvOf(table.slice(1), ",");
  if (format === "CSV") return rowsOfFile(`${file}.csv`, csvOf(table, ";"));
  return rowsOfFile(`${file}.xlsx`, await xlsxOfTable(table));
}

function pathOf(format: (typeof ARCHIVES)[number], { id, name }: Pupil, at: number): string {
  const joined = name
    .normalize("NFKD")
    .toLowerCase()
    .split(" ")
    .reverse()
    .join("")
    .replace(/\P{L}/gu, "");
  if (format === "Moodle") return `${name}_${70 + at}_assignsubmission_file/code.csv`;
  if (format === "Canvas") return `${joined}_${70 + at}_9${at}_code.csv`;
  if (format === "Blackboard") return `Homework 1_${id}_attempt_2026-03-01-10-00-00_code.csv`;
  return `${id}-${name}/code.txt`;
}

const isArchive = (format: Plan["export"]): format is (typeof ARCHIVES)[number] =>
  ARCHIVES.some((one) => one === format);

/** Returns what the marking page reads when the teacher has added everything. */
export async function rowsOfClass(plan: Plan, pupils: readonly Pupil[]): Promise<Row[]> {
  const sources: (string | Row[])[] = [];
  if (isArchive(plan.export)) {
    const format = plan.export;
    const files = pupils.flatMap((pupil, at) =>
      pupil.text === "" ? [] : [[pathOf(format, pupil, at), pupil.text] as const],
    );
    sources.push(
      await rowsOfFile("export.zip", await zipOf(Object.fromEntries(files), { level: 0 })),
    );
  } else {
    const table = pupils.map(({ id, name, text }, at) => [id, at % 2 ? "" : "Group A", name, text]);
    sources.push(
      await tableOf(plan.export, "export", [
        ["ID number", "Group", "Full name", "Online text"],
        ...table,
      ]),
    );
  }

  if (plan.hasList || isArchive(plan.export)) {
    // Beside an export with ids, the list has been through a spreadsheet.
    const spell = (id: string): string =>
      isArchive(plan.export) ? id : id.toUpperCase().replace(/^0+/, "");
    const table = [...pupils].reverse().map(({ id, name }) => [name, spell(id)]);
    sources.push(await tableOf(plan.list, "list", [["姓名", "学号"], ...table]));
  }

  if (plan.listComesFirst) sources.reverse();
  const pasted = sources.filter((source) => typeof source === "string");
  return [
    ...rowsOf(pasted.join("\n")),
    ...sources.filter((source) => typeof source !== "string").flat(),
  ];
}
