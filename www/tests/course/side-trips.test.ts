// An answer away from the learner's route does not change where the main button leads.
import { beforeEach, expect, test } from "vitest";

import { type LessonId, loadLesson } from "../../src/course/lesson/catalogue";
import * as progress from "../../src/course/lesson/saved-progress";
import { loadShortVersion } from "../../src/course/lesson/short-version";
import { COURSE, openSteps } from "../../src/course/outline/lesson-record";
import { activityAddress, nextActivity } from "../../src/course/outline/next-activity";
import { enterStage, leaveRoute } from "../../src/course/outline/short-routes";
import { markSeen } from "../../src/course/stories/seen-stories";
import { TOUR } from "../../src/course/stories/stories";
import { defined } from "../support/defined";
import { openTab } from "../support/tabs";

beforeEach(() => {
  openTab();
  progress.clearProgress();
});

const next = (after?: string): string => activityAddress(nextActivity(after));

/** Answers the first open steps of a lesson correctly. */
async function answer(id: LessonId, count = Infinity, isShort = false): Promise<void> {
  const content = isShort ? defined(await loadShortVersion(id)) : await loadLesson(id);
  for (const { is, name } of openSteps(id, content).slice(0, count)) {
    progress.recordResult(id, is === "task" ? "task" : "question", name, true, "any");
    COURSE.recordOf(id, content).update();
  }
}

const ROUTES: Record<string, () => void> = {
  "the tour": () => progress.saveScreen(TOUR, "crash"),
  "the hour": () => enterStage("hour"),
  "the route on elections": () => enterStage("election"),
};
const OTHER_STAGES: Record<string, () => void> = {
  "the offer of the hour": () => markSeen(TOUR),
  "the lessons": () => progress.recordPlace("write-path", "proposal"),
  "the review after the hour": () => {
    enterStage("hour");
    progress.recordResult("epochs", "question", "next-epoch", false, "four");
    leaveRoute("hour");
  },
};

test.for(Object.entries({ ...ROUTES, ...OTHER_STAGES }))(
  "single answers do not replace %s, even if one finishes its lesson",
  async ([, begin]) => {
    begin();
    const before = next();
    await answer("stale-reads", 1);
    await answer("reading-logs", 1);
    expect(progress.finished()).toEqual(["reading-logs"]);
    expect(next()).toBe(before);
  },
);

test.for(Object.entries(ROUTES))("whole lessons do not replace %s", async ([, begin]) => {
  begin();
  const before = next();
  await answer("stale-reads");
  await answer("majority", Infinity, true);
  expect([next(), next("stale-reads")]).toEqual([before, before]);
});

test("the tour still leads to the hour after a side trip", async () => {
  progress.saveScreen(TOUR, "crash");
  await answer("stale-reads", 1);
  expect(next(TOUR)).toBe("#/learn/map/hour");
});

test("without a route, the lessons continue from one with a second answer", async () => {
  await answer("write-path", 1);
  await answer("stale-reads", 2);
  expect(next()).toMatch(/^#\/lesson\/stale-reads\//);
});

test("a learner who takes a whole lesson after the tour continues with the lessons", async () => {
  markSeen(TOUR);
  await answer("ensemble");
  expect(next()).toBe("#/lesson/leader-election");
});
