// Opens the run of an author's item.
import type { LabWith } from "../../engine/model/api";
import { isRunLink } from "./playlist-format";

/** `source` is a script or a link. */
export const openSource = (lab: LabWith<"opener">, source: string): Promise<boolean> =>
  isRunLink(source) ? lab.opener.openLink(source) : lab.opener.openOwnScript(source);

/** Moves the cursor of that run to where it has come to rest after its last action. */
export async function reachEnd(lab: LabWith<"player">, source: string): Promise<void> {
  if (isRunLink(source)) lab.player.toEnd();
  else if (await lab.player.reach(lab.preparedSteps)) lab.player.seekPosition(lab.preparedSteps);
  await lab.player.runUntilQuiet();
}
