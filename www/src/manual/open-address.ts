// Opens the run, scenario or known bug that a URL fragment names. Used by the lab and by embeds.
import type { LabWith } from "../engine/model/api";
import type { OpenScenario } from "./open-scenario";

/**
 * Returns the scenario if there is one, or else whether a run was opened. On failure,
 * `lab.problem` has the reason. Rejects if the code or the text cannot be downloaded.
 */
export async function openAddress(
  lab: LabWith<"player" | "edits" | "opener" | "select" | "refuse">,
  address: string,
): Promise<OpenScenario | boolean> {
  if (address.startsWith("#/scenario/")) {
    const module = await lab.opener.unlessSuperseded(import("./open-scenario"));
    return (await module?.openScenario(lab, address)) ?? false;
  }
  if (address.startsWith("#/bug/")) {
    const module = await lab.opener.unlessSuperseded(import("../lab/bugs/scripts"));
    return module?.openBug(lab, address) ?? false;
  }
  return lab.opener.openLink(address);
}
