// The topics for which problems are generated: the lessons with a `practice.txt`, and the drills.
import { DRILL_NAMES, type DrillName } from "../outline/drills";
import { currentLanguage, t } from "../../i18n/t.svelte";
import { cardOf, type LessonId, LESSONS, loadLesson } from "../lesson/catalogue";
import { plainText } from "../lesson/parse-text";

export type Topic = LessonId | DrillName;

const TEMPLATE_FILES = Object.keys(
  import.meta.glob("./*/practice.txt", { base: "../../../../lessons/course" }),
);

export const TOPICS: readonly Topic[] = [
  ...LESSONS.filter((id) => TEMPLATE_FILES.some((file) => file.endsWith(`/${id}/practice.txt`))),
  ...DRILL_NAMES,
];

export const isTopic = (name: string): name is Topic => TOPICS.some((topic) => topic === name);

export const isDrill = (name: string): name is DrillName =>
  DRILL_NAMES.some((drill) => drill === name);

export const topicTitle = (topic: Topic): string =>
  isDrill(topic) ? t(`drill.${topic}`) : plainText(cardOf(topic).title[currentLanguage()]);

/** Returns the text from which `generatePractice` draws a problem. */
export async function loadTemplate(topic: Topic): Promise<string> {
  if (isDrill(topic)) return (await import("../drills/generate-drill")).TEMPLATES[topic];
  const { practice } = await loadLesson(topic);
  if (practice === null) throw new Error(`lessons/course/${topic}/practice.txt does not exist`);
  return practice;
}
