// Quadratic Bézier curves.
import type { Point } from "../pieces/marks";
import { between } from "./geometry";

/** `via` is the control point. */
export type Curve = { from: Point; via: Point; to: Point };

export const pointOnCurve = ({ from, via, to }: Curve, share: number): Point =>
  between(between(from, via, share), between(via, to, share), share);

/** The direction of a curve in degrees, clockwise from the right. */
export function angleOnCurve({ from, via, to }: Curve, share: number): number {
  const a = between(from, via, share);
  const b = between(via, to, share);
  return (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI;
}

/** Approximates a curve by a polyline with this many segments. */
export const sampled = (curve: Curve, segments: number): Point[] =>
  Array.from({ length: segments + 1 }, (_, index) => pointOnCurve(curve, index / segments));
