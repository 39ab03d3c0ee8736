// A student's answers and attempts. Each tab has its own copy, and a new tab continues the latest.
import { checksum } from "./checksum";
import { readStored, readText, removeStored, writeStored, writeText } from "./browser-storage";

const PREFIX = "zablab.work.";

export const workKey = (...parts: string[]): string => PREFIX + parts.join(".");

/** A short hash of a text, for use in keys. */
export const digest = (text: string): string => checksum(text).toString(36);

export const readWork = <T>(key: string, isValid: (value: T) => boolean): T | undefined =>
  readStored("tab", key, isValid) ?? readStored("browser", key, isValid);

/** Stores work for this tab. With `isShared`, tabs that are opened later continue it. */
export function keepWork(key: string, value: unknown, isShared: boolean): void {
  const before = readText("tab", key);
  writeStored("tab", key, value);
  if (readText("tab", key) === before) return;
  if (isShared) writeStored("browser", key, value);
  // A different copy belongs to another tab.
  else if (readText("browser", key) === before) writeText("browser", key, null);
}

export function clearWork(): void {
  removeStored("tab", PREFIX);
  removeStored("browser", PREFIX);
}
