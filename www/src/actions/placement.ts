// Positions a floating box beside a selection. All coordinates are viewport pixels.

export type Size = { width: number; height: number };
export type Rect = Size & { x: number; y: number };
export type Dock = "bottom" | "corner" | "side";
export type Side = "right" | "left" | "below" | "above";

/** `side` is null if the box is not adjacent to the selection. `arrow` runs along the near edge. */
export type Placement = { x: number; y: number; side: Side | null; arrow: number };

export type Surroundings = {
  /** The box never leaves the viewport. */
  viewport: Rect;
  /** The box stays on the stage if it fits. */
  stage: Rect;
  /** The box covers as little of these as possible. */
  obstacles: readonly Rect[];
  /** The distance from the selection. Half of it is kept to the edges. */
  gap: number;
  /** Where the box goes if there is no anchor. "side" is over the side panel, below its tabs. */
  dock?: Dock;
};

/** The cost of one covered square pixel, relative to a pixel of an obstacle. */
const SELECTION_COST = 1000;
const OFF_STAGE_COST = 2;
const LINK_COST = 0.2;
const DETACHED_COST = 0.1;

/** Limits the work in views with many obstacles. */
const LINKS_MAX = 12;

const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value));

export function overlap(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return Math.max(0, width) * Math.max(0, height);
}

function moveInside(box: Rect, bounds: Rect, margin: number): Rect {
  return {
    ...box,
    x: clamp(box.x, bounds.x + margin, bounds.x + bounds.width - box.width - margin),
    y: clamp(box.y, bounds.y + margin, bounds.y + bounds.height - box.height - margin),
  };
}

/** Approximates the line between two pieces, along which messages travel, by a row of squares. */
function lineBetween(a: Rect, b: Rect, thickness: number): Rect[] {
  const [x, y] = [a.x + a.width / 2, a.y + a.height / 2];
  const [dx, dy] = [b.x + b.width / 2 - x, b.y + b.height / 2 - y];
  const count = Math.ceil(Math.hypot(dx, dy) / thickness);
  return Array.from({ length: count }, (_, index) => ({
    x: x + (dx * index) / count - thickness / 2,
    y: y + (dy * index) / count - thickness / 2,
    width: thickness,
    height: thickness,
  }));
}

const coveredArea = (box: Rect, areas: readonly Rect[]): number =>
  areas.reduce((sum, area) => sum + overlap(box, area), 0);

/** Returns the positions to try, best first. */
function candidates({ width, height }: Size, anchor: Rect, gap: number): (Rect & { side: Side })[] {
  const alongY = [(anchor.height - height) / 2, 0, anchor.height - height].map(
    (dy) => anchor.y + dy,
  );
  const alongX = [(anchor.width - width) / 2, 0, anchor.width - width].map((dx) => anchor.x + dx);
  const at = (side: Side, x: number, y: number) => ({ side, x, y, width, height });
  return [
    ...alongY.map((y) => at("right", anchor.x + anchor.width + gap, y)),
    ...alongY.map((y) => at("left", anchor.x - width - gap, y)),
    ...alongX.map((x) => at("below", x, anchor.y + anchor.height + gap)),
    ...alongX.map((x) => at("above", x, anchor.y - height - gap)),
  ];
}

export function place(size: Size, anchor: Rect | null, surroundings: Surroundings): Placement {
  const { viewport, stage, obstacles, gap, dock } = surroundings;
  const margin = gap / 2;
  if (!anchor && dock === "side") {
    const box = moveInside({ ...size, x: Infinity, y: stage.y + 2.5 * gap }, viewport, margin / 2);
    return { x: box.x, y: box.y, side: null, arrow: 0 };
  }
  if (!anchor) {
    const [spareX, spareY] = [stage.width - size.width, stage.height - size.height];
    const [x, y] = dock === "corner" ? [spareX - margin, margin] : [spareX / 2, spareY - gap];
    const box = moveInside({ ...size, x: stage.x + x, y: stage.y + y }, viewport, margin);
    return { x: box.x, y: box.y, side: null, arrow: 0 };
  }

  const links = obstacles
    .slice(0, LINKS_MAX)
    .flatMap((other) => lineBetween(anchor, other, 2 * gap));
  const coverCost = (box: Rect): number =>
    overlap(box, anchor) * SELECTION_COST +
    coveredArea(box, obstacles) +
    coveredArea(box, links) * LINK_COST;
  let best = { cost: Infinity, placement: { x: 0, y: 0, side: null, arrow: 0 } as Placement };
  for (const candidate of candidates(size, anchor, gap)) {
    const isBeside = candidate.side === "right" || candidate.side === "left";
    // Sliding along the selection keeps the box adjacent to it.
    const slid = moveInside(candidate, stage, margin);
    const box = moveInside(
      { ...candidate, ...(isBeside ? { y: slid.y } : { x: slid.x }) },
      viewport,
      margin,
    );
    const covered = overlap(box, anchor);
    const cost = (size.width * size.height - overlap(box, stage)) * OFF_STAGE_COST + coverCost(box);
    // The tolerance keeps rounding errors from changing the side.
    if (cost >= best.cost - 1) continue;
    const arrow = isBeside
      ? clamp(anchor.y + anchor.height / 2 - box.y, gap, size.height - gap)
      : clamp(anchor.x + anchor.width / 2 - box.x, gap, size.width - gap);
    best = {
      cost,
      placement: { x: box.x, y: box.y, side: covered > 0 ? null : candidate.side, arrow },
    };
  }
  // A form is large, so the corner of the stage may cover less than any side of the selection.
  if (dock === "corner") {
    const corner = place(size, null, surroundings);
    const cost = size.width * size.height * DETACHED_COST + coverCost({ ...size, ...corner });
    if (cost < best.cost) return corner;
  }
  return best.placement;
}
