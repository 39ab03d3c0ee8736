// The names and routes of a playlist's items, and the steps that a lesson item includes.
import { currentLanguage, t } from "../../i18n/t.svelte";
import { cardOf, isLesson } from "../../course/lesson/catalogue";
import { plainText } from "../../course/lesson/parse-text";
import { drillAddress } from "../../course/outline/drills";
import { isDrill, isTopic, topicTitle } from "../../course/problem/topics";
import { playsAsStory } from "../../course/stories/stories";
import { storyCardOf } from "../../course/stories/story-cards";
import { findScenario } from "../../manual/scenarios";
import type { Article } from "../../manual/texts";
import { currentId } from "../../ui/old-ids";
import { isRunLink, type Item, type Playlist } from "./playlist-format";

export const playlistTitle = ({ title, use }: Playlist): string =>
  title.trim() || t(`playlist.untitled.${use}`);

/** `scenarios` are the articles that have the scenarios' titles. A story needs none. */
export function itemTitle(item: Item, scenarios: readonly Article[]): string {
  if ("title" in item) return item.title.trim() || t(`playlist.kind.${item.is}`);
  const id = currentId(item.id);
  if (item.is === "problem") return isTopic(id) ? topicTitle(id) : id;
  if (item.is === "lesson")
    return isLesson(id) ? plainText(cardOf(id).title[currentLanguage()]) : id;
  const text = storyCardOf(id) ?? scenarios.find(({ key }) => key === id);
  return text?.[currentLanguage()].title ?? id;
}

export const isStory = (item: Item): boolean =>
  item.is === "scenario" && playsAsStory(currentId(item.id));

export function itemKind(item: Item): string {
  if (item.is === "scenario" && findScenario(currentId(item.id))?.bug)
    return t("playlist.kind.bug");
  return t(isStory(item) ? "kind.story" : `playlist.kind.${item.is}`);
}

/** The route at which a student can open an item without the playlist, if there is one. */
export function itemAddress(item: Item): string | undefined {
  if (item.is === "toy") return "#/start";
  if (item.is === "run") return isRunLink(item.source) ? item.source : undefined;
  if (!("id" in item)) return undefined;
  const id = currentId(item.id);
  if (item.is === "scenario") return `#/scenario/${id}`;
  if (item.is === "lesson") return `#/lesson/${id}${item.from ? `/${item.from}` : ""}`;
  return isDrill(id) ? drillAddress(id, item.seed) : `#/lesson/${id}/practice/${item.seed}`;
}

/** Returns no steps if the lesson no longer has the first or the last one. */
export function stepsOf<S extends { name: string }>(
  steps: readonly S[],
  range: { from?: string; to?: string; steps?: readonly { name: string }[] },
): S[] {
  const indexOf = (name: string): number => steps.findIndex((step) => step.name === name);
  const first = range.from === undefined ? 0 : indexOf(range.from);
  const last = range.to === undefined ? steps.length - 1 : indexOf(range.to);
  const inRange = first < 0 ? [] : steps.slice(first, last + 1);
  return inRange.filter(({ name }) => range.steps?.some((step) => step.name === name) ?? true);
}
