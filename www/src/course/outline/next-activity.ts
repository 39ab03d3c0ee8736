// The one thing to do next: the tour, the hour, Review, and then the lessons. Every main button of
// the course asks this module.
import { t } from "../../i18n/t.svelte";
import { type LessonId, LESSONS } from "../lesson/catalogue";
import { lessonsOf, type Path } from "../lesson/course-paths";
import { finished, lastLesson, results } from "../lesson/saved-progress";
import { seenStories } from "../stories/seen-stories";
import { TOUR } from "../stories/stories";
import { pathOf } from "./course-order";
import {
  currentStage,
  followedRoute,
  isOnRoute,
  nextStop,
  routeAddress,
  type RouteName,
  type Stop,
  stopAddress,
} from "./short-routes";

/** A `route` is the page that lists a route's stops, and its `end` the same page after the last. */
export type Activity =
  | Stop
  | { kind: "route" | "end"; id: RouteName }
  | { kind: "review" }
  | { kind: "summary"; id: Path };

/** `after` is the id of the lesson, story, drill or challenge that the learner has just ended. */
export function nextActivity(after?: string): Activity {
  const stage = currentStage();
  if (stage === undefined || stage === "tour") {
    const hasSeenTour = after === TOUR || seenStories().includes(TOUR);
    return hasSeenTour ? { kind: "route", id: "hour" } : { kind: "story", id: TOUR };
  }

  const route = followedRoute();
  if (route) {
    const stop = nextStop(route, after);
    if (stop) return stop;
    if (isOnRoute(route, after)) return { kind: "end", id: route };
  }

  const isAfterHour = stage === "hour" || stage === "review";
  if (isAfterHour && hasMadeMistake()) return { kind: "review" };

  const id = nextLesson(after);
  return id ? { kind: "lesson", id } : { kind: "summary", id: pathOf(after ?? lastLesson()) };
}

const hasMadeMistake = (): boolean =>
  results().some(({ kind, correct, tries }) => kind !== "task" && correct < tries);

/** The first open lesson of the learner's path from the current one on, or else before it. */
export function nextLesson(after?: string): LessonId | undefined {
  const current = LESSONS.find((id) => id === after) ?? lastLesson();
  const lessons = lessonsOf(pathOf(current));
  const index = lessons.findIndex((id) => id === current);
  const candidates = [...lessons.slice(Math.max(0, index)), ...lessons];
  return candidates.find((id) => id !== after && !finished().includes(id));
}

export function activityAddress(activity: Activity): string {
  switch (activity.kind) {
    case "route":
      return routeAddress(activity.id);
    case "end":
      return `${routeAddress(activity.id)}/end`;
    case "review":
      return "#/learn/review";
    case "summary":
      return `#/learn/recap/${activity.id}`;
    default:
      return stopAddress(activity);
  }
}

/** The label of the button that leads to an activity. */
export function activityLabel(activity: Activity): string {
  switch (activity.kind) {
    case "story":
      return t(activity.id === TOUR ? "route.ten-minutes" : "story.nextScenario");
    case "lesson":
    case "short":
      return t("next.lesson");
    case "drill":
      return t(`drill.${activity.id}`);
    case "challenge":
      return t("kind.challenge");
    case "problems":
      return t("route.problems");
    case "route":
      return t(`route.${activity.id}`);
    case "end":
      return t("route.finish");
    case "review":
      return t("nav.review");
    case "summary":
      return t("next.summary");
  }
}
