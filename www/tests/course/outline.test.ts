// The order of the course, where Continue leads, and the way back from a detour.
import { afterEach, beforeEach, expect, test, vi } from "vitest";

import { pageOf } from "../../src/app/learn-route";
import { LESSONS } from "../../src/course/lesson/catalogue";
import { PATHS } from "../../src/course/lesson/course-paths";
import { clearProgress, recordResult, recordVisit } from "../../src/course/lesson/saved-progress";
import { CHALLENGES } from "../../src/course/outline/challenges";
import { DRILL_NAMES } from "../../src/course/outline/drills";
import {
  ITEMS,
  itemsAfter,
  itemsOf,
  pathOf,
  resumeItem,
} from "../../src/course/outline/course-order";
import { followRoute, nextStop } from "../../src/course/outline/short-routes";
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

test("the paths part after the basics, and meet again at the real servers", () => {
  expect(PATHS.map((path) => itemsAfter("ensemble", path)[0]?.id)).toEqual([
    "leader-election",
    "znodes",
  ]);
  for (const id of ["lock-queue", "finding-bugs"])
    expect(itemsAfter(id)[0]?.chapter.name).toBe("operation");
  expect(pathOf("running")).toBe("zab");
  recordVisit("locks", "end");
  expect(pathOf("running")).toBe("using");
});

test("Continue follows the list, and does not return to a skipped challenge", () => {
  expect(resumeItem()?.id).toBe("why-zookeeper");
  recordVisit("write-path", "end");
  expect(resumeItem()?.id).toBe("leader-counts-itself");
  recordSolved("leader-counts-itself");
  expect(resumeItem()?.id).toBe("majority");
  recordVisit("partial-partitions", "end");
  recordResult("acks", "practice", "practice", false, "");
  expect(resumeItem()?.id).toBe("acks");
  recordResult("acks", "practice", "practice", true, "");
  expect(resumeItem()?.id).toBe("voter");
  for (const id of LESSONS) recordVisit(id, "end");
  expect(resumeItem()).toBeUndefined();
});

test("the one-hour route has short versions, and Next leaves it only at its end", () => {
  followRoute("hour");
  expect(nextStop("write-path")?.address).toBe("#/lesson/newest-wins/short");
  expect(nextStop("two-leaders")?.address).toBe("#/challenge/crashes-and-partitions");
  expect(nextStop("crashes-and-partitions")?.address).toBe("#/learn/map/hour/end");
  expect(nextStop("majority")).toBeNull();
  followRoute("election");
  expect(nextStop("newest-wins")?.address).toBe("#/lesson/epochs");
  followRoute(null);
  expect(nextStop("write-path")).toBeNull();
  expect(nextStop("zab-in-ten-minutes")?.address).toBe("#/learn/map/ten-minutes/end");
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
