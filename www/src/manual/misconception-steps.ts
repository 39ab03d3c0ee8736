// The lesson steps that correct each misconception.
import { type LessonId, LESSONS, type LessonTexts, loadTexts } from "../course/lesson/catalogue";

export type LoadedLesson = { id: LessonId; texts: LessonTexts };

export const loadAllLessons = (): Promise<LoadedLesson[]> =>
  Promise.all(LESSONS.map(async (id) => ({ id, texts: await loadTexts(id) })));

/** Returns each lesson's first section that corrects a misconception. */
export const correctionsOf = (
  lessons: readonly LoadedLesson[],
  misconception: number,
): { id: LessonId; part: string }[] =>
  lessons.flatMap(({ id, texts }) => {
    const section = texts.en.sections.find(({ corrects }) => corrects.includes(misconception));
    return section ? [{ id, part: section.name }] : [];
  });
