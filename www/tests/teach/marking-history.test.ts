// Marking after a correction, a resubmission or a change of computer.
import { beforeEach, describe, expect, test } from "vitest";

import { markTogether } from "../../src/teach/marking/assignments";
import { rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { readSubmissions } from "../../src/teach/marking/read-submissions";
import { reassign } from "../../src/teach/marking/reassignments";
import { restoreLecture, withAssigned } from "../../src/teach/playlist/assigned";
import { listDrafts, rememberAssigned } from "../../src/teach/playlist/drafts";
import {
  addressOf,
  findPlaylists,
  idOf,
  type Playlist,
} from "../../src/teach/playlist/playlist-format";
import { asVersionOf, seedOf } from "../../src/teach/playlist/versions";
import { createKey, storedKey } from "../../src/teach/playlist/withheld-results-key";
import { zipOf } from "../support/archives";
import { defined } from "../support/defined";
import { addFile, codeFor, HOMEWORK, markPage, problem } from "../support/marking-page";
import { openTab, switchTo } from "../support/tabs";
import { said, saying } from "../support/wording";

beforeEach(() => {
  openTab();
  rememberAssigned(HOMEWORK);
});

const FIRST = codeFor(HOMEWORK, "1001", { solved: "ab" });
const SECOND = codeFor(HOMEWORK, "1001", { solved: "c" });
const OTHER: Playlist = { use: "assignment", title: "Other", items: [problem("d")] };

describe("an edited assignment", () => {
  const classOf = (version: Playlist) =>
    rowsOf(`Id,Code\n1001,${FIRST}\n1002,${codeFor(version, "1002", { solved: "d" })}`);

  test("keeps its id if only its title or notes change, and differs from any other new one", () => {
    const empty: Playlist = { use: "assignment", title: "", items: [] };
    const draft = asVersionOf(empty, HOMEWORK);
    expect(idOf(asVersionOf(draft, { ...draft, title: "New" }))).toBe(idOf(draft));
    expect(asVersionOf(empty, HOMEWORK).origin).not.toBe(draft.origin);
    const items = HOMEWORK.items.map((item) => ({ ...item, notes: "New" }));
    expect(idOf(asVersionOf(HOMEWORK, { ...HOMEWORK, items }))).toBe(idOf(HOMEWORK));
  });

  test.each([undefined, "2.a"])("has other problems only if its key %s changes", (first) => {
    const sent = { ...HOMEWORK, withheld: first };
    for (const withheld of [undefined, "2.a", "2.b"]) {
      const edited = asVersionOf(sent, { ...sent, title: "New", withheld });
      expect(seedOf(edited) === seedOf(sent)).toBe(withheld === first);
    }
  });

  test.each([
    [{ title: "New" }, 0],
    [{ withheld: "2.x" }, 0],
    [{ items: [problem("d"), problem("a")] }, 1],
  ])("of an earlier release has one table after the change %j", async (change, total) => {
    const version = { ...HOMEWORK, ...change };
    rememberAssigned(version);
    expect((await markPage(classOf(version))).totals).toEqual({ 1001: 2, 1002: total });
  });

  test("is joined with another, or separated, by the teacher", async () => {
    rememberAssigned(OTHER);
    const rows = classOf(OTHER);
    const { assignments, results } = await markPage(rows);
    expect(results.flatMap(({ remarks }) => remarks).join()).toMatch(saying("mark.otherTable"));
    markTogether(assignments.flat());
    expect((await markPage(rows)).totals).toEqual({ 1001: 2, 1002: 1 });
    markTogether(defined(assignments[0]));
    expect((await markPage(rows)).assignments).toHaveLength(2);
  });

  test("has its own table if it has become the next homework", async () => {
    const next = asVersionOf(HOMEWORK, OTHER);
    rememberAssigned(next);
    const codes = [HOMEWORK, next].flatMap((one) =>
      ["1", "2"].map((id) => codeFor(one, id, { solved: "" })),
    );
    expect((await markPage(rowsOf(codes.join("\n")))).assignments).toHaveLength(2);
  });

  test.each(["1001", "1002"])("is asked for if %s has answered an unknown version", async (id) => {
    const late = await addFile("late.txt", codeFor(OTHER, id, { solved: "" }));
    const { results } = await markPage([...rowsOf(`Id,Code\n1001,${FIRST}\n1002,`), ...late]);
    expect(results.find(({ member }) => member.id === id)).toMatchObject({
      needsCheck: true,
      remarks: [said("mark.unknownVersion", { row: "late.txt" })],
    });
  });
});

describe("of two attempts", () => {
  test.each([
    ["attempt", "9", "10"],
    ["submitted", "2026-03-01 10:00:00 UTC", "2026-03-03 09:00:00 UTC"],
    ["提交时间", "2026年3月9日 星期一 10:00", "2026年3月10日 星期二 9:00"],
    ["Completed", "9 March 2026 11:00 AM", "9 March 2026 1:00 PM"],
    ["Timestamp", "2026/03/09 11:00:00 AM", "2026/03/09 1:00:00 PM"],
  ])("the later one by %s counts as a whole", async (column, early, late) => {
    const lines = [`1001,${early},${FIRST}`, `1001,${late},${SECOND}`];
    for (const order of [lines, [...lines].reverse()]) {
      const { results } = await markPage(rowsOf([`Id,${column},Code`, ...order].join("\n")));
      expect(results).toMatchObject([
        { total: 1, remarks: [said("mark.earlier", { points: "2/5" })] },
      ]);
    }
  });

  test("the later one in Blackboard's archive counts", async () => {
    const zip = await zipOf({
      "HW_1001_attempt_2026-03-01-10-00-00_a.txt": FIRST,
      "HW_1001_attempt_2026-03-01-10-00-09_a.txt": SECOND,
    });
    const { ledger } = await markPage(await addFile("a.zip", zip));
    expect(ledger.entries.map(({ status }) => status)).toEqual(["earlier", "read"]);
  });

  test("the teacher chooses one if their order is unknown", async () => {
    const rows = rowsOf(`${FIRST}\n${SECOND}`);
    const { member, needsCheck, remarks } = defined((await markPage(rows)).results[0]);
    expect([needsCheck, remarks]).toEqual([true, [said("mark.undated")]]);
    for (const [at, submission] of member.submissions.entries()) {
      reassign(submission, defined(member.keys[0]));
      expect((await markPage(rows)).results).toMatchObject([{ total: 2 - at, needsCheck: false }]);
      reassign(submission, null);
    }
  });
});

describe("a saved marking", () => {
  const ROWS = rowsOf(`Id,Code\n1001,${FIRST}\n1002,\n1003,`);

  async function setTotals(totals: Record<string, number | undefined>): Promise<string> {
    const { verdicts, results, save } = await markPage(ROWS);
    for (const { member } of results)
      if (member.id in totals) verdicts.rule(member, totals[member.id] ?? null);
    return save();
  }

  test("merges an assistant's work, and does not undo later changes", async () => {
    const teacher = openTab();
    rememberAssigned(HOMEWORK);
    const sent = await setTotals({ 1001: 5, 1002: 1 });
    await setTotals({ 1002: 4 });

    openTab();
    await addFile("a.json", Buffer.from(`\ufeff${sent}\r\n`, "utf16le"));
    expect((await markPage(ROWS)).assignment[0].playlist.items[3]?.notes).toBe("Model");
    expect(listDrafts()).toMatchObject([{ playlist: HOMEWORK }]);
    const returned = await setTotals({ 1001: undefined, 1003: 3 });

    switchTo(teacher);
    for (const file of [returned, sent]) await addFile("a.json", file);
    expect((await markPage(ROWS)).totals).toEqual({ 1001: 2, 1002: 4, 1003: 3 });
  });

  test("is refused if it is damaged, newer, or among the submissions", async () => {
    const file = await setTotals({});
    const { markings, errors, rows } = await readSubmissions([
      new File([file.slice(0, -9)], "a.json"),
      new File([file.replace('"version":2', '"version":3')], "b.json"),
      new File([await zipOf({ "1002/a.json": file })], "c.zip"),
    ]);
    expect(markings).toEqual([]);
    expect(errors).toEqual([said("mark.file.damaged"), said("mark.file.newer")]);
    expect(rows).toMatchObject([{ findings: [{ is: "nestedMarking" }] }]);
  });
});

test("a saved lecture has the sent versions and their keys, and the students' link has neither", async () => {
  const withheld = createKey();
  const key = storedKey("teacher", withheld);
  const sent = asVersionOf(HOMEWORK, { ...HOMEWORK, withheld });
  rememberAssigned(sent);
  const lecture = withAssigned({ use: "lecture", title: "", items: [], homework: HOMEWORK });
  expect(findPlaylists(addressOf(lecture, "assignment")).values[0]).not.toHaveProperty("assigned");

  openTab();
  restoreLecture(defined(findPlaylists(addressOf(lecture)).values[0]));
  expect(storedKey("teacher", withheld)).toBe(key);
  expect((await markPage(rowsOf(codeFor(sent, "1", { solved: "a" })))).totals).toEqual({ 1: 1 });
});
