// Looks up the cards of the stories.
import stories from "gallery:stories";

import type { Card } from "./cards";

/** In the gallery's order. */
export const STORY_CARDS: readonly Card[] = [
  ...(stories.tour ? [stories.tour] : []),
  ...stories.rows.flatMap(({ cards }) => cards),
];

export const storyCardOf = (id: string): Card | undefined =>
  STORY_CARDS.find(({ scenario }) => scenario === id);
