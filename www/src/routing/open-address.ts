// Opens the run, lesson, scenario or known bug that a URL fragment names. Used by the lab and by embeds.
import type { OpenLesson } from "../lesson";
import type { LabApi } from "../model/api";
import type { OpenScenario } from "../reference/open";

/** A lesson or scenario: a run with a text that leads through it. */
export type Guide = OpenLesson | OpenScenario;

/**
 * Returns the guide if there is one, or else whether a run was opened. On failure, `lab.problem` has the reason.
 * Rejects if the code or the text cannot be downloaded.
 */
export async function openAddress(lab: LabApi, address: string): Promise<Guide | boolean> {
  if (address.startsWith("#/lesson/")) {
    const { openLesson } = await import("../lesson");
    return (await openLesson(lab, address)) ?? false;
  }
  if (address.startsWith("#/scenario/")) {
    const { openScenario } = await import("../reference/open");
    return (await openScenario(lab, address)) ?? false;
  }
  if (address.startsWith("#/bug/")) {
    const { openBug } = await import("../bugs/scripts");
    return openBug(lab, address);
  }
  return lab.openLink(address);
}
