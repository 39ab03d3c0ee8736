// Assigns the stories to the chapters of the course map.
import type { Card } from "../stories/cards";
import { TOUR } from "../stories/stories";

/** A story belongs to the chapter of its lesson. The tour comes before all chapters. */
export function storiesOfChapter(lessons: readonly string[], cards: readonly Card[]): string[] {
  const ids = lessons.flatMap((id) =>
    cards.filter(({ lesson }) => lesson === id).map(({ scenario }) => scenario),
  );
  return ids.filter((id) => id !== TOUR);
}
