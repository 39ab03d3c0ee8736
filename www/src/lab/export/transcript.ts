// The narration up to the cursor as plain text.
import { narrationText } from "../../stage/diagram/event-rows";
import { bugWarning } from "../../i18n/bugs";
import { formatSeconds } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { LabView } from "../../engine/model/api";

/** Returns the last `limit` narrated steps, oldest first. */
export const transcriptLines = (lab: LabView, limit: number): { time: string; text: string }[] =>
  lab.moments(limit).map(({ at_us, narration }) => ({
    time: formatSeconds(at_us, 3),
    text: narrationText(lab, narration),
  }));

export function transcriptText(lab: LabView, title = lab.exercise?.title): string {
  const lines = transcriptLines(lab, Infinity);
  const width = lines.at(-1)?.time.length ?? 0;
  const question = lab.exercise?.question;
  const header = [t("page.title"), title, question, bugWarning(lab.bugs)].filter(Boolean);
  const body = lines.map(({ time, text }) => `${time.padStart(width)}  ${text}`);
  return [...header, "", ...body, ""].join("\n");
}
