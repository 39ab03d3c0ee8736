// Reads pasted text and files. The size is checked before anything else.
import { t } from "../i18n/t.svelte";
import { FILE_SIZE_MAX, readTextFile } from "../model/file";
import type { Found } from "./armor";

export const tooLarge = (): string =>
  t("playlist.input.too-large", { max: FILE_SIZE_MAX / 2 ** 20 });

/** Cancels a paste that would exceed the limit, and returns whether it did. */
export function refusePaste(event: ClipboardEvent, present = 0): boolean {
  const length = event.clipboardData?.getData("text/plain").length ?? 0;
  if (present + length > FILE_SIZE_MAX) event.preventDefault();
  return event.defaultPrevented;
}

/** Returns the text of the readable files, and a message for each other one. */
export async function readFiles(
  files: readonly File[],
  present = 0,
): Promise<{ text: string; errors: string[] }> {
  if (files.reduce((sum, { size }) => sum + size, present) > FILE_SIZE_MAX)
    return { text: "", errors: [tooLarge()] };
  const [texts, errors]: [string[], string[]] = [[], []];
  for (const file of files) {
    const read = await readTextFile(file);
    if ("text" in read) texts.push(read.text);
    else errors.push(t("playlist.input.notText", { name: file.name }));
  }
  return { text: texts.join("\n"), errors };
}

/** Says why a text has no readable playlist. */
export const playlistError = ({ damaged, newer }: Found<unknown>): string =>
  t(`playlist.link.${newer.length > 0 ? "newer" : damaged.length > 0 ? "damaged" : "none"}`);

/** Makes a title safe as the name of a file. */
export const fileName = (title: string, extension: string): string =>
  `${
    title
      .replace(/[^\p{L}\p{N}]+/gu, "-")
      .replace(/^-|-$/g, "")
      .slice(0, 60) || "zablab"
  }.${extension}`;
