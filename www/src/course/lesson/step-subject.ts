// What a lesson's step is about, and its picture must therefore show.
import { namesIn } from "../../i18n/parts";
import type { Focus } from "../../stage/focus";
import { type Subject, subjectOf, withFocusInView } from "../../stage/subject";
import type { Lesson } from "./lesson.svelte";
import { partsIn } from "./prose";
import { shownPassage } from "./shown-passage";

/**
 * Adds the names in the shown heading and body to the step's `@focus`. The answers to a question
 * and its explanation do not count while it is open, and a task's feedback counts instead of the
 * task. Both languages follow the English text.
 */
export function stepSubject(lesson: Lesson, focus: Focus): Subject {
  const feedback = lesson.attempt?.feedbackIn(lesson.section);
  const { heading, body } = feedback ?? shownPassage(lesson, lesson.section);
  const points = feedback ? [...feedback.extras, ...feedback.items] : [];
  const texts = [heading, ...points, ...body.split("\n")].map(lesson.fill);
  const named = subjectOf(texts.flatMap((text) => namesIn(partsIn(lesson.prose, text))));
  return withFocusInView(named, focus);
}
