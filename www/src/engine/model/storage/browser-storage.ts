// Access to the browser's storage, which may be blocked or full. Each piece of work has its own key,
// so that a tab cannot overwrite what another tab has stored for something else.

/** `tab` is `sessionStorage`, and `browser` is `localStorage`. */
export type Area = "tab" | "browser";

const VERSION = 1;

const storageOf = (area: Area): Storage =>
  area === "tab" ? window.sessionStorage : window.localStorage;

export function readText(area: Area, key: string): string | null {
  try {
    return storageOf(area).getItem(key);
  } catch {
    return null;
  }
}

/** Null removes the key. Returns false if the browser refuses. */
export function writeText(area: Area, key: string, text: string | null): boolean {
  try {
    if (text === null) storageOf(area).removeItem(key);
    else storageOf(area).setItem(key, text);
    return true;
  } catch {
    return false;
  }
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
  writeText(area, key, JSON.stringify({ version: VERSION, value }));
