// Opens what an address names, for the lab and for an embed.
import type { OpenLesson } from "../lesson";
import type { LabApi } from "../model/api";

/** A lesson, or whether a run is open now. If none is, the lab has the reason. */
export async function openAddress(lab: LabApi, address: string): Promise<OpenLesson | boolean> {
  if (address.startsWith("#/lesson/")) return await (await import("../lesson")).openLesson(lab, address) ?? false;
  if (address.startsWith("#/bug/")) return (await import("../bugs/scripts")).openBug(lab, address);
  return lab.openLink(address);
}
