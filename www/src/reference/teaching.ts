// Class plans, and the lesson steps that correct each misconception.
import { CHAPTERS, type LessonId, LESSONS, type LessonTexts, loadTexts } from "../lesson/catalogue";

type Activity = "opening" | "class" | "pairs" | "break" | "exercises" | "challenge" | "closing";
type Step = [minutes: number, activity: Activity, lesson?: LessonId];

/** The lesson that both paths start with. */
const [OPENING] = CHAPTERS[0].lessons;

const ZAB_STEPS: Step[] = [
  [2, "opening"],
  [8, "class", OPENING],
  [8, "class", "ensemble"],
  [8, "pairs", "leader-election"],
  [8, "pairs", "write-path"],
  [8, "class", "uncommitted"],
];

const PLANS: { name: "using" | "zab" | "both"; steps: Step[] }[] = [
  {
    name: "using",
    steps: [
      [2, "opening"],
      [8, "class", OPENING],
      [8, "pairs", "sessions"],
      [8, "pairs", "watches"],
      [8, "class", "locks"],
      [8, "class", "fencing"],
      [3, "closing"],
    ],
  },
  { name: "zab", steps: [...ZAB_STEPS, [3, "closing"]] },
  {
    name: "both",
    steps: [
      ...ZAB_STEPS,
      [5, "break"],
      [8, "class", "stale-reads"],
      [8, "pairs", "sessions"],
      [8, "class", "fencing"],
      [7, "challenge"],
      [9, "exercises"],
      [3, "closing"],
    ],
  },
];

export const CLASS_PLANS = PLANS.map(({ name, steps }) => {
  let minutes = 0;
  const timed = steps.map(([duration, activity, lesson]) => ({
    from: minutes,
    to: (minutes += duration),
    activity,
    lesson,
  }));
  return { name, minutes, steps: timed };
});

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
