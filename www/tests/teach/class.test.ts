// Who is credited with a code: the rows of a class, their disagreements, and the teacher's decisions.
import { beforeEach, describe, expect, test } from "vitest";

import { convertOldStorage } from "../../src/app/convert-old-storage";
import { readStored, writeStored } from "../../src/engine/model/storage/browser-storage";
import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { type Member, membersOf } from "../../src/teach/marking/class-members";
import { type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { readSubmissions } from "../../src/teach/marking/read-submissions";
import { loadReassignments, NO_STUDENT, reassign } from "../../src/teach/marking/reassignments";
import type { Submission } from "../../src/teach/marking/submissions";
import { encodeHandIn } from "../../src/teach/playlist/hand-in-code";
import { t } from "../../src/i18n/t.svelte";
import { xlsxOfTable, zipOf } from "../support/archives";
import { defined } from "../support/defined";
import { openTab } from "../support/tabs";

beforeEach(() => void openTab());

/** The answer shows whose work a code is. */
const codeOf = (student: string, name: string, work: string, assignment = "abc"): string =>
  encodeHandIn({
    assignment,
    release: "0.1.0",
    student,
    name,
    answers: [{ version: "v", choices: [work], reason: "" }],
  });
const ADA = codeOf("s1001", "Ada Lovelace", "a");
const BOB = codeOf("s1002", "Bob Stone", "b");
const LIST = "Student id,Name\ns1001,Ada Lovelace\ns1002,Bob Stone";

const classOf = (rows: readonly Row[]): Member[] =>
  membersOf(ledgerOf(rows, loadReassignments()), ["abc"]);

/** Each student as `id|name|work`, with `!` if the teacher is asked to check. */
const summary = (rows: readonly Row[]): string[] =>
  classOf(rows).map(({ id, name, code, doubts }) => {
    return `${id}|${name}|${code?.answers[0]?.choices[0] ?? ""}${doubts.length > 0 ? "!" : ""}`;
  });

const read = async (...files: File[]): Promise<Row[]> => (await readSubmissions(files)).rows;
const zip = async (files: Record<string, string>): Promise<Row[]> =>
  read(new File([await zipOf(files)], "export.zip"));
const moodle = (files: Record<string, string>): Promise<Row[]> =>
  zip(
    Object.fromEntries(
      Object.entries(files).map(([owner, text]) => [`${owner}_assignsubmission_file/a.txt`, text]),
    ),
  );

describe("a row that disagrees with its code", () => {
  const FORMATS: ((id: string, name: string, code: string) => string)[] = [
    (id, name, code) => `${id},${name},${code}`,
    (id, name, code) => `${code}\t${name}\t${id}`,
    (id, name, code) => `${id} ${name}: ${code}`,
  ];

  test.each([
    ["a classmate's id", codeOf("s1001", "Bob Stone", "b")],
    ["an unused id", codeOf("s1020", "Bob Stone", "b")],
    ["a classmate's id and name", codeOf("s1001", "Ada Lovelace", "b")],
    ["a classmate's id and no name", codeOf("s1001", "", "b")],
    ["the name as its id", codeOf("Bob", "s1002", "b")],
  ])("is credited if the code has %s", (_, code) => {
    for (const line of FORMATS) {
      const rows = rowsOf(
        `${line("s1001", "Ada Lovelace", ADA)}\n${line("s1002", "Bob Stone", code)}`,
      );
      expect(summary(rows)).toEqual(["s1001|Ada Lovelace|a", "s1002|Bob Stone|b!"]);
    }
  });

  test.each([
    ["swapped codes", BOB, ADA, ["b!", "a!"]],
    ["a copy", ADA, ADA, ["a!", "!"]],
    ["a classmate's name", ADA, codeOf("s1002", "Ada Lovelace", "b"), ["a", "b!"]],
    [
      "a copy of a mistyped code",
      ...Array(2).fill(codeOf("s1010", "Ada Lovelace", "a")),
      ["a!", "!"],
    ],
    ["a code that names neither", ...Array(2).fill(codeOf("s1010", "", "a")), ["a!", "a!"]],
    ["a code that names both", ...Array(2).fill(codeOf("s1001", "Bob Stone", "b")), ["b!", "b!"]],
    ["a second code under another id", ADA, `${codeOf("s1001", "", "x")} ${BOB}`, ["a", "b!"]],
    ["the word name", "name", BOB, ["", "b"]],
    ["another assignment's code", codeOf("s1001", "", "x", "other"), BOB, ["!", "b"]],
  ] as [string, string, string, string[]][])("is reported for %s", (_, first, second, expected) => {
    const rows = rowsOf(
      `Student id,Name,Text\ns1001,Ada Lovelace,${first}\ns1002,Bob Stone,${second}`,
    );
    expect(summary(rows)).toEqual([
      `s1001|Ada Lovelace|${expected[0]}`,
      `s1002|Bob Stone|${expected[1]}`,
    ]);
  });

  test("is named in the remark of its own student only", () => {
    const rows = rowsOf(
      `s1001,Ada Lovelace,${ADA}\ns1002,Bob Stone,${codeOf("s1001", "Bob", "b")}`,
    );
    expect(classOf(rows).map(({ remarks }) => remarks)).toEqual([
      [],
      [
        t("mark.mismatch", {
          row: `${t("rows.line", { line: 2 })} (s1002 · Bob Stone)`,
          student: "S1001 Bob",
        }),
      ],
    ]);
  });
});

describe("a bare code", () => {
  const MISTAKEN = codeOf("s1001", "Bob Stone", "b");

  test.each([
    [`${ADA}\n${BOB}\n${ADA}`, ["S1001|Ada Lovelace|a", "S1002|Bob Stone|b"]],
    [`Hello, Professor\n${ADA}\nThanks\nAda Lovelace`, ["S1001|Ada Lovelace|a"]],
    [
      `2026-03-01 10:02 ${codeOf("1001", "", "a")}\n2026-03-01 10:03 ${codeOf("1002", "", "b")}`,
      ["1001||a", "1002||b"],
    ],
    [`${ADA}\n${MISTAKEN}`, ["|Ada Lovelace|a!", "|Bob Stone|b!"]],
    [`${LIST}\n${ADA}\n${MISTAKEN}`, ["s1001|Ada Lovelace|a", "s1002|Bob Stone|b!"]],
    [`${codeOf("s1001", "", "x")}\n${ADA}`, ["S1001|Ada Lovelace|a!"]],
    [
      `${LIST}\n${codeOf("s1003", "Eve", "e")}`,
      ["s1001|Ada Lovelace|", "s1002|Bob Stone|", "S1003|Eve|e!"],
    ],
    [
      `s1001,Ada Lovelace,${ADA}\n${codeOf("s1001", "Ada Lovelace", "x")}`,
      ["s1001|Ada Lovelace|a!"],
    ],
    [
      `s1001,Ada Lovelace,${ADA.slice(0, -9)}\ns1002,Bob Stone,${BOB}\n${ADA}`,
      ["s1001|Ada Lovelace|a!", "s1002|Bob Stone|b"],
    ],
    [`s1001 Ada Lovelace\ns1002 Bob Stone\n${BOB}`, ["s1001|Ada Lovelace|", "s1002|Bob Stone|b"]],
  ])("goes by its own id and name in text %#", (text, expected) => {
    expect(summary(rowsOf(text))).toEqual(expected);
  });

  test("is not merged with another in a file of the same name", async () => {
    const rows = await zip({
      "S1001-Homework.code.txt": ADA,
      "S1001-Homework.code (1).txt": MISTAKEN,
    });
    expect(summary([...rowsOf(LIST), ...rows])).toEqual([
      "s1001|Ada Lovelace|a",
      "s1002|Bob Stone|b!",
    ]);
  });

  test("yields to the id in the name of its file", async () => {
    const rows = await read(
      new File([ADA], "s1001.txt"),
      new File([codeOf("s1001", "", "b")], "s1002.txt"),
    );
    expect(summary(rows)).toEqual(["s1001|Ada Lovelace|a", "s1002||b!"]);
  });
});

describe("a table", () => {
  test.each([
    [
      `序号;姓名;学号\n1;王芳;2023002;未交\n2;李明;2023001;${codeOf("2023001", "", "l")}`,
      ["2023001|李明|l", "2023002|王芳|"],
    ],
    [
      `Eve,Li,e@x.org,s1009,\nAda,Lovelace,ada@x.org,s1001,${ADA}`,
      ["s1001|Ada Lovelace|a", "s1009|Eve Li|"],
    ],
    [`Name, Id\nTotal,\n "Lovelace, Ada", s1001\n${ADA}`, ["s1001|Lovelace, Ada|a"]],
    [`Eve,\nAda Lovelace,${ADA}`, ["S1001|Ada Lovelace|a", "|Eve|"]],
    [
      `Username,Text\nalovelace,${codeOf("ALovelace", "", "a")}\nbstone,`,
      ["alovelace||a", "bstone||"],
    ],
    [
      `ID,Email,Name,Text\n1,s1001@x.org,Ada,${ADA}\n2,s1001@x.org,Ada,${ADA}`,
      ["s1001@x.org|Ada|a"],
    ],
    [
      `Student,ID,SIS User ID\nPoints Possible,,\n"Lovelace, Ada",11,s1001\n${ADA}`,
      ["s1001|Lovelace, Ada|a"],
    ],
    [
      `Id,Name,Text\n07,Ada,${codeOf("07", "", "a")}\n7,Bob,${codeOf("7", "", "b")}`,
      ["07|Ada|a", "7|Bob|b"],
    ],
    [
      `学号,姓名,作业\ns1001,Ada Lovelace,${ADA}\ns1001,Bob Stone,${BOB}`,
      ["s1001|Ada Lovelace|a!", "s1001|Bob Stone|b!"],
    ],
  ])("names its students in layout %#", (text, expected) => {
    expect(summary(rowsOf(text))).toEqual(expected);
  });

  test("in XLSX keeps its columns beside empty cells, and its title is not a student", async () => {
    const table = [
      ["2023级1班"],
      ["班级", "学号", "姓名"],
      ["", "1001", "李明"],
      ["1班", "1002", "王芳"],
    ];
    const rows = await read(new File([await xlsxOfTable(table)], "名单.xlsx"));
    expect(summary([...rows, ...rowsOf(codeOf("1002", "", "w"))])).toEqual([
      "1001|李明|",
      "1002|王芳|w",
    ]);
  });

  test("that release 23c4f9b2 kept in the tab is still read", () => {
    const old = rowsOf(`${LIST}\ns1003,Eve,${codeOf("s1003", "", "e")}`, "a.csv").map(
      ({ file, line, label, findings }) => ({ file, line, label, findings, isNamed: true }),
    );
    writeStored("tab", "zablab.codes.files", old);
    convertOldStorage();

    const stored = readStored<Row[]>("tab", "zablab.codes.files", Array.isArray) ?? [];
    expect(summary(stored)).toEqual(["s1001|Ada Lovelace|", "s1002|Bob Stone|", "s1003|Eve|e"]);
  });
});

describe("several sources", () => {
  const LI = codeOf("2023001", "李明", "a");
  const NAMESAKES = "学号,姓名\n2023001,李明\n2023002,李明";

  test("give one row for each student, in any order", async () => {
    const archive = await moodle({
      "Ada Lovelace_71": ADA,
      "Stone Bob_72": ADA,
      "Eve Li_73": ADA.slice(0, -20),
    });
    const list = rowsOf(`${LIST}\ns1003,Eve Li\ns1004,Dan Wu`, "list.csv");
    const emails = rowsOf("Name,Email\nDan Wu,dan@x.org\nAda Lovelace,ada@x.org", "emails.csv");
    for (const sources of [
      [archive, list, emails],
      [emails, list, archive],
    ]) {
      expect(summary(sources.flat())).toEqual([
        "s1001|Ada Lovelace|a!",
        "s1002|Bob Stone|!",
        "s1003|Eve Li|!",
        "s1004|Dan Wu|",
      ]);
    }
    const statuses = ledgerOf(list.concat(archive)).entries.map(({ status }) => status);
    expect(statuses.join(" ")).toBe("heading listed listed listed none read damaged copied");
  });

  test("keep the export's spelling of an id, and the zeros that a spreadsheet has dropped", () => {
    const exported = rowsOf(`Id,Text\ns1001,${ADA}\n42,${codeOf("042", "", "z")}`, "export.csv");
    expect(summary([...rowsOf("学号,姓名\nS1001,Ada\n0042,Zoe"), ...exported])).toEqual([
      "0042|Zoe|z",
      "s1001|Ada|a",
    ]);
  });

  test("do not take two student numbers with one name for one student", () => {
    const rows = [
      ...rowsOf("学号,姓名\n2023002,李明", "2班.csv"),
      ...rowsOf(`学号,姓名,作业\n2023001,李明,${LI}`, "1班.csv"),
    ];
    expect(summary(rows)).toEqual(["2023001|李明|a", "2023002|李明|"]);
  });

  test.each([
    ["their own ids", codeOf("2023002", "李明", "b"), ["a!", "b!"]],
    ["a mistyped id", codeOf("2023020", "李明", "b"), ["a!", "b!"]],
    ["one code", LI, ["a!", "!"]],
    ["one id", codeOf("2023001", "李明", "b"), ["!", "!"]],
  ])("have namesakes who hand in %s", async (_, second, expected) => {
    const archive = await moodle({ 李明_72: LI, 李明_71: second });
    expect(summary([...rowsOf(NAMESAKES), ...archive])).toEqual([
      `2023001|李明|${expected[0]}`,
      `2023002|李明|${expected[1]}`,
    ]);
  });

  test("tell namesakes apart by Moodle's grading worksheet", async () => {
    const archive = await moodle({ 李明_71: LI, 李明_72: codeOf("2023001", "李明", "b") });
    const sheet =
      "Identifier,Full name,ID number\nParticipant 72,李明,2023002\nParticipant 71,李明,2023001";
    expect(summary([...archive, ...rowsOf(sheet)])).toEqual(["2023001|李明|a", "2023002|李明|b!"]);
  });

  test("match an anonymous export by its codes", async () => {
    const archive = await moodle({ Participant_71: BOB, Participant_72: ADA });
    expect(summary([...rowsOf(LIST), ...archive])).toEqual([
      "s1001|Ada Lovelace|a!",
      "s1002|Bob Stone|b!",
    ]);
  });

  test("are not needed for the typed ids, unless these may be a classmate's", async () => {
    expect(summary(await moodle({ "Ada Lovelace_71": ADA, "Bob Stone_72": BOB }))).toEqual([
      "S1001|Ada Lovelace|a",
      "S1002|Bob Stone|b",
    ]);
    expect(summary(await moodle({ "Ada Lovelace_71": BOB, "Bob Stone_72": ADA }))).toEqual([
      "|Ada Lovelace|b!",
      "|Bob Stone|a!",
    ]);
  });
});

describe("the teacher's decision", () => {
  /** Gives a student's first code to another student, both counted from 0, or to none. */
  function move(rows: readonly Row[], from: number, to: number | null): Submission {
    const members = classOf(rows);
    const submission = defined(members[from]?.submissions.find(({ code }) => code));
    reassign(submission, to === null ? NO_STUDENT : defined(members[to]?.keys[0]));
    return submission;
  }

  test("swaps two codes back, and can be undone", () => {
    const rows = rowsOf(`s1001,Ada Lovelace,${BOB}\ns1002,Bob Stone,${ADA}`);
    const second = move(rows, 1, 0);
    move(rows, 0, 1);
    expect(summary(rows)).toEqual(["s1001|Ada Lovelace|a", "s1002|Bob Stone|b"]);
    reassign(second, null);
    expect(summary(rows)).toEqual(["s1001|Ada Lovelace|", "s1002|Bob Stone|b!"]);
  });

  test("credits a copy, or excludes a shared code", () => {
    const copied = rowsOf(`s1001,Ada Lovelace,${ADA}\ns1002,Bob Stone,${ADA}`);
    move(copied, 1, 1);
    expect(summary(copied)).toEqual(["s1001|Ada Lovelace|a!", "s1002|Bob Stone|a"]);

    const code = codeOf("s1010", "", "x");
    const shared = rowsOf(`s1001,Ada Lovelace,${code}\ns1002,Bob Stone,${code}`);
    move(shared, 1, null);
    expect(summary(shared)).toEqual(["s1001|Ada Lovelace|x!", "s1002|Bob Stone|"]);
  });

  test("joins a folder with the listed student of another name", async () => {
    const rows = [...rowsOf(LIST), ...(await moodle({ "Ada Byron_71": codeOf("s1010", "", "a") }))];
    expect(summary(rows)).toHaveLength(3);
    move(rows, 2, 0);
    expect(summary(rows)).toEqual(["s1001|Ada Lovelace|a", "s1002|Bob Stone|"]);
  });
});
