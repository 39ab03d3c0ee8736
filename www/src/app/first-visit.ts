// Remembers across visits that the user has gone past the front door.
import { storedKeys, writeText } from "../engine/model/storage/browser-storage";

const STORAGE_KEY = "zablab.first";

export function rememberVisit(): void {
  writeText("browser", STORAGE_KEY, "closed");
}

/** Earlier releases set the key only for some visitors, so anything stored counts. */
export function hasVisited(): boolean {
  return storedKeys("browser", "zablab.").length > 0;
}
