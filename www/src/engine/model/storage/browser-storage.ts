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

export function readText(area: Area, key: string): string | null {
  try {
    const text = storageOf(area).getItem(key);
    const conversion = unsavedConversions[area].get(key);
    return conversion?.from === text ? conversion.to : text;
  } catch {
    return null;
  }
}

/** Null removes the key. Returns false if the browser refuses. */
export function writeText(area: Area, key: string, text: string | null): boolean {
  try {
    if (text === null) storageOf(area).removeItem(key);
    else storageOf(area).setItem(key, text);
    unsavedConversions[area].delete(key);
    return true;
  } catch {
    return false;
  }
}

/** Like `writeText`. If the browser refuses, this page still reads `text` until the value changes. */
export function writeConverted(area: Area, key: string, text: string): boolean {
  if (writeText(area, key, text)) return true;
  unsavedConversions[area].set(key, { from: readText(area, key), to: text });
  return false;
}

/** False if `localStorage` is blocked or full. */
export const canStore = (): boolean =>
  writeText("browser", "zablab-probe", "1") && writeText("browser", "zablab-probe", null);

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
