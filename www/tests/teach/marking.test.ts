// Weights, written answers, withheld results, and marking again without the simulator.
import { beforeEach, describe, expect, test } from "vitest";

import { loadLesson } from "../../src/course/lesson/catalogue";
import { Lesson } from "../../src/course/lesson/lesson.svelte";
import { Lab } from "../../src/engine/model/lab.svelte";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { findAssignments } from "../../src/teach/marking/assignments";
import { rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { commonMistakes } from "../../src/teach/marking/common-mistakes";
import { modelAnswer } from "../../src/teach/marking/model-answer";
import { keepAsDraft, listDrafts } from "../../src/teach/playlist/drafts";
import { findReady, loadReadyTexts } from "../../src/teach/ready/lectures";
import { formatCsv } from "../../src/ui/csv-encoding";
import { Gradebook } from "../../src/teach/marking/gradebook";
import { loadSolutions, saveSolutions } from "../../src/teach/marking/solution-cache";
import { encodeHandIn } from "../../src/teach/playlist/hand-in-code";
import { markStudent } from "../../src/teach/marking/student-marks";
import {
  addressOf,
  encodePlaylist,
  findPlaylists,
  idOf,
  type Item,
  type Playlist,
} from "../../src/teach/playlist/playlist-format";
import {
  createKey,
  enterKey,
  isReleasedDigest,
  missingKey,
  storedKey,
} from "../../src/teach/playlist/withheld-results-key";
import { AnswerSheet } from "../../src/teach/playlist/answer-sheet";
import { VariantSolver } from "../../src/teach/playlist/variant-solver";
import { asVersionOf } from "../../src/teach/playlist/versions";
import { t } from "../../src/i18n/t.svelte";
import released from "../../../tests/released/23c4f9b2/assignments.json";
import { defined } from "../support/defined";
import { problem } from "../support/marking-page";
import { realPort } from "../support/real";
import { reportOfText } from "../support/report";
import { openTab } from "../support/tabs";
import { said } from "../support/wording";

await loadReadyTexts();

const solver = new VariantSolver(spareCore(realPort()));
beforeEach(() => void openTab());

const PLAYLIST: Playlist = {
  use: "assignment",
  title: "",
  items: [
    { ...problem("paxos"), points: 2.5 },
    problem("paxos"),
    problem("paxos"),
    problem("leader"),
    { is: "question", title: "Why?", points: 4 },
    { is: "question", title: "Comments?" },
  ],
};

/** Answers item 1 correctly, item 2 wrongly, and the first question of item 4 correctly. */
async function workOn(playlist: Playlist, name = ""): Promise<AnswerSheet> {
  const variants = await solver.variantsOf(playlist, "A1");
  const sheet = new AnswerSheet(idOf(playlist), { id: "A1", name }, variants, playlist.withheld);
  for (const item of [0, 3]) sheet.choose(item, 0, defined(variants[item]?.questions[0]).answer);
  sheet.choose(1, 0, "wrong");
  for (const item of [4, 5]) sheet.setReason(item, "because");
  return sheet;
}
const scoreOf = ({ handIn, variants }: AnswerSheet) =>
  new Gradebook(PLAYLIST).score(markStudent(handIn, variants));

test("items have weights, and an unanswered one is not a wrong one", async () => {
  expect(scoreOf(await workOn(PLAYLIST))).toMatchObject({
    points: 2.7,
    of: 9.5,
    scores: [
      { state: "right", points: 2.5 },
      { state: "wrong", points: 0 },
      { state: "unanswered", points: 0 },
      { state: "partial", points: 0.2, open: 4 },
      { state: "pending", points: null },
      { state: "unmarked", of: 0 },
    ],
  });
});

test("the points for a written answer follow its weight, and lapse if its text changes", async () => {
  const [sheet, gradebook] = [await workOn(PLAYLIST), new Gradebook(PLAYLIST)];
  gradebook.award(scoreOf(sheet), 4, 3);
  expect(scoreOf(sheet).points).toBe(5.7);
  gradebook.setWeight(4, 8);
  gradebook.setWeight(0, 0);
  expect(scoreOf(sheet)).toMatchObject({ points: 6.2, of: 11 });
  sheet.setReason(4, "another reason");
  expect(scoreOf(sheet).scores[4]?.state).toBe("pending");
});

test.each([-1, 1001, "2"])("a playlist with the weight %j is refused", (points) => {
  const items = [{ ...problem("paxos"), points } as Item];
  expect(findPlaylists(encodePlaylist({ ...PLAYLIST, items })).damaged).toEqual([1]);
});

test("the CSV names copies and open items, and keeps what students wrote as text", async () => {
  const sheet = await workOn(PLAYLIST, "=1+1");
  sheet.setReason(4, '</script><img onerror="x">');
  const code = encodeHandIn(sheet.handIn);
  const report = reportOfText(`A1,${code}\nB2,${code}`, PLAYLIST, sheet.variants, "=a.csv");
  const [, row] = formatCsv(report).split("\r\n");
  expect(row).toContain(`"A1","'=1+1",,9.5,2.5,0,0,0.2,,,`);
  expect(row).toContain('"</script><img onerror=""x"">"');
  const place = (line: number): string => t("rows.fileRow", { file: "=a.csv", line });
  const remark = t("mark.copied", { rows: `${place(2)} (B2)` });
  expect(row).toContain(`"${remark}","3","5","'${place(1)}`);
});

test("the CSV has every student of the list, and written answers under Answer", async () => {
  const sheet = await workOn(PLAYLIST);
  const code = encodeHandIn(sheet.handIn);
  const list = `Id,Code\nA1,${code}\nB2,${code}\nC3,`;
  const [head = [], ...rows] = reportOfText(list, PLAYLIST, sheet.variants);
  const names = [
    t("assignment.id"),
    t("mark.total"),
    t("mark.column.given", { number: 5 }),
    t("mark.column.reason", { number: 5 }),
    t("mark.remarks"),
  ];
  expect(rows.map((row) => names.map((name) => row[head.indexOf(name)]))).toEqual([
    ["A1", null, "because", "", t("mark.copied", { rows: `${t("rows.line", { line: 3 })} (B2)` })],
    [
      "B2",
      null,
      "",
      "",
      said(/^rows\.(repeated|copied|shared)\.about$/, {
        rows: `${t("rows.line", { line: 2 })} (A1)`,
      }),
    ],
    ["C3", null, "", "", t("mark.noCode")],
  ]);
});

test("a mistake is counted among all who answered, whatever their variant", async () => {
  const { handIn, variants } = await workOn(PLAYLIST);
  const question = defined(variants[0]?.questions[0]);
  const students = [
    ["a", "a"],
    ["b", "a"],
    ["b", ""],
  ].map(([answer = "", choice = ""], at) => {
    const questions = [{ ...question, answer, isCorrect: (one: string) => one === answer }];
    const answers = [{ version: "v", choices: [choice], reason: "" }];
    return markStudent({ ...handIn, student: `S${at}`, answers }, [{ version: "v", questions }]);
  });
  expect(commonMistakes(students, 6)).toMatchObject([{ count: 1, of: 2 }]);
});

test("the model answer is found for marking, but is not in the students' link", async () => {
  const { homework } = defined(findReady("zab")).lecture;
  const sent = defined(findPlaylists(addressOf(homework)).values[0]);
  expect(sent.items[7]).not.toHaveProperty("notes");
  expect(await modelAnswer(defined(sent.items[7]))).toContain("lost COMMIT");
  expect(await modelAnswer(defined(PLAYLIST.items[4]))).toBe("");
  keepAsDraft({ ...sent, items: sent.items.map((item) => ({ ...item, notes: "Mine" })) });
  keepAsDraft(homework);
  const code = encodeHandIn(new AnswerSheet(idOf(sent), { id: "A1", name: "" }, []).handIn);
  const [{ playlist }] = defined(findAssignments(rowsOf(code))[0]);
  expect([listDrafts().length, await modelAnswer(defined(playlist.items[7]))]).toEqual([1, "Mine"]);
});

test("after a reload, generated problems are marked without the simulator", async () => {
  const before = await solver.variantsOf(PLAYLIST, "A1");
  saveSolutions(solver.solutions);
  const idle = spareCore({ ...realPort(), send: () => expect.unreachable() });
  const after = await new VariantSolver(idle, loadSolutions()).variantsOf(PLAYLIST, "A1");
  expect(JSON.stringify(after)).toBe(JSON.stringify(before));
});

test("a corrected assignment keeps a student's problems, and the answers to unchanged items", async () => {
  const first = await workOn(PLAYLIST);
  first.continueFromLastVersion(PLAYLIST);
  const items = [...PLAYLIST.items];
  items[3] = problem("epochs");
  items[4] = { is: "question", title: "Why?", text: "Give an example." };
  const corrected = asVersionOf(PLAYLIST, { ...PLAYLIST, title: "Corrected", items });

  const variants = await solver.variantsOf(corrected, "A1");
  const second = new AnswerSheet(idOf(corrected), { id: "A1", name: "" }, variants);
  second.continueFromLastVersion(corrected);
  for (const item of [0, 1, 4, 5]) expect(second.answer(item)).toEqual(first.answer(item));
  expect([...items.keys()].filter((item) => second.isPending(item))).toEqual([2, 3]);
});

test("a student keeps each problem when items are moved, added or removed", async () => {
  const problemsOf = async (playlist: Playlist) =>
    (await solver.variantsOf(playlist, "A1")).map((variant) => variant?.version);
  const edit = (before: Playlist, items: Item[]): Playlist =>
    defined(findPlaylists(addressOf(asVersionOf(before, { ...before, items }))).values[0]);
  const first = { ...PLAYLIST, items: [problem("epochs"), problem("newest-wins")] };
  const [a, b] = await problemsOf(first);

  const moved = edit(first, [...first.items].reverse());
  expect(await problemsOf(moved)).toEqual([b, a]);
  const added = edit(moved, [problem("majority"), ...moved.items]);
  expect((await problemsOf(added)).slice(1)).toEqual([b, a]);
  const removed = edit(moved, moved.items.slice(1));
  expect(await problemsOf(removed)).toEqual([a]);
  const undone = edit(removed, [defined(moved.items[0]), ...removed.items]);
  expect(idOf(undone)).toBe(idOf(moved));
});

describe("withheld results", () => {
  test("open with the keys of several versions, as the marking page lists them", () => {
    const digests = [createKey(), createKey()];
    const keys = digests.map((digest) => storedKey("teacher", digest));
    for (const digest of digests) enterKey("student", digest, keys.join(", "));
    expect(digests.map((digest) => storedKey("student", digest))).toEqual(keys);
  });

  test("need the key, which is not in the link", async () => {
    const withheld = createKey();
    const key = defined(storedKey("teacher", withheld));
    const sent = defined(findPlaylists(encodePlaylist({ ...PLAYLIST, withheld })).values[0]);
    expect(JSON.stringify(sent)).not.toContain(key);
    expect(idOf(sent)).not.toBe(idOf(PLAYLIST));
    const sheet = await workOn(sent);
    sheet.setReason(0, "afterwards");
    expect(sheet.answer(0).isLate).toBeUndefined();
    expect([enterKey("student", withheld, withheld), sheet.withholds]).toEqual([false, true]);
    expect(enterKey("student", withheld, ` ${key.toLowerCase()}。`)).toBe(true);
    expect([sheet.withholds, sheet.isRevealed(0)]).toEqual([false, true]);
  });

  test("let a student change an answer until the key is entered", async () => {
    const withheld = createKey();
    const sheet = await workOn({ ...PLAYLIST, withheld });
    sheet.choose(1, 0, "second");
    enterKey("student", withheld, defined(storedKey("teacher", withheld)));
    const { handIn } = sheet;
    sheet.choose(1, 0, "third");
    expect(sheet.answer(1).choices).toEqual(["second"]);
    expect(sheet.handIn).toEqual(handIn);
  });

  test("have no exemption for a class, unless release 23c4f9b2 made the key", () => {
    const { sent, key } = defined(released[1]);
    const digest = defined(findPlaylists(sent).values[0]?.withheld);
    expect([isReleasedDigest(digest), isReleasedDigest(createKey())]).toEqual([true, false]);
    expect(enterKey("teacher", digest, defined(key))).toBe(true);
  });

  test("keep the students' copy of an exercise out of the editor", () => {
    const withheld = createKey();
    const exercise: Playlist = {
      ...PLAYLIST,
      withheld,
      items: [{ is: "run", title: "", source: "" }],
    };
    expect(missingKey(exercise)).toBeUndefined();
    openTab();
    const copies = [exercise, { ...exercise, use: "lecture" as const }, { ...PLAYLIST, withheld }];
    expect(copies.map(missingKey)).toEqual([withheld, undefined, undefined]);
  });

  test("leave no two questions in one run", async () => {
    const items: Item[] = [problem("acks"), { is: "lesson", id: "epochs" }];
    const [drill, lesson] = await solver.variantsOf({ ...PLAYLIST, items, withheld: "x" }, "A1");
    expect(new Set(drill?.drill?.situations.map(({ seed }) => seed)).size).toBe(5);
    expect(lesson?.questions).toHaveLength(1);
  });

  test("keep a problem's run at its question", async () => {
    const lab = new Lab(realPort());
    const lesson = new Lesson(lab, await loadLesson("uncommitted"), () => expect.unreachable());
    lesson.withhold(null);
    await lesson.startPractice(1);
    for (const choice of ["kept", "dropped"]) await lesson.choose(choice);
    await lesson.restoreAnswer("kept");
    await lesson.next();
    lab.player.seekPosition(lesson.step.position + 1);
    lesson.sync();
    expect([lesson.choice, lesson.answer, lesson.mode]).toEqual(["dropped", null, "question"]);
    expect(lab.cursor.position).toBe(lesson.step.position);
    lab.dispose();
  });
});
