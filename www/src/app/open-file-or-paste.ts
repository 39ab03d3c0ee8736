// Opens pasted text or a file. If that fails, the current run stays open.
import { isRun, readInput, sizeError } from "../lab/editor/detect-format";
import type { EditorStart } from "../lab/editor/initial-content";
import { loadMessages, t } from "../i18n/t.svelte";
import type { LabWith } from "../engine/model/api";
import { unwrapSavedPage } from "../engine/model/storage/saved-page";
import { isLog, openLogs } from "../real/logs/intake";
import { findAddress } from "../teach/playlist/read-paste-or-file";
import { openInLab } from "../ui/file-drop.svelte";

/** Reading fails for a dropped directory. */
const isRecording = async (file: File): Promise<boolean> =>
  (await file
    .slice(0, 4)
    .text()
    .catch(() => "")) === "ZREC";

/**
 * Returns true if a run was opened. A `zoo.cfg` or a script with an error is returned for the editor.
 * Otherwise `lab.problem` has the reason, unless `signal` was aborted or the input is a recording,
 * a playlist or a server log, which open on pages of their own. Only a log brings `others` along.
 */
export async function openRun(
  lab: LabWith<"player" | "opener" | "queries" | "refuse" | "dismiss">,
  source: string | File,
  signal: AbortSignal,
  others: File[] = [],
): Promise<boolean | EditorStart> {
  lab.dismiss();
  await loadMessages();
  const refuse = (reason: string): false => {
    const isText = typeof source === "string";
    if (signal.aborted) lab.dismiss();
    else lab.refuse(isText ? reason : t("input.failed", { name: source.name, reason }));
    return false;
  };
  if (typeof source !== "string" && (await isRecording(source))) {
    const { openRecording } = await import("../real/live/recording/open-file.svelte");
    const error = await openRecording(source, signal);
    return error !== null && refuse(error);
  }
  if (lab.replay) {
    if (typeof source === "string") return refuse(t("recording.open.other"));
    openInLab([source, ...others]);
    return false;
  }
  const content = typeof source === "string" ? source : await unwrapSavedPage(source);
  // A playlist's file begins with its title, which may look like a line of a script or a `zoo.cfg`.
  const address = await findAddress(content);
  if (signal.aborted) return false;
  if (address) {
    window.location.hash = address;
    return false;
  }
  if ((await isLog(source)) && !(await isRun(lab, content))) {
    openLogs([source, ...others]);
    return false;
  }
  const input = await readInput(lab, content);
  if (signal.aborted) return false;
  if ("error" in input) return refuse(input.error);
  const { kind, text } = input;
  if (kind === "zoo-cfg") return { zooCfg: text };
  if (kind === "link") return (await lab.opener.openLink(text)) || refuse(t("input.damaged"));
  if (await lab.opener.openOwnScript(text)) {
    if (!lab.reducedMotion && !lab.exercise && !lab.ownStory) lab.player.play();
    return true;
  }
  const tooLarge = await sizeError(lab, text);
  if (tooLarge !== null || signal.aborted) return refuse(tooLarge ?? "");
  lab.dismiss();
  return { script: text };
}
