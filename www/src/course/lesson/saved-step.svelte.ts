// Keeps the answer or the attempt of a lesson's current step, for a reload and the Back button.
import { untrack } from "svelte";

import { readStored, writeStored } from "../../engine/model/storage/browser-storage";
import { keepWork, readWork, workKey } from "../../engine/model/storage/student-work";
import type { TaskAttempt, SavedAttempt } from "./task-attempt.svelte";
import type { LessonId } from "./catalogue";
import type { Lesson } from "./lesson.svelte";
import { SHORT } from "./saved-progress";

export type SavedStep = {
  /** The step's part of the lesson's address. */
  path: string;
  choice: string | null;
  /** True if the result has been shown and recorded. */
  explained: boolean;
  attempt: SavedAttempt | null;
};

/** Returns `STEP`, or `practice/SEED`. */
export const stepPath = ({ step, practice }: Lesson): string =>
  practice ? `${step.name}/${practice.seed}` : step.name;

/** The address of the current step. */
export function stepAddress(id: LessonId, lesson: Lesson): string {
  const version = lesson.content.isShort ? `${id}/${SHORT}` : id;
  const address = `#/lesson/${version}/${stepPath(lesson)}`;
  return lesson.revealed ? `${address}/${lesson.revealed}` : address;
}

export const savedStep = (id: LessonId): SavedStep | undefined =>
  readWork<SavedStep>(workKey("lesson", id), ({ path }) => typeof path === "string");

/** The attempt with which the user has solved a task. */
export const savedSolution = (id: LessonId, task: string): SavedAttempt | null =>
  readStored<SavedAttempt>("browser", workKey("solved", id, task), ({ link }) => link !== "") ??
  null;

/** Calls `save` whenever the attempt has changed. Call it inside an effect. */
export function followAttempt(
  attempt: TaskAttempt,
  save: (saved: SavedAttempt | null) => void,
): void {
  void attempt.revision;
  const saved = untrack(() => attempt.save());
  if (saved !== undefined) save(saved);
}

/** Call it while a component initializes. `current` returns null until the lesson has been restored. */
export function keepStep(current: () => { id: LessonId; lesson: Lesson } | null): void {
  $effect(() => {
    const { id, lesson } = current() ?? {};
    if (!id || !lesson) return;
    const { choice, explained, attempt, solved } = lesson;
    const path = stepPath(lesson);
    const save = (saved: SavedAttempt | null): void => {
      const step: SavedStep = { path, choice, explained, attempt: saved };
      keepWork(workKey("lesson", id), step, saved !== null && !explained);
      if (solved && saved) writeStored("browser", workKey("solved", id, path), saved);
    };
    if (attempt) followAttempt(attempt, save);
    else save(null);
  });
}
