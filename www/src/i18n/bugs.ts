// Descriptions of the known bugs. The `bugs` bundle must be loaded.
import { originOf } from "../engine/model/setups/bugs";
import { t, tOptional } from "./t.svelte";

export function bugSentence(bug: string): string {
  return tOptional(`bug.${bug}`) ?? "";
}

/** Says whether a bug is a reported one, with its issue number, or a rule changed on purpose. */
export function bugOrigin(bug: string): string {
  const origin = originOf(bug);
  if (origin.kind !== "reported") return t(`bugs.origin.${origin.kind}`);
  return t("bugs.origin.reported", { issue: String(origin.issue) });
}

/** The origin and the sentence of a bug, for places that can show only plain text. */
export const bugDescription = (bug: string): string =>
  t("bugs.described", { origin: bugOrigin(bug), what: bugSentence(bug) });

/** The warning on exported images and transcripts. Empty for a run without bugs. */
export function bugWarning(bugs: readonly string[]): string {
  if (bugs.length === 0) return "";
  return t("bugs.warning", { bugs: [...bugs], what: bugs.map(bugDescription).join(" ") });
}
