// What a lesson's step is about, and its picture must therefore show.
import type { Host } from "../../engine/types";
import { namesIn } from "../../i18n/parts";
import { type Subject, subjectOf } from "../../stage/subject";
import type { Lesson } from "./lesson.svelte";
import { partsIn } from "./prose";
import { shownPassage } from "./shown-passage";

/**
 * Adds the names in the shown heading and body to the step's `@focus`. The answers to a question
 * and its explanation do not count while it is open. Both languages follow the English text.
 */
export function stepSubject(
  lesson: Lesson,
  focus: { hosts: readonly Host[]; paths: readonly string[] },
): Subject {
  const { heading, body } = shownPassage(lesson, lesson.section);
  const fill = lesson.practice?.fill ?? ((text: string) => text);
  const texts = [heading, ...body.split("\n")].map(fill);
  const named = subjectOf(texts.flatMap((text) => namesIn(partsIn(lesson.prose, text))));
  return {
    hosts: new Set([...focus.hosts, ...named.hosts]),
    zxids: named.zxids,
    paths: [...new Set([...focus.paths, ...named.paths])],
  };
}
