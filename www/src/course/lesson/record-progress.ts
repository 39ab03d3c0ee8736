// Records how far the user has come in a lesson of the course.
import type { LessonId } from "./catalogue";
import type { Lesson } from "./lesson.svelte";
import { hasVisited, recordShortVisit, recordVisit } from "./saved-progress";
import { END } from "./steps";

export function recordProgress(id: LessonId, lesson: Lesson): void {
  const { name } = lesson.step;
  if (lesson.content.isShort) return recordShortVisit(id, name, lesson.mode === "finished");
  // A search result can open the summary of an unread lesson, which does not finish it.
  if (name === END && !hasVisited(id)) return;
  recordVisit(id, name);
}
