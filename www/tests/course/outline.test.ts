// The order of the course, where Continue leads, and the way back from a detour.
import { beforeEach, expect, test } from "vitest";

import { pageOf } from "../../src/app/learn-route";
import { LESSONS } from "../../src/course/lesson/catalogue";
import { PATHS } from "../../src/course/lesson/course-paths";
import {
  clearProgress,
  recordResult,
  recordShortPlace,
  recordPlace,
  results,
  saveScreen,
  serializeResult,
} from "../../src/course/lesson/saved-progress";
import { summaryOf } from "../../src/course/map/route-stops";
import { CHALLENGES } from "../../src/course/outline/challenges";
import { DRILL_NAMES } from "../../src/course/outline/drills";
import {
  doneItems,
  ITEMS,
  itemsOf,
  otherPathAt,
  pathOf,
} from "../../src/course/outline/course-order";
import { numberInRound, recordHourProblem } from "../../src/course/outline/hour-problems";
import { activityAddress, nextActivity } from "../../src/course/outline/next-activity";
import {
  enterStage,
  HOUR_LESSONS,
  isDone,
  leaveRoute,
} from "../../src/course/outline/short-routes";
import { recordSolved } from "../../src/course/outline/solved-challenges";
import { markSeen } from "../../src/course/stories/seen-stories";
import { t } from "../../src/i18n/t.svelte";
import { routeOf } from "../../src/ui/route";
import { forgetWayBack, type Place, wayBackFrom } from "../../src/ui/way-back";
import { openTab } from "../support/tabs";

beforeEach(() => {
  openTab();
  clearProgress();
});

test("every lesson, drill and challenge is listed once, under an id of its own", () => {
  const ids = new Set([...LESSONS, ...DRILL_NAMES, ...CHALLENGES.map(({ id }) => id)]);
  expect(ITEMS.map(({ id }) => id).sort()).toEqual([...ids].sort());
});

test.for(PATHS)("on the path %s, an exercise follows the lessons that it needs", (path) => {
  const seen: string[] = [];
  for (const { id, lessons } of itemsOf(path)) {
    expect(seen, id).toEqual(expect.arrayContaining([...lessons]));
    seen.push(id);
  }
});

const next = (after?: string): string => activityAddress(nextActivity(after));

test("the paths part after the basics, and meet again at the real servers", () => {
  recordPlace("ensemble", "end");
  expect(next("ensemble")).toBe("#/lesson/leader-election");
  expect(otherPathAt("ensemble", "leader-election")).toEqual({ path: "using", lesson: "znodes" });
  expect(otherPathAt("why-zookeeper", "ensemble")).toBeUndefined();
  for (const id of ["queues", "finding-bugs"]) expect(next(id)).toBe("#/lesson/reading-logs");
  expect(pathOf("running")).toBe("zab");
  recordPlace("locks", "end");
  expect(pathOf("running")).toBe("using");
});

test("whatever a newcomer tries first leads on to the tour, and that to the hour", () => {
  for (const id of [undefined, "split-brain", "voter", "half-quorum"])
    expect(next(id)).toBe("#/scenario/zab-in-ten-minutes");
  expect(next("zab-in-ten-minutes")).toBe("#/learn/map/hour");
});

