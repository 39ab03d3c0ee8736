// In the course, a lesson ends on its sweep. Lectures, assignments and embeds refer to steps by
// their ranges and numbers, so they keep the order of the text.
import { sectionOf } from "./parse-text";
import { END, type LessonContent, type Step } from "./steps";

export function withSweepLast(content: LessonContent): LessonContent {
  const rank = ({ name }: Step): number =>
    name === END ? 2 : Number(Boolean(sectionOf(content.texts.en, name)?.sweep));
  return { ...content, steps: [...content.steps].sort((a, b) => rank(a) - rank(b)) };
}
