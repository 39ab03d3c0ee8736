// A learner who answers, goes back, reloads, opens new tabs and follows search hits at random.
import * as fc from "fast-check";
import { expect, test, vi } from "vitest";

import type { LessonId } from "../../src/course/lesson/catalogue";
import type { Lesson } from "../../src/course/lesson/lesson.svelte";
import { openLesson } from "../../src/course/lesson/open-lesson";
import { stepAddress } from "../../src/course/lesson/saved-step.svelte";
import { loadShortVersion } from "../../src/course/lesson/short-version";
import { COURSE } from "../../src/course/outline/lesson-record";
import { activityAddress, nextActivity } from "../../src/course/outline/next-activity";
import { enterStage, HOUR_LESSONS, isDone } from "../../src/course/outline/short-routes";
import { Lab } from "../../src/engine/model/lab.svelte";
import { withoutPlayback } from "../../tools/check-attempts";
import { stubFrames } from "../support/animation-frames";
import { defined } from "../support/defined";
import { thinned } from "../support/part";
import { realPort } from "../support/real";
import { openTab } from "../support/tabs";

// In other files, progress that could not be stored is kept in memory, which hides the storage.
vi.hoisted(() => vi.resetModules());

/** The stops of the hour before its drill. */
const STOPS = HOUR_LESSONS.slice(0, 5);
const MOVES = ["press", "press", "press", "press", "back", "reload", "newTab", "hit"] as const;

test.for(thinned([1, 2, 3], 3))(
  "walk %i: progress is what was answered",
  { timeout: 120_000 },
  async (seed) => {
    const tab = openTab();
    stubFrames();
    enterStage("hour");

    const asks = new Map<LessonId, string[]>();
    for (const id of STOPS) {
      const { steps } = defined(await loadShortVersion(id));
      asks.set(
        id,
        steps.flatMap(({ is, name }) => (is === "mark" ? [] : name)),
      );
    }
    const answered = new Set<string>();
    const isAnswered = (id: LessonId) =>
      defined(asks.get(id)).every((it) => answered.has(`${id}/${it}`));

    const lab = new Lab(realPort());
    async function open(address: string): Promise<{ id: LessonId; lesson: Lesson }> {
      const { id, lesson, ready } = defined(await openLesson(lab, address, () => true, COURSE));
      await withoutPlayback(lesson.player, ready);
      return { id, lesson };
    }
    let shown = await open(activityAddress(nextActivity()));
    async function go(address: string): Promise<void> {
      await shown.lesson.close();
      shown = await open(address);
    }

    async function pressMainButton(choice: number): Promise<void> {
      const { id, lesson } = shown;
      const { step, mode, player } = lesson;
      if (mode === "finished") return go(activityAddress(nextActivity()));
      if (lesson.isRepeated) return withoutPlayback(player, lesson.skipAnswered());
      if (mode !== "question" && mode !== "task") return withoutPlayback(player, lesson.next());
      answered.add(`${id}/${step.name}`);
      const key = step.is === "question" ? step.answers[choice % step.answers.length] : undefined;
      return withoutPlayback(player, key ? lesson.choose(key) : lesson.showSolution());
    }

    const move = fc.tuple(fc.constantFrom(...MOVES), fc.nat(99), fc.nat(99));
    for (const [name, one, other] of await fc.sample(fc.noBias(move), { seed, numRuns: 90 })) {
      const { id, lesson } = shown;
      if (name === "press") await pressMainButton(one);
      if (name === "back") await withoutPlayback(lesson.player, lesson.back());
      if (name === "reload") await go(stepAddress(id, lesson));
      if (name === "newTab") {
        openTab(tab);
        await go(activityAddress(nextActivity()));
      }
      if (name === "hit") {
        const hit = defined(STOPS[one % STOPS.length]);
        const { steps } = defined(await loadShortVersion(hit));
        await go(`#/lesson/${hit}/short/${steps[other % steps.length]?.name}`);
      }

      expect(STOPS.filter((it) => isDone({ kind: "short", id: it }))).toEqual(
        STOPS.filter(isAnswered),
      );
      const firstOpen = STOPS.find((it) => !isAnswered(it));
      if (!firstOpen) break;
      expect(nextActivity()).toEqual({ kind: "short", id: firstOpen });

      // What was answered is never asked as if it were new, unless Back has asked for that.
      const now = shown.lesson;
      const isAsked = (now.mode === "question" || now.mode === "task") && !now.isRepeated;
      const isAskedAgain = now === lesson && ["back", "press"].includes(name);
      if (isAsked && !isAskedAgain) expect(answered).not.toContain(`${shown.id}/${now.step.name}`);
    }

    expect(answered.size).toBeGreaterThan(3);
    await shown.lesson.close();
    lab.dispose();
  },
);
