// Selections from the path "How Zab works" for people with little time.
import { t } from "../../i18n/t.svelte";
import type { LessonId } from "../lesson/catalogue";
import {
  finished,
  hasFinishedShort,
  lastLesson,
  lastShortLesson,
  lessonAddress,
  results,
  savedScreen,
  savedStage,
  saveStage,
  shortAddress,
} from "../lesson/saved-progress";
import { seenStories } from "../stories/seen-stories";
import { TOUR } from "../stories/stories";
import { drillAddress, type DrillName } from "./drills";
import { hasFinishedRound, PROBLEMS_ADDRESS, PROBLEMS_ID } from "./hour-problems";
import { solvedChallenges } from "./solved-challenges";

export const ROUTE_NAMES = ["ten-minutes", "hour", "election"] as const;
export type RouteName = (typeof ROUTE_NAMES)[number];

/** `short` is the short version of a lesson. No two stops of a route have the same id. */
export type Stop =
  | { kind: "lesson" | "short"; id: LessonId }
  | { kind: "drill"; id: DrillName }
  | { kind: "story" | "challenge" | "problems"; id: string };

export const SHORT_ROUTES: Readonly<Record<RouteName, readonly Stop[]>> = {
  "ten-minutes": [{ kind: "story", id: TOUR }],
  hour: [
    { kind: "short", id: "leader-election" },
    { kind: "short", id: "write-path" },
    { kind: "short", id: "newest-wins" },
    { kind: "short", id: "epochs" },
    { kind: "short", id: "catching-up" },
    { kind: "drill", id: "leader" },
    { kind: "short", id: "uncommitted" },
    { kind: "short", id: "two-leaders" },
    { kind: "short", id: "majority" },
    // Its servers have no bug.
    { kind: "challenge", id: "crashes-and-partitions" },
    { kind: "problems", id: PROBLEMS_ID },
  ],
  election: [
    { kind: "lesson", id: "leader-election" },
    { kind: "story", id: "leader-crashes" },
    { kind: "lesson", id: "newest-wins" },
    { kind: "lesson", id: "epochs" },
  ],
};

/** The lessons whose short versions are on the one-hour route. */
export const HOUR_LESSONS: readonly LessonId[] = SHORT_ROUTES.hour.flatMap((stop) =>
  stop.kind === "short" ? stop.id : [],
);

export const routeAddress = (name: RouteName): string => `#/learn/map/${name}`;

/** Parses the part of an address after `#/learn/`. */
export function parseShortRoute(path: string): { name: RouteName; isEnd: boolean } | null {
  const [page, tab, part] = path.split("/");
  const name = ROUTE_NAMES.find((one) => page === "map" && one === tab);
  return name ? { name, isEnd: part === "end" } : null;
}

export function stopAddress(stop: Stop): string {
  switch (stop.kind) {
    case "lesson":
      return lessonAddress(stop.id);
    case "short":
      return shortAddress(stop.id);
    case "drill":
      return drillAddress(stop.id);
    case "story":
      return storyAddress(stop.id);
    case "challenge":
      return `#/challenge/${stop.id}`;
    case "problems":
      return PROBLEMS_ADDRESS;
  }
}

/** Returns the address of the screen at which the user has left a story, or of its start. */
export function storyAddress(id: string): string {
  const screen = seenStories().includes(id) ? undefined : savedScreen(id);
  return `#/scenario/${id}${screen ? `/${screen}` : ""}`;
}

/**
 * A whole lesson also counts for its short version. A drill counts without a mistake, or after any
 * attempt if it is part of the hour, which must not hold the learner up.
 */
export function isDone(stop: Stop): boolean {
  switch (stop.kind) {
    case "lesson":
      return finished().includes(stop.id);
    case "short":
      return finished().includes(stop.id) || hasFinishedShort(stop.id);
    case "drill":
      return results().some(
        ({ lesson, correct }) => lesson === stop.id && (correct > 0 || isOnRoute("hour", lesson)),
      );
    case "story":
      return seenStories().includes(stop.id);
    case "challenge":
      return solvedChallenges().includes(stop.id);
    case "problems":
      return hasFinishedRound();
  }
}

export const isOnRoute = (name: RouteName, id: string | undefined): boolean =>
  SHORT_ROUTES[name].some((stop) => stop.id === id);

/** What the learner is busy with: a route, the review after the hour, or the whole lessons. */
const STAGES = ["tour", "hour", "election", "review", "lessons"] as const;
export type Stage = (typeof STAGES)[number];

/** Returns undefined for a learner who has begun no route, and answered in no lesson. */
export function currentStage(): Stage | undefined {
  const saved = savedStage();
  const stage = STAGES.find((name) => name === saved);
  if (stage) return stage;
  if (lastLesson()) return "lessons";
  if (lastShortLesson()) return "hour";
  return savedScreen(TOUR) || seenStories().includes(TOUR) ? "tour" : undefined;
}

export const enterStage: (stage: Stage) => void = saveStage;

/** The tour has one stop, so no page lists it as a route. */
export function followedRoute(): "hour" | "election" | undefined {
  const stage = currentStage();
  return stage === "hour" || stage === "election" ? stage : undefined;
}

/** True until the end of the route that the learner has begun. No answer elsewhere replaces it. */
export function isRouteUnderWay(): boolean {
  const route = currentStage() === "tour" ? "ten-minutes" : followedRoute();
  return route !== undefined && nextStop(route) !== undefined;
}

/** The review after the hour is one round of problems. */
export function finishReview(): void {
  if (currentStage() === "review") enterStage("lessons");
}

export function leaveRoute(name: RouteName): void {
  if (followedRoute() === name) enterStage(name === "hour" ? "review" : "lessons");
}

/** The route on which the user has reached a stop, if any. */
export function routeOf(id: string): RouteName | undefined {
  const route = followedRoute();
  return route && isOnRoute(route, id) ? route : undefined;
}

/** The link from a stop to the list of its route. */
export function routeLink(id: string): { label: string; href: string } | undefined {
  const name = routeOf(id);
  return (
    name && { label: t("route.named", { title: t(`route.${name}`) }), href: routeAddress(name) }
  );
}

/** The route's first open stop. A learner who leaves the stop `after` open gets a later one. */
export function nextStop(name: RouteName, after?: string): Stop | undefined {
  const stops = SHORT_ROUTES[name];
  const skipped = stops.findIndex((stop) => stop.id === after && !isDone(stop));
  return stops.slice(skipped + 1).find((stop) => !isDone(stop));
}
