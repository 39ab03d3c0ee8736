// What is said of known bugs. The bundle `runs` must be loaded.
import { isKey, t } from "../i18n/t.svelte";

/** What is wrong, in one sentence. */
export function bugSentence(bug: string): string {
  const key = `bug.${bug}`;
  return isKey(key) ? t(key) : "";
}

/** The warning on whatever leaves the page; empty for a run without bugs. */
export const warningOf = (bugs: readonly string[]): string =>
  (bugs.length === 0 ? "" : t("bugs.warning", { bugs: [...bugs], what: bugs.map(bugSentence).join(" ") }));
