// The order of the course, where Continue leads, and the way back from a detour.
import { afterEach, beforeEach, expect, test, vi } from "vitest";

import { pageOf } from "../../src/app/learn-route";
import { LESSONS } from "../../src/course/lesson/catalogue";
import { PATHS } from "../../src/course/lesson/course-paths";
import {
  clearProgress,
  recordResult,
  recordShortVisit,
  recordVisit,
} from "../../src/course/lesson/saved-progress";
import { CHALLENGES } from "../../src/course/outline/challenges";
import { DRILL_NAMES } from "../../src/course/outline/drills";
import { ITEMS, itemsOf, otherPathAt, pathOf } from "../../src/course/outline/course-order";
import { numberInRound, recordHourProblem } from "../../src/course/outline/hour-problems";
import { activityAddress, nextActivity } from "../../src/course/outline/next-activity";
import { enterStage, leaveRoute } from "../../src/course/outline/short-routes";
import { recordSolved } from "../../src/course/outline/solved-challenges";
import { routeOf } from "../../src/ui/route";
import { forgetWayBack, type Place, wayBackFrom } from "../../src/ui/way-back";

beforeEach(() => {
  const storage = new Map<string, string>();
  const getItem = (key: string) => storage.get(key) ?? null;
  vi.stubGlobal("window", { localStorage: { getItem, setItem: storage.set.bind(storage) } });
  clearProgress();
});
afterEach(() => vi.unstubAllGlobals());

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
  recordVisit("ensemble", "end");
  expect(next("ensemble")).toBe("#/lesson/leader-election");
  expect(otherPathAt("ensemble", "leader-election")).toEqual({ path: "using", lesson: "znodes" });
  expect(otherPathAt("why-zookeeper", "ensemble")).toBeUndefined();
  for (const id of ["queues", "finding-bugs"]) expect(next(id)).toBe("#/lesson/reading-logs");
  expect(pathOf("running")).toBe("zab");
  recordVisit("locks", "end");
  expect(pathOf("running")).toBe("using");
});

test("whatever a newcomer tries first leads on to the tour, and that to the hour", () => {
  for (const id of [undefined, "split-brain", "voter", "half-quorum"])
    expect(next(id)).toBe("#/scenario/zab-in-ten-minutes");
  expect(next("zab-in-ten-minutes")).toBe("#/learn/map/hour");
});

test("the lessons continue from the last visited one, and skipped ones come last", () => {
  recordVisit("write-path", "proposal");
  expect(next()).toBe("#/lesson/write-path/proposal");
  recordVisit("write-path", "end");
  recordSolved("leader-counts-itself");
  expect([next(), next("leader-counts-itself")]).toEqual([
    "#/lesson/majority",
    "#/lesson/majority",
  ]);
  recordVisit("running", "end");
  expect(next("running")).toBe("#/lesson/why-zookeeper");
  for (const id of LESSONS) recordVisit(id, "end");
  expect(next()).toMatch(/^#\/learn\/recap\//);
});

test("the hour passes over what is done, and does not return to a skipped stop", () => {
  recordShortVisit("catching-up", "repaired", true);
  expect(next()).toBe("#/learn/drill/leader");
  expect(next("split-brain")).toBe("#/learn/drill/leader");
  recordShortVisit("majority", "restore", true);
  recordSolved("crashes-and-partitions");
  expect(next("majority")).toBe("#/learn/practice/hour");
  expect(next("problems")).toBe("#/learn/map/hour/end");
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
  expect(next("leader-election")).toBe("#/scenario/leader-crashes");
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
