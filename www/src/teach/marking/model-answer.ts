// Finds the model answer to a written item. The copy that students get has none.
import { storedVersions } from "../playlist/drafts";
import { idOf, type Playlist } from "../playlist/playlist-format";

/** Returns Markdown, which is empty if there is no model answer. */
export async function modelAnswer(playlist: Playlist, index: number): Promise<string> {
  const own = [...storedVersions(idOf(playlist)), playlist]
    .map(({ items }) => items[index]?.notes)
    .find(Boolean);
  if (own !== undefined) return own;

  const { loadReadyTexts, readyAnswer } = await import("../ready/lectures");
  await loadReadyTexts();
  return readyAnswer(playlist.items[index]?.text);
}
