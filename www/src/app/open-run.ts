// Opens a run from pasted text or from a file. If that fails, the current run stays open.
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { findRun, readRunFile, type RunText } from "../model/file";

/** Returns true on success. Otherwise `lab.problem` has the reason, unless `signal` was aborted. */
export async function openRun(
  lab: LabApi,
  source: string | File,
  signal: AbortSignal,
): Promise<boolean> {
  lab.dismiss();
  await loadBundles("dialogs");
  const isText = typeof source === "string";
  const run = isText
    ? (findRun(source) ?? ({ error: "no-link" } as const))
    : await readRunFile(source);
  if (signal.aborted) return false;
  const reason = "error" in run ? t(`open.error.${run.error}`) : await tryOpen(lab, run);
  if (reason === null) return true;
  if (!signal.aborted)
    lab.refuse(isText ? reason : t("open.fileFailed", { name: source.name, reason }));
  return false;
}

/** Returns the error message, or null on success. */
async function tryOpen(lab: LabApi, { text, isLink }: RunText): Promise<string | null> {
  if (isLink) {
    if (await lab.openLink(text)) return null;
    return t(lab.problem?.kind === "trace" ? "problem.trace" : "open.damaged");
  }
  if (await lab.openPlayed(text)) {
    if (!lab.reducedMotion) lab.play();
    return null;
  }
  const { kind, line, message = "" } = lab.problem ?? {};
  // The message of a syntax error already contains its position.
  return line === undefined || kind === "syntax"
    ? message
    : t("open.line", { line: String(line), reason: message });
}
