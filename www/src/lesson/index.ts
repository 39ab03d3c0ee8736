// A lesson, for the page to put where it has room.
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { isLesson, type LessonId, LESSONS, type LessonWords, practiceFileOf, runOf, wordsOf } from "./catalogue";
import { Lesson } from "./lesson.svelte";
import LessonCard from "./LessonCard.svelte";
import { partsOf, PRACTICE } from "./parts";
import { newSeed } from "./practice";
import { note } from "./progress";
import { sectionOf } from "./text";

export type OpenLesson = {
  Card: typeof LessonCard;
  id: LessonId;
  lesson: Lesson;
  words: LessonWords;
  /** Which of the lab's runs it is about. */
  readonly run: number;
};

/** Opens `#/lesson/ID`, `#/lesson/ID/PART` or `#/lesson/ID/practice/SEED`, paused. With null, the lab has the reason. */
export const openLesson = async (lab: LabApi, address: string): Promise<OpenLesson | null> => {
  const [id = "", ...rest] = address.split("/").slice(2);
  const bundle = loadBundles("lesson", "inspector");
  if (!isLesson(id)) {
    await bundle;
    lab.refuse(t("lesson.unknown", { id, all: LESSONS }));
    return null;
  }
  const [{ link, milestones, steps }, words, practice] = await Promise.all([runOf(id), wordsOf(id), practiceFileOf(id), bundle]);
  const parts = partsOf(milestones, steps, words.en);
  const lesson = new Lesson(lab, {
    link, parts, practice,
    skips: (name) => sectionOf(words.en, name)?.skips === true,
    own: () => t("lesson.own"),
    onresult: (part, well, said) => note(id, part, well, said),
  });
  const name = rest.join("/");
  const names = parts.map((part) => part.name);
  const drawn = /^practice(?:\/(\d{1,9}))?$/.exec(name);
  if (drawn) await lesson.practise(drawn[1] ? Number(drawn[1]) : newSeed());
  else await lesson.goTo(Math.max(0, names.indexOf(name)));
  if (lesson.run !== lab.runs) return null;
  lab.pause();
  if (name && !drawn && !names.includes(name)) lab.refuse(t("lesson.noPart", { name, all: [...names, PRACTICE] }));
  lab.setQuestion((next) => lab.runs === lesson.run && lesson.holds(next));
  return { Card: LessonCard, id, lesson, words, get run() { return lesson.run; } };
};
