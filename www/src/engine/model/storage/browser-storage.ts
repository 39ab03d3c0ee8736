// Access to the browser's storage, which may be blocked or full. Each piece of work has its own key,
// so that a tab cannot overwrite what another tab has stored for something else.

/** `tab` is `sessionStorage`, and `browser` is `localStorage`. */
export type Area = "tab" | "browser";

type Conversion = { from: string | null; to: string };

const VERSION = 1;

const storageOf = (area: Area): Storage =>
  area === "tab" ? window.sessionStorage : window.localStorage;

/** The converted texts that the browser has refused to store, each with the text that it has kept. */
const unsavedConversions = {
  tab: new Map<string, Conversion>(),
  browser: new Map<string, Conversion>(),
};

/** The keys of each area whose last write the browser has refused. */
const refusedKeys = { tab: new Set<string>(), browser: new Set<string>() };
const refusalListeners = new Set<() => void>();

export function readText(area: Area, key: string): string | null {
  try {
    const text = storageOf(area).getItem(key);
    const conversion = unsavedConversions[area].get(key);
    return conversion?.from === text ? conversion.to : text;
  } catch {
    return null;
  }
}

/** Null removes the key. Returns false if the browser refuses, which the page then shows. */
export function writeText(area: Area, key: string, text: string | null): boolean {
  try {
    const storage = storageOf(area);
    if (text === null) storage.removeItem(key);
    else if (storage.getItem(key) !== text) storage.setItem(key, text);
  } catch {
    setRefused(area, key, true);
    return false;
  }
  unsavedConversions[area].delete(key);
  setRefused(area, key, false);
  return true;
}

function setRefused(area: Area, key: string, isRefused: boolean): void {
  const hadRefusals = hasRefusedWrites();
  if (isRefused) refusedKeys[area].add(key);
  else refusedKeys[area].delete(key);
  // A write may come from a component that is rendering, and so must not change any state.
  if (hasRefusedWrites() !== hadRefusals) refusalListeners.forEach((one) => queueMicrotask(one));
}

/** True while the storage lacks anything that this page has tried to store. */
export const hasRefusedWrites = (): boolean => refusedKeys.tab.size + refusedKeys.browser.size > 0;

/** Calls `listener` whenever `hasRefusedWrites` has changed. Returns a function that ends this. */
export function watchRefusedWrites(listener: () => void): () => void {
  refusalListeners.add(listener);
  return () => void refusalListeners.delete(listener);
}

/** Like `writeText`. If the browser refuses, this page still reads `text` until the value changes. */
export function writeConverted(area: Area, key: string, text: string): boolean {
  if (writeText(area, key, text)) return true;
  unsavedConversions[area].set(key, { from: readText(area, key), to: text });
  return false;
}

/** Finds out whether `localStorage` is blocked or full, before the user has made anything. */
export function probeStorage(): void {
  if (writeText("browser", "zablab-probe", "1")) writeText("browser", "zablab-probe", null);
}

export function storedKeys(area: Area, prefix: string): string[] {
  try {
    return Object.keys(storageOf(area)).filter((key) => key.startsWith(prefix));
  } catch {
    return [];
  }
}

export function removeStored(area: Area, prefix: string): void {
  for (const key of storedKeys(area, prefix)) writeText(area, key, null);
}

/** Returns undefined if the value is missing, has another version, or makes `isValid` fail or throw. */
export function readStored<T>(
  area: Area,
  key: string,
  isValid: (value: T) => boolean,
): T | undefined {
  try {
    const { version, value } = JSON.parse(readText(area, key) ?? "") as {
      version: unknown;
      value: T;
    };
    return version === VERSION && isValid(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

export const writeStored = (area: Area, key: string, value: unknown): boolean =>
  writeText(area, key, storedText(value));

/** The text from which `readStored` reads a value. */
export const storedText = (value: unknown): string => JSON.stringify({ version: VERSION, value });
