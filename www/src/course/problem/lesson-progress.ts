// Describes an open lesson to the lecture that presents it.
import { currentLanguage } from "../../i18n/t.svelte";
import type { Lesson } from "../lesson/lesson.svelte";
import type { OutlineStep, Progress } from "../lesson/lecture-context";
import { plainText, replyOf, sectionOf } from "../lesson/parse-text";
import type { LessonTexts } from "../lesson/steps";

export function progressOf(lesson: Lesson, texts: LessonTexts): Progress {
  const { content, practice, player, step } = lesson;
  const plain = (text = ""): string => plainText(lesson.fill(text));

  const outline = (practice ? [step] : content.steps).map(({ name }): OutlineStep => {
    const section = sectionOf(texts[currentLanguage()], name);
    // A generated problem has an explanation for each outcome.
    const why = practice ? undefined : replyOf(section, "why");
    return {
      step: name,
      answers: [],
      title: plain(section?.heading),
      text: plain(section?.body),
      ...(why && { explanation: plain(`${why.heading}\n\n${why.body}`) }),
    };
  });

  return {
    outline,
    place: { step: step.name, answers: lesson.explained ? [lesson.choice] : [] },
    isPlaying: player.busy || player.isReviewing,
    replay: player.clip && !player.busy ? () => player.replay() : undefined,
  };
}
