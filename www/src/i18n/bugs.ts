// Descriptions of the known bugs. The `bugs` bundle must be loaded.
import { isKey, t } from "./t.svelte";

export function bugSentence(bug: string): string {
  const key = `bug.${bug}`;
  return isKey(key) ? t(key) : "";
}

/** The warning on exported images and transcripts. Empty for a run without bugs. */
export function bugWarning(bugs: readonly string[]): string {
  if (bugs.length === 0) return "";
  return t("bugs.warning", { bugs: [...bugs], what: bugs.map(bugSentence).join(" ") });
}
