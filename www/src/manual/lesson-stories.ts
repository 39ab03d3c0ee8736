// The stories that a lesson offers at its end.
import { relatedToLesson } from "./scenarios";
import { STORIES } from "../course/stories/stories";
import type { LessonId } from "../course/lesson/catalogue";

export function storiesOfLesson(lesson: LessonId): string[] {
  const ids = relatedToLesson(lesson).map(({ id }) => id);
  return ids.filter((id) => STORIES.includes(id));
}
