import { t } from "../../i18n/t.svelte";
import type { Lane } from "../../engine/model/api";
import type { Picture } from "../../engine/model/picture/picture";
import { actionLabel, capitalize } from "./action-label";

/** Returns the user's name for a branch, or else a name after the action that created it. */
export function branchName(branch: Lane, picture: Pick<Picture, "servers"> | null): string {
  const { id, name, parent, undone, details, message } = branch;
  if (name !== null) return name;
  const names = picture ?? { servers: [] };
  const isRecording = names.servers.some(({ process }) => process);
  if (parent === null) return t(isRecording ? "timeline.branch.real" : "timeline.branch.main");
  if (undone && details)
    return t("timeline.branch.undo", { action: actionLabel(details, message, names) });
  // A branch that starts with a delivery was created by delivering that message early.
  if (details && (details.category !== "automatic" || details.keyword === "deliver"))
    return capitalize(actionLabel(details, message, names));
  if (isRecording) return t("timeline.branch.simulated", { number: id });
  return t("timeline.branch.numbered", { number: id + 1 });
}
