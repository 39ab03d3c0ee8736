// Browser tabs, as far as their storage is concerned.
import { vi } from "vitest";

/** As in a browser, the stored keys are the object's own properties. */
function createStorage(): Storage {
  const entries: Record<string, string> = Object.create({
    getItem: (key: string) => (Object.hasOwn(entries, key) ? entries[key] : null),
    setItem: (key: string, value: string) => void (entries[key] = value),
    removeItem: (key: string) => void Reflect.deleteProperty(entries, key),
  });
  return entries as unknown as Storage;
}

export type Tab = { localStorage: Storage; sessionStorage: Storage };

export const switchTo = (tab: Tab): void => void vi.stubGlobal("window", tab);

/** Switches to a new tab of the same browser as `other`, or of a new browser. */
export function openTab(other?: Tab): Tab {
  const localStorage = other?.localStorage ?? createStorage();
  const tab = { localStorage, sessionStorage: createStorage() };
  switchTo(tab);
  return tab;
}

/** Makes a storage refuse further writes. */
export function fillStorage(storage = window.localStorage): void {
  (Object.getPrototypeOf(storage) as Storage).setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
}
