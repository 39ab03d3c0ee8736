// SVG path strings of the basic shapes, centered on the origin unless they take a position.
import { fix } from "./marks";

const p = (x: number, y: number): string => `${fix(x)} ${fix(y)}`;

export const ellipse = (rx: number, ry: number): string =>
  `M${p(-rx, 0)}A${p(rx, ry)} 0 1 1 ${p(rx, 0)}A${p(rx, ry)} 0 1 1 ${p(-rx, 0)}Z`;

export const disc = (radius: number): string => ellipse(radius, radius);

/** A rounded rectangle whose top left corner is (x, y). */
export function box(x: number, y: number, width: number, height: number, corner: number): string {
  const c = Math.max(0, Math.min(corner, width / 2, height / 2));
  const turn = `A${p(c, c)} 0 0 1 `;
  const right = x + width;
  const bottom = y + height;
  return (
    `M${p(x + c, y)}H${fix(right - c)}${turn}${p(right, y + c)}V${fix(bottom - c)}` +
    `${turn}${p(right - c, bottom)}H${fix(x + c)}${turn}${p(x, bottom - c)}` +
    `V${fix(y + c)}${turn}${p(x + c, y)}Z`
  );
}

export const square = (side: number, corner: number): string =>
  box(-side / 2, -side / 2, side, side, corner);

/** A hexagon with a corner at the top. */
export function hexagon(radius: number): string {
  const corners = [0, 1, 2, 3, 4, 5].map((corner) => {
    const angle = (corner * Math.PI) / 3;
    return p(radius * Math.sin(angle), -radius * Math.cos(angle));
  });
  return `M${corners.join("L")}Z`;
}

export const CROWN = "M-17 2L-19 -12L-9 -5L0 -17L9 -5L19 -12L17 2Z";
export const PAWN_BODY = "M-20 20C-20 8 -9 4 -8 -6H8C9 4 20 8 20 20Q20 25 14 25H-14Q-20 25 -20 20Z";

export const star = (radius: number): string =>
  `M${Array.from({ length: 10 }, (_, corner) => {
    const angle = (corner * Math.PI) / 5;
    const reach = corner % 2 ? radius * 0.46 : radius;
    return p(reach * Math.sin(angle), -reach * Math.cos(angle));
  }).join("L")}Z`;

export const triangle = (radius: number): string =>
  `M${p(0, -radius)}L${p(radius, 0.72 * radius)}L${p(-radius, 0.72 * radius)}Z`;

/** A block of ice, and the reflections in two of its corners. */
export function iceBlock(side: number): { block: string; glints: string } {
  const line = (x: number, y: number): string =>
    `M${p(x * side, y * side)}L${p(y * side, x * side)}`;
  return { block: square(side, side / 7), glints: line(-0.42, -0.24) + line(0.42, 0.3) };
}

/** The part of a circle that runs clockwise from the top, for a share from 0 to 1. */
export function arc(radius: number, share: number): string {
  const angle = 2 * Math.PI * Math.min(share, 0.9995);
  const end = p(radius * Math.sin(angle), -radius * Math.cos(angle));
  return `M${p(0, -radius)}A${p(radius, radius)} 0 ${share > 0.5 ? 1 : 0} 1 ${end}`;
}

/** Diagonal lines across a disc, `step` apart. */
export function hatchDisc(radius: number, step: number): string {
  let path = "";
  for (let offset = -Math.floor(radius / step) * step; offset < radius; offset += step) {
    const middle = offset * Math.SQRT1_2;
    const half = Math.sqrt(radius ** 2 - offset ** 2) * Math.SQRT1_2;
    path += `M${p(middle - half, middle + half)}L${p(middle + half, middle - half)}`;
  }
  return path;
}

/** Diagonal lines across a rectangle whose top left corner is the origin. */
export function hatchBox(width: number, height: number, inset: number, step: number): string {
  const w = width - 2 * inset;
  const h = height - 2 * inset;
  let path = "";
  for (let sum = step; sum < w + h; sum += step * Math.SQRT2) {
    const from = Math.max(0, sum - h);
    const to = Math.min(w, sum);
    path += `M${p(inset + from, inset + sum - from)}L${p(inset + to, inset + sum - to)}`;
  }
  return path;
}
