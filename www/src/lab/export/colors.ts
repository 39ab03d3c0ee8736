// Converts CSS colors to the `#rrggbb` and opacity attributes that every SVG viewer supports.

/** Returns the attributes that fill or stroke with a CSS color, which may use variables. */
export type Paint = (property: "fill" | "stroke", color: string, opacity?: number) => string;

export function createPaint(): Paint {
  const cache = new Map<string, ResolvedColor>();
  return (property, color, opacity = 1) => {
    if (/^(none|url)/.test(color)) return ` ${property}="${color.replaceAll('"', "")}"`;
    const resolved = cache.get(color) ?? resolve(color);
    cache.set(color, resolved);
    const alpha = Math.round(resolved.alpha * opacity * 1000) / 1000;
    if (alpha === 0) return ` ${property}="none"`;
    return ` ${property}="${resolved.hex}"${alpha < 1 ? ` ${property}-opacity="${alpha}"` : ""}`;
  };
}

type ResolvedColor = { hex: string; alpha: number };

/** All colors of the page are in sRGB, so browsers report them as `rgb()` or `rgba()`. */
function resolve(color: string): ResolvedColor {
  const probe = document.createElement("span");
  probe.hidden = true;
  probe.style.forcedColorAdjust = "none";
  probe.style.color = color;
  document.body.append(probe);
  const numbers = getComputedStyle(probe).color.match(/-?[\d.]+(e-?\d+)?/g) ?? [];
  probe.remove();
  const [red = 0, green = 0, blue = 0, alpha = 1] = numbers.map(Number);
  const bytes = [red, green, blue].map(Math.round);
  return { hex: `#${bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("")}`, alpha };
}
