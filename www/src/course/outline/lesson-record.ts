// Connects an open lesson to the learner's progress. Only an answer changes it, and opening never does.
import type { LessonId } from "../lesson/catalogue";
import type { LessonRecord } from "../lesson/lesson.svelte";
import type { Course } from "../lesson/open-lesson";
import { recordPlace, recordShortPlace, resultOf } from "../lesson/saved-progress";
import { savedSolution, savedStep } from "../lesson/saved-step.svelte";
import { END, type LessonContent } from "../lesson/steps";
import { withSweepLast } from "../lesson/sweep-last";
import { currentStage, enterStage, followedRoute, isOnRoute } from "./short-routes";

export const COURSE: Course = { savedStep, arrange: withSweepLast, recordOf };

function recordOf(id: LessonId, content: LessonContent): LessonRecord {
  return {
    resultOf: (step) => resultOf(id, step),
    solutionOf: (task) => savedSolution(id, task),
    update: () => updateProgress(id, content),
  };
}

function updateProgress(id: LessonId, content: LessonContent): void {
  const place = placeIn(id, content);
  const stage = currentStage();

  // A single answer elsewhere must not take the main button away from what the learner has begun.
  const route = followedRoute();
  const isOnOwnRoute = route !== undefined && isOnRoute(route, id);
  if (stage === undefined || (place === END && !isOnOwnRoute)) {
    enterStage(content.isShort ? "hour" : "lessons");
  }

  if (content.isShort) recordShortPlace(id, place);
  else recordPlace(id, place);
}

/** The step from which the lesson leads up to its first open question or task, or else `END`. */
function placeIn(id: LessonId, { steps }: LessonContent): string {
  const open = steps.findIndex(({ is, name }) => is !== "mark" && !resultOf(id, name));
  if (open < 0) return END;
  const answered = steps.slice(0, open).findLastIndex(({ is }) => is !== "mark");
  return steps[answered + 1]?.name ?? END;
}
