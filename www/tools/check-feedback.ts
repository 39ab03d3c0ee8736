// Checks that every wrong answer has its own feedback, and that "Show me" makes that answer correct.
import { LANGUAGES } from "../src/i18n/language";
import { type Draw, replyFor } from "../src/course/lesson/generate-problem";
import { LESSON_BRANCH, type LessonContent, type Question } from "../src/course/lesson/steps";
import { parseAnswer, replyOf, sectionOf } from "../src/course/lesson/parse-text";
import { variantOf } from "../src/course/lesson/show-me-run";
import type { LabApi } from "../src/engine/model/api";

/** `correct` is the simulator's answer in the lesson's own run, or for the `draw` of its practice. */
export function* missingFeedback(
  { texts }: LessonContent,
  { name, answers }: Question,
  correct: string,
  draw?: Draw,
): Generator<string> {
  for (const language of LANGUAGES) {
    const section = sectionOf(texts[language], name);
    const used = new Set(["", replyOf(section, "why")?.body]);
    const keys = draw ? (section?.items ?? []).map((item) => parseAnswer(item).key) : answers;
    for (const key of new Set(keys.filter((answer) => answer !== correct))) {
      const body = (section && replyFor(section, "if", key, draw))?.body ?? "";
      if (used.has(body)) yield `${language}.md, ${name}: expected its own "### if ${key}"`;
      used.add(body);
    }
  }
}

/** Asks each question again in each of its variants. It replaces the lab's run. */
export async function variantDefects(
  lab: LabApi,
  { texts, steps, runs }: LessonContent,
): Promise<string[]> {
  const defects: string[] = [];
  for (const question of steps.filter((step) => step.is === "question")) {
    for (const reply of sectionOf(texts.en, question.name)?.replies ?? []) {
      if (reply.kind !== "show") continue;
      const { setup } = variantOf(runs.get(question.run), question, reply);
      const answer = (await lab.opener.openPlayed(setup, Infinity))
        ? await lab.queries.predict(question.line, {
            branch: LESSON_BRANCH,
            position: lab.preparedSteps,
          })
        : null;
      if (answer === reply.words[0]) continue;
      const reason = answer === null ? lab.problem?.message : `the correct answer is "${answer}"`;
      defects.push(`${question.name}, show ${reply.words[0]}: ${reason}`);
    }
  }
  return defects;
}
