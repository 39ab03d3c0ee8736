// Moving the cursor from the inspector, and scrolling its panel.
import { createContext } from "svelte";

import type { LabWith } from "../../engine/model/api";
import type { Selection } from "../../engine/model/picture/picture";

/** Gives the components in a tab access to the element that scrolls. */
export const [getPanel, setPanel] = createContext<() => HTMLElement | undefined>();

/** Pauses at a step of the current branch, and optionally changes the selection. */
export function goTo(
  lab: LabWith<"player" | "select">,
  position: number,
  selection?: Selection,
): void {
  lab.player.pause();
  lab.player.seekPosition(position);
  if (selection !== undefined) lab.select(selection);
}

export function hasModifier({ shiftKey, ctrlKey, altKey, metaKey }: KeyboardEvent): boolean {
  return shiftKey || ctrlKey || altKey || metaKey;
}
