// The saved recording that is open. It exists only in memory, never in storage or in a link.
import type { Host } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import type { Destination } from "./recorded-backend.svelte";
import { createRecordedLab, type RecordedLab } from "./recorded-lab";
import { stopText } from "./wording";

/** Twice the size at which a recording stops, in bytes. */
const FILE_SIZE_MAX = 64 * 2 ** 20;

let current = $state.raw<{ lab: RecordedLab; file: File } | null>(null);

let isLoadingPart = $state(false);

export const openedRecording = (): typeof current => current;

/** True while another part of the open file is being replayed. */
export const loadingPart = (): boolean => isLoadingPart;

/** Shows a step of a recording. A step outside the window of a file reopens the file there. */
export async function goToStep(
  lab: RecordedLab,
  step: number,
  host: Host | null = null,
): Promise<void> {
  const { summary } = lab.backend;
  if ((await lab.backend.showStep(step, host)) || !summary || !current || isLoadingPart) return;
  isLoadingPart = true;
  const reason = await openRecording(current.file, undefined, { summary, step, host });
  isLoadingPart = false;
  if (reason !== null) lab.refuse(reason);
}

/**
 * Replays a file and shows it. If that fails, it returns the reason and nothing changes.
 * It asks before it discards simulated branches.
 */
export async function openRecording(
  file: File,
  signal?: AbortSignal,
  destination?: Destination,
): Promise<string | null> {
  if (file.size > FILE_SIZE_MAX) {
    return t("recording.open.tooLarge", { max: FILE_SIZE_MAX / 2 ** 20 });
  }
  // The file on disk may change before another part of it is shown.
  const copy = destination ? file : new File([await file.arrayBuffer()], file.name);
  const lab = createRecordedLab();
  if (!(await lab.backend.openFile(copy, signal, destination))) {
    lab.dispose();
    const { stop } = lab.backend;
    if (!stop || stop.reason === "end" || stop.reason === "full") return t("recording.open.empty");
    return `${stopText(stop)} (${stop.message})`;
  }
  const question = t(destination ? "recording.part.discards" : "recording.open.discards");
  if (current?.lab.backend.hasBranches && !window.confirm(question)) {
    lab.dispose();
    return null;
  }
  current?.lab.dispose();
  current = { lab, file: copy };
  window.location.hash = "#/recording";
  return null;
}
