// Opens the run, scenario or known bug that a URL fragment names. Used by the lab and by embeds.
import type { LabWith } from "../engine/model/api";
import type { OpenScenario } from "./open-scenario";

/** A run with a text that leads through it. */
export type Guide = OpenScenario;

/**
 * Returns the guide if there is one, or else whether a run was opened. On failure, `lab.problem` has the reason.
 * Rejects if the code or the text cannot be downloaded.
 */
export async function openAddress(
  lab: LabWith<"player" | "edits" | "opener" | "select" | "refuse">,
  address: string,
): Promise<Guide | boolean> {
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
