// Reads a lesson from disk.
import { readdir, readFile } from "node:fs/promises";

/** Returns the files of a lesson, by name. `collection` is a directory of `lessons/`. */
export async function readLessonFiles(
  id: string,
  collection = "course",
): Promise<Record<string, string>> {
  const directory = new URL(`../../lessons/${collection}/${id}/`, import.meta.url);
  const entries = (await readdir(directory)).map(
    async (name) => [name, await readFile(new URL(name, directory), "utf8")] as const,
  );
  return Object.fromEntries(await Promise.all(entries));
}
