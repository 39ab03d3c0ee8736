// Moves a path by changing its coordinates, so that it needs no `transform` attribute.
import { Cache } from "../../ui/cache";
import { fix } from "./marks";

/** For each absolute command, the axis of each of its arguments. */
const AXES: Record<string, string> = { H: "x", V: "y", A: "-----xy" };

/** A command or another argument as text, or a coordinate. */
type Token = string | { axis: "x" | "y"; value: number };

function tokensOf(d: string): Token[] {
  let axes = "";
  let index = 0;
  return (d.match(/[a-z]|-?\d*\.?\d+(?:e-?\d+)?/gi) ?? []).map((token) => {
    if (token >= "A") {
      [axes, index] = [token < "a" ? (AXES[token] ?? "xy") : "-", 0];
      return token;
    }
    const axis = axes[index++ % axes.length];
    return axis === "x" || axis === "y" ? { axis, value: Number(token) } : ` ${token}`;
  });
}

// A row of tiles has the same few paths in many places.
const parsedPaths = new Cache<Token[]>(256);

/** Moves a path that starts with an absolute `M`. */
export function translatePath(d: string, dx: number, dy: number): string {
  if (dx === 0 && dy === 0) return d;
  const by = { x: dx, y: dy };
  return parsedPaths
    .get(d, () => tokensOf(d))
    .map((token) => (typeof token === "string" ? token : ` ${fix(token.value + by[token.axis])}`))
    .join("");
}