test("the lessons continue from the last answered one, and skipped ones come last", () => {
  recordPlace("write-path", "proposal");
  expect(next()).toBe("#/lesson/write-path/proposal");
  recordPlace("write-path", "end");
  recordSolved("leader-counts-itself");
  expect([next(), next("leader-counts-itself")]).toEqual([
    "#/lesson/majority",
    "#/lesson/majority",
  ]);
  recordPlace("running", "end");
  expect(next("running")).toBe("#/lesson/why-zookeeper");
  for (const id of LESSONS) recordPlace(id, "end");
  expect(next()).toMatch(/^#\/learn\/recap\//);
});

test("the hour leads to its first open stop, unless the learner skips or has tried that", () => {
  recordShortPlace("catching-up", "end");
  expect([next(), next("catching-up")]).toEqual(Array(2).fill("#/lesson/leader-election/short"));
  for (const id of HOUR_LESSONS) recordShortPlace(id, "end");
  expect([next(), next("split-brain")]).toEqual(Array(2).fill("#/learn/drill/leader"));
  recordResult("leader", "practice", "practice", false, "");
  expect(next()).toBe("#/challenge/crashes-and-partitions");
  expect(next("crashes-and-partitions")).toBe("#/learn/practice/hour");
  expect(next("problems")).toBe("#/learn/map/hour/end");
});

test("a drill is done, on the map and on the route, once an attempt has no mistake", () => {
  const marks = () => [doneItems().length > 0, isDone({ kind: "drill", id: "voter" })];
  recordResult("voter", "practice", "practice", false, "");
  expect(marks()).toEqual([false, false]);
  recordResult("voter", "practice", "practice", true, "");
  recordResult("voter", "practice", "practice", false, "");
  expect(marks()).toEqual([true, true]);
});

test("the hour's drill is done after any attempt, as release 0.6.0 showed it", () => {
  recordResult("leader", "practice", "practice", false, "");
  expect(results().map(serializeResult)).toEqual(["leader:p:practice:0:1:"]);
  expect(doneItems()).toMatchObject([{ id: "leader" }]);
  expect(summaryOf("hour")).toContain(t("course.done", { done: 1, all: 11 }));
});

test("the tour continues at the screen where it was left", () => {
  saveScreen("zab-in-ten-minutes", "crash");
  expect(next()).toBe("#/scenario/zab-in-ten-minutes/crash");
});

test("Review follows the hour only after a mistake", () => {
  enterStage("hour");
  leaveRoute("hour");
  expect(next()).toBe("#/lesson/why-zookeeper");
  recordResult("epochs", "question", "next-epoch", false, "four");
  expect(next()).toBe("#/learn/review");
});

test("the route on elections has whole lessons and a story", () => {
  enterStage("election");
  recordPlace("leader-election", "end");
  expect(next("leader-election")).toBe("#/scenario/leader-crashes");
  markSeen("leader-crashes");
  recordPlace("newest-wins", "end");
  expect(next("newest-wins")).toBe("#/lesson/epochs");
  expect(next("epochs")).toBe("#/learn/map/election/end");
});

test("a problem keeps its number, and a new round begins at one", () => {
  const problem = (seed: number) => ({ topic: "epochs", seed });
  for (const seed of [1, 2, 2, 3, 4, 5]) recordHourProblem(problem(seed));
  expect([2, 5, 6].map((seed) => numberInRound(problem(seed)))).toEqual([2, 5, 1]);
});

test("detours nest, and each way back leads to the step that was left", () => {
  const lesson = (step: string): Place => ({
    kind: "lesson",
    id: "write-path",
    address: `#/${step}`,
  });
  const challenge: Place = { kind: "challenge", address: "#/challenge/commit-rule" };
  forgetWayBack();
  expect(wayBackFrom(challenge)).toBeUndefined();
  expect(wayBackFrom(lesson("first"))).toEqual(challenge);
  expect(wayBackFrom(lesson("second"))).toEqual(challenge);
  expect(wayBackFrom(undefined)).toEqual(lesson("second"));
  expect(wayBackFrom(challenge)).toBeUndefined();

  const assignment: Place = { kind: "assignment", address: "#/assignment/code" };
  wayBackFrom(assignment);
  wayBackFrom(lesson("first"));
  forgetWayBack();
  expect(wayBackFrom(undefined)).toEqual(assignment);
});

test.for([
  ["#/learn/home", "map"],
  ["#/challenge", "map"],
  ["#/learn/practice", "review"],
  ["#/learn/practice/zab/voter/42", "review"],
  ["#/learn/review/recovery", "review"],
  ["#/learn/recap/zab", "review"],
  ["#/learn/drill/acks/7", "review"],
  ["#/learn/answers", "mark"],
  ["#/learn/glossary/epoch", "glossary"],
  ["#/learn/scenarios?lang=en&q=TRUNC", "search"],
])("the released route %s opens the page %s", ([hash = "", page]) => {
  const route = routeOf(hash);
  expect(route.name === "learn" && pageOf(route.path)).toBe(page);
});
