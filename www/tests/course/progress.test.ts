// Saved progress and answer codes, including those that the first edition of the course made.
import { beforeEach, expect, test, vi } from "vitest";

import released from "../../../tests/released/3e6f5fc/progress.json";
import { convertOldStorage } from "../../src/app/convert-old-storage";
import { commonMistakes, type Sheet, encodeSheet } from "../../src/teach/marking/answer-code";
import { loadMissed } from "../../src/course/review/missed-questions";
import { isLesson, LESSONS } from "../../src/course/lesson/catalogue";
import { loadFirstEdition } from "../../src/course/lesson/first-edition";
import { lessonsOf, PATHS } from "../../src/course/lesson/course-paths";
import { activityAddress, nextActivity } from "../../src/course/outline/next-activity";
import * as progress from "../../src/course/lesson/saved-progress";
import { ledgerOf } from "../../src/teach/marking/class-ledger";
import { rowsOf } from "../../src/teach/marking/find-codes-in-rows";
import { sheetsIn } from "../support/answer-code";
import { openTab } from "../support/tabs";

// Without storage, as in other files, progress is kept in memory, which then hides the storage.
vi.hoisted(() => vi.resetModules());

const OLD_FINISHED = ["ensemble", "leader-election", "finding-bugs"];
const OLD_RESULTS = [
  "ensemble:q:q1:1:1:",
  "leader-election:q:q1:1:1:",
  "leader-election:q:q2:0:1:takes-over",
  "leader-election:t:g1:1:1:",
  "leader-election:p:practice:1:2:",
  "finding-bugs:t:g1:0:1:",
  "stale-reads:q:q1:0:1:new",
];
const saved = (): string[] => progress.results().map(progress.serializeResult);

beforeEach(() => {
  Object.assign(openTab().localStorage, released.storage);
  convertOldStorage();
});

test("the first edition's progress is kept when new results are added", () => {
  expect(progress.finished()).toEqual(OLD_FINISHED);
  expect(activityAddress(nextActivity())).toBe("#/lesson/write-path/q2");
  progress.recordResult("leader-election", "question", "late-server", false, "wins");
  progress.recordResult("leader-election", "question", "late-server", true, "follows");
  progress.recordResult("leader-election", "question", "skipped", false, null);
  progress.recordPlace("write-path", "end");
  expect(saved()).toEqual([...OLD_RESULTS, "leader-election:q:late-server:0:1:wins"]);
  expect(progress.finished().sort()).toEqual([...OLD_FINISHED, "write-path"].sort());
});

test("the first edition's answer code is read whole", () => {
  const [sheet] = sheetsIn(released.code);
  expect([sheet?.name, sheet?.finished]).toEqual(["李明", OLD_FINISHED]);
  expect(sheet?.results.map(progress.serializeResult)).toEqual(OLD_RESULTS);
});

test("an old answer is shown with the question that was asked", async () => {
  const { en, "zh-CN": chinese } = await loadMissed("stale-reads", "q1", "new");
  expect(en).toMatchObject({
    question: expect.stringContaining("Only now does C2 ask S2 for /a"),
    choice: "“new”, the write is committed",
    answer: "“old”, S2 has no COMMIT yet",
  });
  expect(chinese?.question).toMatch(/\p{sc=Han}/u);
  expect((await loadMissed("stale-reads", "removed", "new")).en).toBeNull();
  expect(Object.keys(await loadFirstEdition()).filter((id) => !isLesson(id))).toEqual([]);
});

test("both paths begin with the opening lesson, and together they contain every lesson", () => {
  expect(PATHS.map((path) => lessonsOf(path)[0])).toEqual([LESSONS[0], LESSONS[0]]);
  expect(new Set(PATHS.flatMap(lessonsOf))).toEqual(new Set(LESSONS));
  expect(PATHS.map((path) => lessonsOf(path).at(-1))).toEqual(["running", "running"]);
});

test("answer codes are found in a mail, and a damaged one is reported with its line", () => {
  const [lesson, part] = ["locks", "next-holder"];
  const sheet = (name: string, choice: string): Sheet => ({
    name,
    finished: [lesson],
    results: [{ lesson, kind: "question", part, correct: choice ? 0 : 1, tries: 1, choice }],
  });
  const [li, ada] = [sheet("李明", "all"), sheet("Ada L.", "")];
  const mail = `Mine: ${encodeSheet(li).replace(/.{30}/, "$&\n")} Thanks.\n${encodeSheet(ada).slice(0, -9)}\n${encodeSheet(ada)}, ${encodeSheet(ada)}`;
  expect(sheetsIn(mail)).toEqual([li, ada, ada]);
  const rows = ledgerOf(rowsOf(mail)).entries.map(({ row, status }) => `${row.line} ${status}`);
  expect(rows).toEqual(["1 read", "3 damaged", "4 read"]);
  expect(commonMistakes([li, ada])).toEqual([{ lesson, part, choice: "all", count: 1, of: 2 }]);
});
