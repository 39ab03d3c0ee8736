// The tests' only overlap checker. It imports nothing, so that it shares no definition with the
// layouts that it checks.

export type Box = { x: number; y: number; width: number; height: number };

/** Whether two boxes share more than `tolerance` in both directions. Touching is no overlap. */
export function overlap(a: Box, b: Box, tolerance = 0): boolean {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return width > tolerance && height > tolerance;
}

/** Returns each pair of items whose boxes overlap, once and in the order of `items`. */
export function overlappingPairs<Item extends { box: Box }>(
  items: readonly Item[],
  tolerance = 0,
): [Item, Item][] {
  return items.flatMap((first, index) =>
    items
      .slice(index + 1)
      .filter((second) => overlap(first.box, second.box, tolerance))
      .map((second): [Item, Item] => [first, second]),
  );
}
