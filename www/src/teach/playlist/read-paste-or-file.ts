// Reads pasted text and files. The size is checked before anything else.
import { t } from "../../i18n/t.svelte";
import { FILE_SIZE_MAX, readTextFile } from "../../engine/model/storage/run-file";
import type { Found } from "./code-encoding";
import { addressOf, findPlaylists } from "./playlist-format";

export const tooLarge = (): string =>
  t("playlist.input.too-large", { max: FILE_SIZE_MAX / 2 ** 20 });

/** Returns the text of the readable files, for finding their links, and a message for each other one. */
export async function readFiles(
  files: readonly File[],
): Promise<{ text: string; errors: string[] }> {
  if (files.reduce((sum, { size }) => sum + size, 0) > FILE_SIZE_MAX)
    return { text: "", errors: [tooLarge()] };
  const texts: string[] = [];
  const errors: string[] = [];
  for (const file of files) {
    const read = await readTextFile(file);
    if ("text" in read) texts.push(read.text);
    else errors.push(t("playlist.input.notText", { name: file.name }));
  }
  return { text: texts.join("\n"), errors };
}

/** Says why a text has no readable playlist. */
export function playlistError({ damaged, newer }: Found<unknown>): string {
  if (newer.length > 0) return t("playlist.link.newer");
  if (damaged.length > 0) return t("playlist.link.damaged");
  return t("playlist.link.none");
}

/** Returns the route of the playlist in a text or a file, unless it is only in a comment. */
export async function findAddress(source: string | File): Promise<string | undefined> {
  const read = typeof source === "string" ? { text: source } : await readTextFile(source);
  const [playlist] = "text" in read ? findPlaylists(read.text.replace(/^# .*/gm, "")).values : [];
  return playlist && addressOf(playlist);
}
