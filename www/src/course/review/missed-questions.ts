// Looks up the question that a saved answer belongs to.
import { type Language, LANGUAGES } from "../../i18n/language";
import { isLesson, type LessonId, loadLesson } from "../lesson/catalogue";
import { isFormerName, loadFirstEdition } from "../lesson/first-edition";
import { labelOf, replyOf, sectionOf } from "../lesson/parse-text";
import { factsOf } from "../lesson/script-facts";
import { loadShortVersion } from "../lesson/short-version";
import type { LessonContent } from "../lesson/steps";

export type Missed = {
  /** True if only the short version of the lesson has the question. */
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
): Promise<Record<Language, Missed | null>> {
  const former = isFormerName(part) ? (await loadFirstEdition())[lesson]?.questions[part] : null;
  const content =
    !isFormerName(part) && isLesson(lesson) ? await loadVersionWith(lesson, part) : null;
  const { texts, runs, steps = [] } = content ?? {};

  const run = runs?.get(steps.find(({ name }) => name === part)?.run ?? "");
  const correct = factsOf(run).questions?.[part]?.correct ?? null;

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

/** Returns the whole lesson, unless it lacks the step and has a short version. */
async function loadVersionWith(id: LessonId, step: string): Promise<LessonContent> {
  const whole = await loadLesson(id);
  if (whole.steps.some(({ name }) => name === step)) return whole;
  return (await loadShortVersion(id)) ?? whole;
}
