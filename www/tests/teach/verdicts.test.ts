// A teacher's decision belongs to the student and the submissions that the teacher saw.
import { readFileSync } from "node:fs";

import { beforeEach, describe, expect, test } from "vitest";

import { t } from "../../src/i18n/t.svelte";
import { type Row, rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { reportOf } from "../../src/teach/marking/marks-csv";
import { NO_STUDENT, reassign } from "../../src/teach/marking/reassignments";
import { finalTotal } from "../../src/teach/marking/student-results";
import type { Ruling } from "../../src/teach/marking/verdicts";
import { rememberAssigned } from "../../src/teach/playlist/drafts";
import { zipOf } from "../support/archives";
import { defined } from "../support/defined";
import { addFile, codeFor, HOMEWORK, markPage } from "../support/marking-page";
import { openTab } from "../support/tabs";

beforeEach(() => {
  openTab();
  rememberAssigned(HOMEWORK);
});

const ADA = codeFor(HOMEWORK, "7", { solved: "a", name: "Ada" });
const BOB = codeFor(HOMEWORK, "8", { solved: "ab", name: "Bob" });
const DEV = codeFor(HOMEWORK, "7", { solved: "abc", name: "Dev" });

const table = (...lines: string[]): Row[] =>
  rowsOf(["Student id,Name,Text", ...lines].join("\n"), "class.csv");

/** Decides on the last student. */
async function rule(rows: readonly Row[], ruling: Ruling): Promise<void> {
  const { results, verdicts } = await markPage(rows);
  verdicts.rule(defined(results.at(-1)).member, ruling);
}

/** The totals in the downloads, and `!` for a student to check. */
async function totalsOf(rows: readonly Row[]): Promise<(number | string | null)[]> {
  const { results } = await markPage(rows);
  return results.map((result) => (result.needsCheck ? "!" : finalTotal(result)));
}

describe("a total that was set by hand", () => {
  test.each([
    ["names", "Bob", "Eve"],
    ["no names", "", ""],
    ["names in one class only", "Bob", ""],
    ["names in different scripts", "Bob", "李明"],
  ])("stays in its class, with %s", async (_, first, second) => {
    const classA = table(`7,Ada,${ADA}`, `8,${first},`);
    const classB = table(`7,Dev,${DEV}`, `8,${second},`);
    await rule(classA, 4);
    expect(await totalsOf(classB)).toEqual([3, null]);

    await rule(classB, 5);
    expect([await totalsOf(classA), await totalsOf(classB)]).toEqual([
      [1, 4],
      [3, 5],
    ]);
  });

  test.each([
    ["a code", BOB],
    ["a damaged code", BOB.slice(0, -9)],
    ["a code for another version", codeFor({ ...HOMEWORK, title: "?" }, "8", { solved: "" })],
  ])("needs a check when %s arrives", async (_, code) => {
    await rule(table(`7,Ada,${ADA}`, "8,Bob,"), 0);
    const late = table(`7,Ada,${ADA}`, `8,Bob,${code}`);
    expect(await totalsOf(late)).toEqual([1, "!"]);
    expect((await markPage(late)).results[1]?.remarks[0]).toBe(
      t("mark.overridden.outdated", { total: 0 }),
    );

    await rule(late, 0);
    expect(await totalsOf(late)).toEqual([1, 0]);
  });

  test("stays when the student's name is corrected, or an export replaces a pasted code", async () => {
    await rule(rowsOf(BOB), 4);
    expect(await totalsOf(table(`8,Bob,${BOB}`))).toEqual([4]);

    const nameless = codeFor(HOMEWORK, "9", { solved: "" });
    await rule(table(`9,Eva,${nameless}`), 5);
    expect(await totalsOf(table(`9,Eve,${nameless}`))).toEqual([5]);
  });
});

test.each([
  [4, 4],
  ["accepted", 2],
] as const)("the ruling %s stays with a class list, and can be undone", async (ruling, total) => {
  const earlier = codeFor(HOMEWORK, "8", { solved: "", name: "Bob", time: 1 });
  const later = codeFor(HOMEWORK, "8", { solved: "ab", name: "Bob", time: 2 });
  const zip = await zipOf({ "Bob_72_assignsubmission_file/a.txt": `${earlier} ${later}` });
  const archive = await addFile("a.zip", zip);
  await rule(archive, ruling);

  const listed = [...archive, ...table("7,Ada,", "8,Bob,")];
  expect(await totalsOf(listed)).toEqual([null, total]);
  await rule(listed, null);
  expect(await totalsOf(archive)).toEqual(["!"]);
});

describe("a reassignment stays in its class", () => {
  const submissionOf = async (rows: readonly Row[], student: number) =>
    defined((await markPage(rows)).results[student]?.member.submissions[0]);

  test("if it excludes a damaged code", async () => {
    const classA = table(`7,Ada,${ADA}`, `8,Bob,${BOB.slice(0, -9)}`);
    reassign(await submissionOf(classA, 1), NO_STUDENT);
    expect(await totalsOf(classA)).toEqual([1, null]);
    expect(await totalsOf(table(`7,Dev,${DEV}`, `8,Eve,${BOB.slice(0, -9)}`))).toEqual([3, "!"]);
  });

  test("if it names a student", async () => {
    const stray = rowsOf(codeFor(HOMEWORK, "99", { solved: "ab" }));
    const classA = [...table(`7,Ada,${ADA}`, "8,Bob,"), ...stray];
    const bob = (await markPage(classA)).results[1]?.member.keys[0];
    reassign(await submissionOf(classA, 2), defined(bob));
    expect(await totalsOf(classA)).toEqual([1, 2]);
    expect(await totalsOf([...table(`7,Dev,${DEV}`, "8,Eve,"), ...stray])).toEqual([3, null, 2]);
  });
});

test("the CSV has no total while a written answer has no points", async () => {
  const rows = table(`7,Ada,${codeFor(HOMEWORK, "7", { solved: "a", text: "Because" })}`);
  const { results, gradebook } = await markPage(rows);
  const column = defined(reportOf(results)[0]).indexOf(t("mark.total"));
  expect(reportOf(results)[1]?.[column]).toBeNull();

  gradebook.award(defined(results[0]?.scored), 3, 2);
  expect(reportOf((await markPage(rows)).results)[1]?.[column]).toBe(3);
});

describe("the decisions of release 0.7.0", () => {
  type Released = {
    storage: Record<string, string>;
    codes: string;
    /** The totals in its downloads. */
    exported: (number | null)[];
    file: string;
    /** A code of the student Dev, whose total was set without one. */
    late: string;
  };
  const url = new URL("../../../tests/released/237b6ca97/marking.json", import.meta.url);
  const { storage, codes, exported, file, late } = JSON.parse(
    readFileSync(url, "utf8"),
  ) as Released;
  const DEV_AT = 3;

  test("give the same downloads, from its storage and from its saved marking", async () => {
    Object.assign(openTab().localStorage, storage);
    expect(await totalsOf(rowsOf(codes))).toEqual(exported);

    openTab();
    expect(await totalsOf(await addFile("marking.json", file))).toEqual(exported);
  });

  test("then belong to the students for whom they were opened", async () => {
    Object.assign(openTab().localStorage, storage);
    await markPage(rowsOf(codes));

    expect((await totalsOf(rowsOf(`${codes}\n${late}`)))[DEV_AT]).toBe("!");
    expect((await totalsOf(rowsOf(codes.replace("Dev", "Gil"))))[DEV_AT]).toBe("!");
    expect(await totalsOf(rowsOf(codes))).toEqual(exported);
  });

  test("can be undone", async () => {
    Object.assign(openTab().localStorage, storage);
    const { results, verdicts } = await markPage(rowsOf(codes));
    verdicts.rule(defined(results[DEV_AT]).member, null);
    expect((await totalsOf(rowsOf(codes)))[DEV_AT]).toBeNull();
  });
});
