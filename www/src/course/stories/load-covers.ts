// Loads the pictures of the cards, which are much larger than their texts.
import type { Covers } from "./cards";
import { STORIES } from "./stories";

/** Drawing a whole page of pictures at once would delay the first click. */
const CARDS_PER_FRAME = 4;

const waiting: (() => void)[] = [];

/** Resolves in the frame in which the card may draw them. */
export async function loadCovers(scenario: string): Promise<Covers[string] | undefined> {
  const covers = await (STORIES.includes(scenario)
    ? import("gallery:story-covers")
    : import("gallery:example-covers"));
  await new Promise<void>((resolve) => {
    if (waiting.length === 0) requestAnimationFrame(releaseCards);
    waiting.push(resolve);
  });
  return covers.default[scenario];
}

function releaseCards(): void {
  for (const resolve of waiting.splice(0, CARDS_PER_FRAME)) resolve();
  if (waiting.length > 0) requestAnimationFrame(releaseCards);
}
