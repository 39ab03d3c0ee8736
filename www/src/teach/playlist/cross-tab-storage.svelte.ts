// Reactive access to `localStorage`. Every read is fresh, so that two tabs see each other's changes.
import { untrack } from "svelte";

import { watchStorage } from "../../course/lesson/saved-progress";
import { readText, storedKeys, writeText } from "../../engine/model/storage/browser-storage";

/** The values that the browser refused to store, until the page is closed. */
let unsaved = $state.raw<Readonly<Record<string, string | null>>>({});

export function readStored(key: string): string | null {
  watchStorage();
  return key in unsaved ? (unsaved[key] ?? null) : readText("browser", key);
}

/** Null removes the value. Returns false if it is kept only in memory. */
export function writeStored(key: string, value: string | null): boolean {
  const isSaved = writeText("browser", key, value);
  const others = Object.entries(untrack(() => unsaved)).filter(([other]) => other !== key);
  // The assignment also notifies this tab's readers, which get no storage event.
  unsaved = Object.fromEntries(isSaved ? others : [...others, [key, value]]);
  return isSaved;
}

/** Returns the rest of each key that starts with a prefix, in order. */
export function storedNames(prefix: string): string[] {
  watchStorage();
  return [
    ...Object.keys(unsaved),
    ...storedKeys("browser", prefix).filter((key) => !(key in unsaved)),
  ]
    .filter((key) => key.startsWith(prefix))
    .map((key) => key.slice(prefix.length))
    .sort();
}

/** True if a reload would lose something, because storage is full or blocked. */
export const hasUnsaved = (): boolean => Object.keys(unsaved).length > 0;
