// The token that authorizes requests to `zablab up`. Only this tab keeps it.
import { readText, writeText } from "../../engine/model/storage/browser-storage";

const STORAGE_KEY = "zablab.liveToken";
/** `zablab up` listens only on the loopback interface, so no other host may see the token. */
const LOOPBACK = /^(127\.0\.0\.1|localhost|\[::1\])$/;

/** Splits a fragment such as `#/live/TOKEN?lang=en` into the token and the remaining fragment. */
export function splitToken(hash: string): { token: string | null; rest: string } {
  const [, path = "", query = ""] = /^#\/live\/?([^?]*)(.*)$/s.exec(hash) ?? [];
  // A terminal may take the punctuation after an address for a part of it.
  return { token: /^[\w-]+/.exec(path)?.[0] ?? null, rest: `#/live${query}` };
}

/** Moves the token from the address bar into the tab's storage, and returns the stored token. */
export function takeToken(): string | null {
  const { hash, hostname } = window.location;
  const { token, rest } = splitToken(hash);
  if (hash !== rest) window.history.replaceState(null, "", rest);
  if (!LOOPBACK.test(hostname)) return null;
  if (token !== null) writeText("tab", STORAGE_KEY, token);
  return token ?? readText("tab", STORAGE_KEY);
}
