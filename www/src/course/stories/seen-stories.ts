// Remembers which stories the user has seen.
import { readStored, writeStored } from "../../engine/model/storage/browser-storage";

const STORAGE_KEY = "zablab.seenStories";

/** The stories whose last screen the user has reached. */
export const seenStories = (): string[] =>
  readStored<string[]>("browser", STORAGE_KEY, Array.isArray) ?? [];

export const forgetSeenStories = (): void => void writeStored("browser", STORAGE_KEY, []);

export function markSeen(id: string): void {
  const seen = seenStories();
  if (!seen.includes(id)) writeStored("browser", STORAGE_KEY, [...seen, id]);
}
