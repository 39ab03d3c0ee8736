// Remembers across visits that the user has gone past the front door.
import { storedKeys, writeText } from "../engine/model/storage/browser-storage";

const STORAGE_KEY = "zablab.first";

export function rememberVisit(): void {
  writeText("browser", STORAGE_KEY, "closed");
}

/** Only the front door sets the key, and a link can lead past it, so anything stored counts. */
export function hasVisited(): boolean {
  return storedKeys("browser", "zablab.").length > 0;
}
