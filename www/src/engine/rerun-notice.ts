// A stored run that depends on changed behavior is rerun on today's protocol when it opens.
import type { Done } from "./types";

/** Removes the item with which the response to `open` reports a rerun. True if there was one. */
export function takeRerunNotice({ frames: [first] }: Done): boolean {
  const [item, ...others] = first?.narration ?? [];
  if (!first || item?.key !== "rerun") return false;
  first.narration = others;
  return true;
}
