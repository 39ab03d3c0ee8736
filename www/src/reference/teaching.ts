// Running orders for a class, and where the lessons cure a misconception.
import { type LessonId, LESSONS, type LessonWords, wordsOf } from "../lesson/catalogue";

type Step = [minutes: number, how: "open" | "together" | "pairs" | "pause" | "four" | "eight" | "close", lesson?: LessonId];

const BEGINNING: Step[] = [[3, "open"], [8, "together", "ensemble"], [8, "together", "el-1"], [8, "pairs", "zb-3"]];
const STEPS: Step[][] = [
  [...BEGINNING, [9, "pairs", "uncommitted"], [6, "four"], [3, "close"]],
  [
    ...BEGINNING, [9, "together", "newest-wins"], [9, "pairs", "uncommitted"], [5, "pause"], [8, "together", "stale-reads"],
    [8, "pairs", "sessions"], [9, "together", "fencing"], [12, "eight"], [3, "close"],
  ],
];

export const ORDERS = STEPS.map((all) => {
  let minutes = 0;
  const steps = all.map(([takes, how, lesson]) => ({ from: minutes, to: minutes += takes, how, lesson }));
  return { minutes, steps };
});

export type Taught = { id: LessonId; words: LessonWords };

export const allLessons = (): Promise<Taught[]> => Promise.all(LESSONS.map(async (id) => ({ id, words: await wordsOf(id) })));

/** In each lesson the first section with `@cures` and this number. */
export const curesOf = (lessons: readonly Taught[], misconception: number): { id: LessonId; part: string }[] =>
  lessons.flatMap(({ id, words }) => {
    const section = words.en.sections.find(({ cures }) => cures.includes(misconception));
    return section ? [{ id, part: section.name }] : [];
  });
