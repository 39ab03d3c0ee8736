// Shows a new comparison of votes in order: both cards, the deciding field, and the loser.
import type { GroupMark } from "../pieces/marks";

const DELAYS_MS: Record<NonNullable<GroupMark["enters"]>, number> = { second: 200, third: 450 };

/**
 * Hides the later parts until their turn, and returns a function that shows them at once. A fade
 * would make the browser divide the stage into layers, and draw them in every frame.
 */
export function revealInOrder(drawing: Element): () => void {
  const animations = Object.entries(DELAYS_MS).flatMap(([turn, delay]) =>
    [...drawing.querySelectorAll(`[data-enters="${turn}"]`)].map((part) =>
      part.animate({ visibility: ["hidden", "hidden"] }, { delay, fill: "backwards" }),
    ),
  );
  return () => {
    for (const animation of animations) animation.cancel();
  };
}
