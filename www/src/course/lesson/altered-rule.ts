// A run can imitate a changed rule without `given bug`. Its `### altered` passage says which.
import type { Language } from "../../i18n/language";
import { plainText, replyOf, sectionOf } from "./parse-text";
import type { LessonContent } from "./steps";

/** Returns the sentence for the banner above every step of a run, if the run has one. */
export function alteredRule(
  { texts, steps }: Pick<LessonContent, "texts" | "steps">,
  run: string,
  language: Language,
): string | undefined {
  const [passage] = steps
    .filter((step) => step.run === run)
    .flatMap(({ name }) => replyOf(sectionOf(texts[language], name), "altered") ?? []);
  return passage && plainText(passage.body);
}
