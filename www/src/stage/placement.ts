// Finds free places for panels and labels.
import type { Box, Piece, Point } from "../pieces/marks";
import { cachePer } from "./cache";
import {
  centered,
  fitsIn,
  gapBetween,
  grown,
  isClear,
  leastCovering,
  lengthInside,
  type Segment,
} from "./geometry";
import type { Layout } from "./layout";

export type Placed = { piece: Piece; box: Box };

const spots = cachePer<{ box: Box; covered: number } | null>(200);

/**
 * Places the form of a panel that best balances its size against the links that it hides.
 * `penalty` is the hidden length that the next larger form is worth. `near` attracts the panel.
 */
export function placePanel(
  layout: Layout,
  forms: readonly Piece[],
  obstacles: readonly Box[],
  links: readonly Segment[],
  penalty: number,
  near?: Box,
): Placed | null {
  const context = JSON.stringify([obstacles, links, near]);
  // Among many links a panel always hides some, and no single one matters much.
  const weight = Math.min(1, 6 / (links.length || 1));
  let best: Placed | null = null;
  let lowest = Infinity;
  for (const [index, piece] of forms.entries()) {
    if (index * penalty >= lowest) break;
    const { width, height } = piece.box;
    const spot = spots(layout).get(`${width} ${height} ${context}`, () =>
      leastCovering(layout, piece.box, obstacles, links, near),
    );
    if (!spot) continue;
    const cost = spot.covered * weight + index * penalty + (near ? gapBetween(spot.box, near) : 0);
    if (cost < lowest) [best, lowest] = [{ piece, box: spot.box }, cost];
  }
  return best;
}

/**
 * Places the largest form of a label that fits at one of the points, tried in order.
 * It hides none of `links`.
 */
export function placeLabel(
  layout: Layout,
  forms: readonly Piece[],
  points: readonly Point[],
  obstacles: readonly Box[],
  links: readonly Segment[] = [],
): Placed | null {
  for (const piece of forms) {
    for (const point of points) {
      const box = centered(point, piece.box);
      if (!fitsIn(box, layout, 2) || !isClear(box, obstacles, 2)) continue;
      if (links.every(([a, b]) => lengthInside(a, b, grown(box, 6)) === 0)) return { piece, box };
    }
  }
  return null;
}
