// Finds the narration item that is the caption of its step, and that sets the reading time.
import type { Narration } from "../engine/types";

export { Importance } from "../engine/types";

/** The simulator marks the caption, unless it is the last item. */
export const captionItem = (items: readonly Narration[]): Narration | undefined =>
  items.find(({ is_caption }) => is_caption) ?? items.at(-1);
