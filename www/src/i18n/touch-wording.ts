// Adapts the English messages to a touch screen. The Chinese ones use the same word for both.
import type { Catalogue } from "./fetch-messages";

/** Leaves "Shift-click" and "clicker" as they are. */
const CLICK = /(^|\s)([Cc])lick\b/g;

/** Changes the messages and not their arguments, so a user's text stays as it is. */
export function withTouchWording(catalogue: Catalogue): Catalogue {
  const entries = Object.entries(catalogue).map(([key, message]) => [
    key,
    typeof message === "string"
      ? message.replace(
          CLICK,
          (_, space: string, initial: string) => space + (initial === "C" ? "Tap" : "tap"),
        )
      : message,
  ]);
  return Object.fromEntries(entries) as Catalogue;
}
