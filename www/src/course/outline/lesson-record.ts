// Connects an open lesson to the learner's progress. Only an answer changes it, and opening never does.
import type { LessonId } from "../lesson/catalogue";
import type { LessonRecord } from "../lesson/lesson.svelte";
import type { Course } from "../lesson/open-lesson";
import {
  lastLesson,
  recordPlace,
  recordShortPlace,
  recordSideTrip,
  resultOf,
} from "../lesson/saved-progress";
import { savedSolution, savedStep } from "../lesson/saved-step.svelte";
import { END, type LessonContent, type Step } from "../lesson/steps";
import { withSweepLast } from "../lesson/sweep-last";
import { nextLesson } from "./next-activity";
import {
  currentStage,
  enterStage,
  followedRoute,
  isOnRoute,
  isRouteUnderWay,
} from "./short-routes";

export const COURSE: Course = { savedStep, arrange: withSweepLast, recordOf };

/** The questions and tasks of a lesson that have no result. */
export const openSteps = (id: LessonId, { steps }: LessonContent): Step[] =>
  steps.filter(({ is, name }) => is !== "mark" && !resultOf(id, name));

function recordOf(id: LessonId, content: LessonContent): LessonRecord {
  return {
    resultOf: (step) => resultOf(id, step),
    solutionOf: (task) => savedSolution(id, task),
    update: () => (content.isShort ? updateShortVersion(id, content) : updateLesson(id, content)),
  };
}

function updateShortVersion(id: LessonId, content: LessonContent): void {
  const stage = currentStage();
  const isAfterTour = stage === "tour" && !isRouteUnderWay();
  if (stage === undefined || isAfterTour) enterStage("hour");
  else enterStage(stage);

  recordShortPlace(id, placeIn(id, content));
}

function updateLesson(id: LessonId, content: LessonContent): void {
  const place = placeIn(id, content);
  const stage = currentStage();
  const route = followedRoute();
  const isOnOwnRoute = route !== undefined && isOnRoute(route, id);

  // Without a stored stage, the answer would make the lessons the stage.
  enterStage(stage ?? "lessons");
  if (stage !== undefined && !isOnOwnRoute && isSideTrip(id, content))
    return recordSideTrip(id, place);

  if (place === END && !isOnOwnRoute && !isRouteUnderWay()) enterStage("lessons");
  recordPlace(id, place);
}

/** True for a single answer in a lesson that is not the learner's turn, as after a search. */
function isSideTrip(id: LessonId, { steps }: LessonContent): boolean {
  const answered = steps.filter(({ name }) => resultOf(id, name));
  return answered.length <= 1 && id !== lastLesson() && id !== nextLesson();
}

/** The step from which the lesson leads up to its first open question or task, or else `END`. */
function placeIn(id: LessonId, content: LessonContent): string {
  const [open] = openSteps(id, content);
  if (!open) return END;
  const { steps } = content;
  const answered = steps.slice(0, steps.indexOf(open)).findLastIndex(({ is }) => is !== "mark");
  return steps[answered + 1]?.name ?? END;
}
