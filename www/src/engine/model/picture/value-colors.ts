// The values that the stage draws as a color with a symbol. Any other value is shown as text.

export const COLORS = ["cyan", "pink", "lime"] as const;
export type Color = (typeof COLORS)[number];

/** The znode for a color, unless the run is already about another one. */
export const COLOR_PATH = "/color";

export const colorOf = (value: string | null | undefined): Color | undefined =>
  COLORS.find((color) => color === value);

/** The color that follows a value, so that a write of it makes a visible change. */
export const colorAfter = (value: string | null | undefined): Color =>
  COLORS[(COLORS.findIndex((color) => color === value) + 1) % COLORS.length] ?? COLORS[0];
