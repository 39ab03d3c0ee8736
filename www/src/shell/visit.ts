// Opens what an address names, for the lab and for an embed.
import type { OpenLesson } from "../lesson";
import type { LabApi } from "../model/api";
import type { OpenScenario } from "../reference/open";

/** A run with a card that leads through it. */
export type Guide = OpenLesson | OpenScenario;

/** A guide, or whether a run is open now. If none is, the lab has the reason. */
export async function openAddress(lab: LabApi, address: string): Promise<Guide | boolean> {
  if (address.startsWith("#/lesson/")) return await (await import("../lesson")).openLesson(lab, address) ?? false;
  if (address.startsWith("#/scenario/")) return await (await import("../reference/open")).openScenario(lab, address) ?? false;
  if (address.startsWith("#/bug/")) return (await import("../bugs/scripts")).openBug(lab, address);
  return lab.openLink(address);
}
