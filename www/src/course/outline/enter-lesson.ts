// What the learner's progress and a lesson of the course learn from each other when it opens.
import type { LessonId } from "../lesson/catalogue";
import type { Lesson } from "../lesson/lesson.svelte";
import { hasVisited, hasVisitedShort, results } from "../lesson/saved-progress";
import { enterStage, followedRoute, isOnRoute } from "./short-routes";

export function enterLesson(id: LessonId, lesson: Lesson): void {
  const { isShort } = lesson.content;

  // A short version belongs to the hour. A whole lesson leaves a route, unless the route has it.
  const route = followedRoute();
  if (isShort) enterStage("hour");
  else enterStage(route && isOnRoute(route, id) ? route : "lessons");

  // Someone who knows only this version has come back to repeat it.
  const knowsOtherVersion = isShort ? hasVisited(id) : hasVisitedShort(id);
  if (!knowsOtherVersion) return;
  const answered = results().filter((result) => result.lesson === id && result.kind !== "practice");
  lesson.offerToSkip(answered.map(({ part }) => part));
}
