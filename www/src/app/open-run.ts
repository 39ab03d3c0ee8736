// Opens a run from pasted text or from a file. If that fails, the current run stays open.
import { loadBundles, t } from "../i18n/t.svelte";
import type { LabApi } from "../model/api";
import { readRunFile } from "../model/file";
import { findLink, zlabLink } from "../model/zlab";

const SCRIPT_HEADER = /^\s*(#.*\s+)*zablab script\b/;

/** Returns true on success. Otherwise `lab.problem` has the reason, unless the signal was aborted. */
export async function openRun(lab: LabApi, source: string | File, signal: AbortSignal): Promise<boolean> {
  lab.dismiss();
  await loadBundles("dialogs");
  const error = typeof source === "string" ? await openText(lab, source, signal) : await openFile(lab, source, signal);
  if (error === null) return true;
  if (signal.aborted) return false;
  lab.refuse(typeof source === "string" ? error : t("open.fileFailed", { name: source.name, reason: error }));
  return false;
}

/** Returns the error message, or null on success. */
async function openFile(lab: LabApi, file: File, signal: AbortSignal): Promise<string | null> {
  const link = await zlabLink(file);
  if (link !== null) return openText(lab, link, signal);
  const content = await readRunFile(file);
  return "error" in content ? t(`open.error.${content.error}`) : openText(lab, content.text, signal);
}

/** Returns the error message, or null on success. */
async function openText(lab: LabApi, text: string, signal: AbortSignal): Promise<string | null> {
  if (signal.aborted) return "";
  if (SCRIPT_HEADER.test(text)) return openScript(lab, text);
  const link = findLink(text);
  if (link === null) return t("open.noLink");
  if (await lab.openLink(link)) return null;
  return t(lab.problem?.kind === "trace" ? "problem.trace" : "open.damaged");
}

async function openScript(lab: LabApi, script: string): Promise<string | null> {
  if (await lab.openPlayed(script)) {
    if (!lab.reducedMotion) lab.play();
    return null;
  }
  const { kind, line, message = "" } = lab.problem ?? {};
  // The message of a syntax error already contains its position.
  return line === undefined || kind === "syntax" ? message : t("open.line", { line: String(line), reason: message });
}
