// Rectangles and visible ranges of the diagram, in layout units.

export type Point = { x: number; y: number };
/** A horizontal range. */
export type Extent = { left: number; right: number };
export type Box = Extent & { top: number; bottom: number };

export const boxAround = ({ x, y }: Point, width: number, height: number): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
});

/** Whether two extents are less than `margin` apart. */
export const isNear = (a: Extent, b: Extent, margin = 0): boolean =>
  a.left < b.right + margin && b.left < a.right + margin;

export const overlaps = (a: Box, b: Box, marginX = 0, marginY = 0): boolean =>
  isNear(a, b, marginX) && a.top < b.bottom + marginY && b.top < a.bottom + marginY;

export const isWithin = (inner: Extent, outer: Extent): boolean =>
  inner.left >= outer.left && inner.right <= outer.right;
