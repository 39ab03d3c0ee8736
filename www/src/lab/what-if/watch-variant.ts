import type { LabWith } from "../../engine/model/api";
import type { Sweep } from "../../engine/model/reruns/sweep.svelte";
import { sceneOf, variantName } from "./wording";

/** Makes the selected run the lab's, and plays it from where it becomes interesting. */
export async function watchVariant(lab: LabWith<"player" | "edits">, sweep: Sweep): Promise<void> {
  const { result, selected: point } = sweep;
  if (!result) return;
  const name = variantName(sceneOf(lab), sweep, result);
  const fault = sweep.fault ?? sweep.variables?.faults[0];
  const start_us = (result.unit ? fault?.at_us : result.points[0]?.value) ?? 0;

  sweep.stop();
  if (!(await lab.edits.showOtherRun({ do: "variant", point, as: "branch" }, name))) return;

  const firstStep = (lab.recording?.timeMap.positionAt(start_us - 1) ?? 0) + 1;
  lab.player.playFrom(Math.min(firstStep, lab.position));
}
