// The stories that `lessons/scenarios` declares, and their addresses.
import outline from "outline:stories";

import { TOUR } from "./story-outline";

export { TOUR };

/** The stories in each row of the gallery. */
export const STORY_ROWS = outline.rows;

/** The stories that the gallery, the course map and the lessons offer. */
export const STORIES: readonly string[] = [TOUR, ...Object.values(STORY_ROWS).flat()];

const MERGED: ReadonlyMap<string, string> = new Map(Object.entries(outline.merged));

/** A merged story keeps its screens, because released links and lectures name them. */
export const playsAsStory = (id: string): boolean => STORIES.includes(id) || MERGED.has(id);

export const nextStory = (id: string): string | undefined =>
  STORIES[STORIES.indexOf(MERGED.get(id) ?? id) + 1];

/** Stands in a story's address in place of a mark, and opens its sweep or its fix. */
export const SWEEP_SCREEN = "try";

/** Returns the story that an address opens. One with an entry of the index opens in the lab. */
export function storyAt(address: string): string | undefined {
  const id = /^#\/scenario\/([\w-]+)(?:\/[\w-]*)?(?:\?|$)/.exec(address)?.[1];
  return id !== undefined && playsAsStory(id) ? id : undefined;
}
