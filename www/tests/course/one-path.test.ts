// A learner who presses only the main button, from empty storage to the end of the course.
import { afterEach, beforeEach, expect, test } from "vitest";

import { lessonsOf } from "../../src/course/lesson/course-paths";
import type { Lesson } from "../../src/course/lesson/lesson.svelte";
import { openLesson } from "../../src/course/lesson/open-lesson";
import * as progress from "../../src/course/lesson/saved-progress";
import { stepAddress } from "../../src/course/lesson/saved-step.svelte";
import { COURSE } from "../../src/course/outline/lesson-record";
import { recordHourProblem, ROUND_LENGTH } from "../../src/course/outline/hour-problems";
import {
  type Activity,
  activityAddress,
  nextActivity,
} from "../../src/course/outline/next-activity";
import * as routes from "../../src/course/outline/short-routes";
import { recordSolved } from "../../src/course/outline/solved-challenges";
import { askedTopics } from "../../src/course/review/choose-next-topic";
import { loadMissed } from "../../src/course/review/missed-questions";
import { markSeen } from "../../src/course/stories/seen-stories";
import { Lab } from "../../src/engine/model/lab.svelte";
import { withoutPlayback } from "../../tools/check-attempts";
import { stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { realPort } from "../support/real";
import { openTab } from "../support/tabs";

let lab: Lab;
beforeEach(() => {
  openTab();
  stubFrames();
  progress.clearProgress();
  lab = new Lab(realPort());
});
afterEach(() => lab.dispose());

/** What a question or a task asks, whichever lesson and version it is in. */
function askedIn({ step, content }: Lesson): string {
  const givens = content.runs.get(step.run)?.script.match(/^given .*/gm) ?? [];
  const subject = step.is === "question" ? step.line : step.is === "task" ? step.predicate : "";
  return [...givens, subject].join("; ");
}

/** Presses the main button of each step, and chooses the first answer. Returns what was asked. */
async function takeLesson(address: string): Promise<string[]> {
  const opened = defined(await openLesson(lab, address, () => true, COURSE));
  const { lesson } = opened;
  await withoutPlayback(lesson.player, opened.ready);

  const asked: string[] = [];
  function pressMainButton(): Promise<void> {
    const { step, mode } = lesson;
    if (lesson.isRepeated) return lesson.skipAnswered();
    if (mode !== "question" && mode !== "task") return lesson.next();
    asked.push(askedIn(lesson));
    return step.is === "question" ? lesson.choose(defined(step.answers[0])) : lesson.showSolution();
  }
  while (lesson.mode !== "finished") await withoutPlayback(lesson.player, pressMainButton());
  await lesson.close();
  return asked;
}

/** Does what the page of an activity records. Returns the activity that its main button leads to. */
async function perform(activity: Activity, asked: string[]): Promise<Activity> {
  switch (activity.kind) {
    case "lesson":
    case "short":
      asked.push(...(await takeLesson(activityAddress(activity))));
      break;
    case "story":
      markSeen(activity.id);
      break;
    case "drill":
      progress.recordResult(activity.id, "practice", "practice", false, "");
      break;
    case "challenge":
      recordSolved(activity.id);
      break;
    case "problems":
      for (let seed = 0; seed < ROUND_LENGTH; seed += 1)
        recordHourProblem({ topic: "epochs", seed });
      break;
    case "route":
      return defined(routes.nextStop(activity.id));
    case "end":
      routes.leaveRoute(activity.id);
      return nextActivity();
    case "review":
      routes.finishReview();
      return nextActivity();
    case "summary":
      throw new Error("the path has ended");
  }
  return nextActivity(activity.id);
}

const nameOf = (activity: Activity): string =>
  "id" in activity ? `${activity.kind} ${activity.id}` : activity.kind;

test("the main button leads through every lesson on Zab, and repeats no question", async () => {
  const visited: string[] = [];
  const asked: string[] = [];
  for (let next = nextActivity(); next.kind !== "summary";) {
    expect(visited).not.toContain(nameOf(next));
    visited.push(nameOf(next));
    next = await perform(next, asked);

    // The start page and the map offer the same, without knowing what has just ended.
    const isInterlude = next.kind === "end" || visited.at(-1) === "route hour";
    if (!isInterlude) expect(nextActivity()).toEqual(next);
  }

  expect(visited).toEqual([
    "story zab-in-ten-minutes",
    "route hour",
    ...routes.SHORT_ROUTES.hour.map(nameOf),
    "end hour",
    "review",
    ...lessonsOf("zab").map((id) => `lesson ${id}`),
  ]);
  expect(progress.finished()).toEqual(lessonsOf("zab"));
  expect(asked.length).toBeGreaterThan(70);
  expect(asked.filter((question, index) => asked.indexOf(question) !== index)).toEqual([]);
}, 600_000);

test("a short version offers to skip what its whole lesson has asked, and still ends", async () => {
  progress.recordPlace("epochs", "first-vote");
  for (const part of ["two-winners", "next-epoch"])
    progress.recordResult("epochs", "question", part, true, "any");
  progress.recordResult("epochs", "task", "epoch-five", true);

  const asked = await takeLesson("#/lesson/epochs/short");
  expect(asked.map((line) => /predict (\S+)/.exec(line)?.[1])).toEqual([
    "serves-now",
    "enough-acks",
  ]);
  expect(progress.hasFinishedShort("epochs")).toBe(true);
});

test("a lesson that is repeated offers to skip what it has asked", async () => {
  expect(await takeLesson("#/lesson/write-path/short")).not.toEqual([]);
  expect(await takeLesson("#/lesson/write-path/short")).toEqual([]);
});

test.for(["stale-reads/lagging-read", "paxos/overturn"])(
  "an address can ask for the explanation of %s, which records nothing",
  async (step) => {
    const address = `#/lesson/${step}/why`;
    const { id, lesson, ready } = defined(await openLesson(lab, address, () => true, COURSE));
    await ready;
    expect([lesson.explanation?.kind, lab.problem]).toEqual(["why", null]);
    expect(lab.cursor.position).toBeGreaterThan(lesson.step.position);
    expect(stepAddress(id, lesson)).toBe(address);

    await withoutPlayback(lesson.player, lesson.next());
    expect(lesson.revealed).toBeNull();
    await lesson.close();
    expect([progress.results(), progress.lastLesson()]).toEqual([[], ""]);
  },
);

test("a task's move can be saved as soon as its turn plays", async () => {
  const opened = defined(await openLesson(lab, "#/lesson/write-path/two-deliveries"));
  await withoutPlayback(opened.lesson.player, opened.ready);
  const { player } = opened.lesson;
  const attempt = defined(opened.lesson.attempt);

  const links = new Set<string>();
  for (const offer of ["to-s2", "to-s5"]) {
    await withoutPlayback(player, attempt.offer(offer), () => {
      links.add(defined(attempt.save()).link);
      player.finish();
    });
  }
  expect([attempt.outcome?.is, links.size]).toEqual(["solved", 2]);
  await opened.lesson.close();
});

test("Review words a mistake as the version that asked it", async () => {
  const isShort = async (prefersShort: boolean) =>
    (await loadMissed("epochs", "next-epoch", "four", prefersShort)).en?.isShort;
  expect([await isShort(true), await isShort(false)]).toEqual([true, false]);
});

test("Review asks only about topics that the learner has met", () => {
  progress.recordShortPlace("epochs", "end");
  expect(askedTopics("hour").map(({ topic }) => topic)).toEqual(["epochs"]);
});

test("Review explains a mistake in a question that only a short version has", async () => {
  const { en } = await loadMissed("write-path", "hex", "sum");
  expect(en).toMatchObject({ isShort: true, answer: "Number 28 of epoch 7" });
});
