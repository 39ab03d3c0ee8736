// Positions in a run.

/** The state of a branch after `position` steps. */
export type Position = { branch: number; position: number };

/** A position, and the `fraction` (0 to below 1) of the time until the next shown step. */
export type Cursor = Position & { fraction: number };

export const START: Cursor = { branch: 0, position: 0, fraction: 0 };
