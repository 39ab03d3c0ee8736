// The outline of a scripted run: where its setup ends, and the steps of its screens.

/** All positions are on the first branch. */
export type Outline = {
  setupEnd: number;
  /** In ascending order. The last one is the point of the run. */
  screens: readonly number[];
};

/** An outline, and the position at which the script ends. Later actions are the user's. */
export type RunOutline = Outline & { scriptEnd: number };

/** Returns the part of an outline up to a position. */
export function outlineUntil(outline: RunOutline, position: number): RunOutline {
  if (position >= outline.scriptEnd) return outline;
  return {
    setupEnd: Math.min(outline.setupEnd, position),
    screens: outline.screens.filter((screen) => screen <= position),
    scriptEnd: position,
  };
}
