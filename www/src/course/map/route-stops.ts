// Describes the stops of a short route.
import { currentLanguage, t } from "../../i18n/t.svelte";
import type { IconName } from "../../ui/icons";
import { cardOf } from "../lesson/catalogue";
import { CHALLENGES } from "../outline/challenges";
import { ROUND_LENGTH } from "../outline/hour-problems";
import { isDone, type RouteName, SHORT_ROUTES, type Stop } from "../outline/short-routes";
import { storyCardOf } from "../stories/story-cards";

export type StopCard = { title: string; kind: string; icon: IconName; minutes: number };

/** A challenge has no fixed length. This allows for two attempts and its question. */
const CHALLENGE_MINUTES = 5;
/** A drill has about five decisions, each with a picture to study and a rule to read. */
const DRILL_MINUTES = 5;
/** A problem has new numbers to work through, a run to watch and an explanation to read. */
const PROBLEM_MINUTES = 1.5;

export function describeStop(stop: Stop): StopCard {
  const language = currentLanguage();
  switch (stop.kind) {
    case "lesson":
    case "short": {
      const card = cardOf(stop.id);
      const short = stop.kind === "short" ? card.short : undefined;
      const kind = t(short ? `lesson.phase.${short.phase}` : "kind.lesson");
      return { title: card.title[language], kind, icon: "book", minutes: (short ?? card).minutes };
    }
    case "drill": {
      const title = t(`drill.${stop.id}`);
      return { title, kind: t("kind.drill"), icon: "dice", minutes: DRILL_MINUTES };
    }
    case "challenge": {
      const title = CHALLENGES.find(({ id }) => id === stop.id)?.title[language] ?? "";
      return { title, kind: t("kind.challenge"), icon: "flag", minutes: CHALLENGE_MINUTES };
    }
    case "problems": {
      const minutes = Math.ceil(ROUND_LENGTH * PROBLEM_MINUTES);
      return { title: t("route.problems"), kind: t("nav.review"), icon: "dice", minutes };
    }
    case "story": {
      const card = storyCardOf(stop.id);
      const title = card?.[language].title ?? "";
      return { title, kind: t("kind.story"), icon: "play", minutes: card?.minutes ?? 0 };
    }
  }
}

export const minutesOf = (name: RouteName): number =>
  SHORT_ROUTES[name].reduce((sum, stop) => sum + describeStop(stop).minutes, 0);

/** The length of a route, and the user's progress on it. */
export function summaryOf(name: RouteName): string {
  const stops = SHORT_ROUTES[name];
  const length = t("route.minutes", { minutes: minutesOf(name) });
  const done = stops.filter(isDone).length;
  return done > 0 ? `${length} · ${t("course.done", { done, all: stops.length })}` : length;
}
