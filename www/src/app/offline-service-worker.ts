import { simulatorDownloaded } from "../engine/worker-client";
import { draftCompleted } from "../ui/draft";

/** Lets the first view load before the service worker downloads everything else. */
const DELAY_MS = 3000;

/** Only Chromium's browsers report this preference. */
function savesData(): boolean {
  const { connection } = navigator as { connection?: { saveData?: boolean } };
  return connection?.saveData === true;
}

/** Registers the service worker that makes the page work offline. Returns a function that cancels this. */
export function enableOffline(): (() => void) | undefined {
  const isFramed = window.top !== window;
  // The single file has nothing to cache.
  if (window.zablabFile) return undefined;
  if (savesData()) return undefined;
  if (isFramed || !import.meta.env.PROD || !("serviceWorker" in navigator)) return undefined;
  const timer = setTimeout(async () => {
    await simulatorDownloaded();
    await draftCompleted();
    // After a failure, the next visit tries again.
    navigator.serviceWorker.register("./sw.js").catch(() => undefined);
  }, DELAY_MS);
  return () => clearTimeout(timer);
}
