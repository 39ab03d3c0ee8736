// Where a link in a pane leads.
import type { LabApi } from "../model/api";
import type { Selection } from "../model/picture";

/** Stops at a step of the present branch, and selects something there. */
export function goTo(lab: LabApi, position: number, selection?: Selection): void {
  lab.pause();
  lab.seekPosition(position);
  if (selection !== undefined) lab.select(selection);
}
