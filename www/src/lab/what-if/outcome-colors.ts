// The colors of answers. Red is only for a broken guarantee, and no two answers look the same.
import type { Band } from "../../engine/types";
import type { WordedBand } from "./wording";

const NEUTRAL_FILLS = [
  "var(--sel)",
  "var(--tint-m-sync)",
  "var(--groove)",
  "var(--tint-m-election)",
];
const STRIPE_ANGLES = [45, 90, 0];

const hatched = (line: string, ground: string): string =>
  `repeating-linear-gradient(135deg, var(${line}) 0 0.125rem, var(${ground}) 0.125rem 0.5rem)`;

/** The stripes run along the lower edge, where they leave the text legible. */
function striped(fill: string, pattern: number): string {
  if (pattern === 0) return fill;
  const angle = STRIPE_ANGLES[(pattern - 1) % STRIPE_ANGLES.length] ?? 0;
  const period = 0.25 * Math.ceil(pattern / STRIPE_ANGLES.length);
  const stops = `var(--text) 0 0.0625rem, transparent 0.0625rem ${period}rem`;
  const stripes = `repeating-linear-gradient(${angle}deg, ${stops})`;
  return `${stripes} bottom / 100% 0.3125rem no-repeat ${fill}`;
}

export function bandBackground({ tone, shade }: WordedBand): string {
  switch (tone) {
    case "absent":
    case "uncertain":
    case "ok":
      return striped(`var(--outcome-${tone})`, shade);
    case "harm":
      return striped("var(--spot)", shade);
    case "broken":
      return striped("var(--danger)", shade);
    case "unknown":
      return hatched("--groove", "--surface");
    case "neutral":
      return striped(
        NEUTRAL_FILLS[shade % NEUTRAL_FILLS.length] ?? "",
        Math.floor(shade / NEUTRAL_FILLS.length),
      );
  }
}

export const bandTextColor = ({ tone }: Band): string =>
  tone === "broken" ? "var(--surface)" : "var(--text)";
