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
    const { openScenario } = await import("./open-scenario");
    return (await openScenario(lab, address)) ?? false;
  }
  if (address.startsWith("#/bug/")) {
    const { openBug } = await import("../lab/bugs/scripts");
    return openBug(lab, address);
  }
  return lab.opener.openLink(address);
}
