// Looks up the question that a saved answer belongs to.
import { type Language, LANGUAGES } from "../../i18n/language";
import { isLesson, type LessonId, loadLesson } from "../lesson/catalogue";
import { isFormerName, loadFirstEdition } from "../lesson/first-edition";
import { labelOf, replyOf, sectionOf } from "../lesson/parse-text";
import { loadShortVersion } from "../lesson/short-version";
import type { LessonContent } from "../lesson/steps";

export type Missed = {
  /** True if the wording is that of the lesson's short version. */
  isShort: boolean;
  heading: string;
  question: string;
  /** The label of the chosen answer. */
  choice: string;
  /** The correct answer, and the reason for it. */
  answer: string;
  explanation: string;
};

/** Returns the question in each language, in the wording of the edition that asked it. */
export async function loadMissed(
  lesson: string,
  part: string,
  choice: string,
  prefersShort = false,
): Promise<Record<Language, Missed | null>> {
  const former = isFormerName(part) ? (await loadFirstEdition())[lesson]?.questions[part] : null;
  const content =
    !isFormerName(part) && isLesson(lesson)
      ? await loadVersionWith(lesson, part, prefersShort)
      : null;
  const { texts, runs, steps = [] } = content ?? {};

  const run = runs?.get(steps.find(({ name }) => name === part)?.run ?? "");
  const correct = run?.questions?.[part]?.correct ?? null;

  const inLanguage = (language: Language): Missed | null => {
    if (former) {
      const { text, answers } = former[language];
      const answer = answers[former.correct] ?? "";
      return {
        isShort: false,
        heading: "",
        question: text,
        choice: answers[choice] ?? choice,
        answer,
        explanation: "",
      };
    }

    const section = texts && sectionOf(texts[language], part);
    if (!section) return null;
    const why = replyOf(section, "why");
    return {
      isShort: content?.isShort === true,
      heading: section.heading,
      question: section.body,
      choice: labelOf(section.items, choice) || choice,
      answer: labelOf(section.items, correct) || (why?.heading ?? ""),
      explanation: [replyOf(section, "if", choice)?.body, why?.body].join("\n"),
    };
  };

  const entries = LANGUAGES.map((language) => [language, inLanguage(language)]);
  return Object.fromEntries(entries) as Record<Language, Missed | null>;
}

/** Returns the preferred version of a lesson, unless only the other one has the step. */
async function loadVersionWith(
  id: LessonId,
  step: string,
  prefersShort: boolean,
): Promise<LessonContent> {
  const hasStep = ({ steps }: LessonContent): boolean => steps.some(({ name }) => name === step);
  const whole = await loadLesson(id);
  if (hasStep(whole) && !prefersShort) return whole;
  const short = await loadShortVersion(id);
  return short && hasStep(short) ? short : whole;
}
