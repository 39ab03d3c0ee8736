// A lesson, for the page to put where it has room.
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { isLesson, type LessonId, LESSONS, type LessonWords, runOf, wordsOf } from "./catalogue";
import { Lesson, partsOf } from "./lesson.svelte";
import LessonCard from "./LessonCard.svelte";

export type OpenLesson = {
  Card: typeof LessonCard;
  id: LessonId;
  lesson: Lesson;
  words: LessonWords;
  /** The one after it; null for the last. */
  next: LessonId | null;
  /** Which of the lab's runs it is about. */
  run: number;
};

/** Opens the lesson of an address; null if there is none, or its run does not open. */
export const openLesson = async (lab: LabApi, address: string): Promise<OpenLesson | null> => {
  const id = address.replace(/^#\/lesson\//, "");
  if (!isLesson(id)) {
    await loadBundles("lesson");
    lab.refuse(t("lesson.unknown", { id, all: [...LESSONS] }));
    return null;
  }
  const [{ link, milestones, steps }, words] = await Promise.all([runOf(id), wordsOf(id), loadBundles("lesson")]);
  const parts = partsOf(milestones, steps, words.en);
  if (!(await lab.openWay(link, parts[0]?.position ?? 0))) return null;
  const lesson = new Lesson(parts, () => t("lesson.own"));
  const run = lab.runs;
  lab.setQuestion((next) => lab.runs === run && lesson.holds(lab, next));
  const next = LESSONS[LESSONS.indexOf(id) + 1] ?? null;
  return { Card: LessonCard, id, lesson, words, next, run };
};
