import { t } from "../../../i18n/t.svelte";
import type { LabWith } from "../../../engine/model/api";
import { isTooLong, type LineError } from "../script-lines";

/**
 * Runs script lines until one fails, and returns its error. The form shows the error at its
 * field, so it is removed from the page's own error display.
 */
export async function submitLines(
  lab: LabWith<"edits" | "dismiss">,
  lines: readonly string[],
): Promise<LineError | null> {
  if (lines.some(isTooLong)) return { message: t("actions.form.error.tooLong") };
  for (const line of lines) {
    if (await lab.edits.act(line)) continue;
    const error = lab.problem ?? { message: t("actions.form.error.failed") };
    lab.dismiss();
    return error;
  }
  return null;
}
