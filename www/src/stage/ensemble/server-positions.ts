// Arranges figures of equal size in an area: on a ring, or in bands for the roles of Paxos.
import type { Box, Point, Size } from "../pieces/marks";

/** `room` is the smallest gap between figures as a multiple of the required gap. */
export type Arrangement = { boxes: Box[]; room: number; regions?: Box[] };

/** 2 is an ellipse. Higher exponents approach a rectangle. */
const EXPONENTS = [2, 3, 6, 16];
const RELAXATION_STEPS = 40;
/** With this much room, no other shape is tried. */
const AMPLE_ROOM = 1.6;

function roomBetween(a: Point, b: Point, figure: Size, gap: Size): number {
  return Math.max(
    (Math.abs(a.x - b.x) - figure.width) / gap.width,
    (Math.abs(a.y - b.y) - figure.height) / gap.height,
  );
}

function leastRoom(points: readonly Point[], figure: Size, gap: Size): number {
  let least = Infinity;
  for (const a of points) {
    for (const b of points) {
      if (a === b) break;
      least = Math.min(least, roomBetween(a, b, figure, gap));
    }
  }
  return least;
}

function pointOnSuperellipse(angle: number, exponent: number): Point {
  const sine = Math.sin(angle);
  const cosine = Math.cos(angle);
  const radius = (Math.abs(sine) ** exponent + Math.abs(cosine) ** exponent) ** (-1 / exponent);
  return { x: radius * sine, y: -radius * cosine };
}

/** Scales the points of a superellipse so that the figures fill the area. */
function stretched(angles: number[], exponent: number, area: Box, figure: Size): Box[] {
  const spread = (values: number[], start: number, room: number): number[] => {
    const low = Math.min(...values);
    const range = Math.max(...values) - low;
    return values.map((value) => start + room * (range < 1e-6 ? 0.5 : (value - low) / range));
  };
  const points = angles.map((angle) => pointOnSuperellipse(angle, exponent));
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const tops = spread(ys, area.y, area.height - figure.height);
  return spread(xs, area.x, area.width - figure.width).map((x, index) => ({
    x: Math.round(x),
    y: Math.round(tops[index] ?? 0),
    width: figure.width,
    height: figure.height,
  }));
}

/** Places figures clockwise from the top, and evens out the gaps between neighbors. */
export function arrangeRing(count: number, area: Box, figure: Size, gap: Size): Arrangement {
  let best: Arrangement = { boxes: [], room: -Infinity };
  if (area.width < figure.width || area.height < figure.height) return best;
  const step = (2 * Math.PI) / count;
  // With an even count, two figures can share the top.
  for (const start of count % 2 === 0 ? [-step / 2, 0] : [0]) {
    for (const exponent of EXPONENTS) {
      let angles = Array.from({ length: count }, (_, index) => start + index * step);
      for (let pass = 0; pass < (count > 4 ? RELAXATION_STEPS : 1); pass += 1) {
        const boxes = stretched(angles, exponent, area, figure);
        const room = leastRoom(boxes, figure, gap);
        // The regular shape wins unless another one is clearly better.
        if (room > (best.room < 1 ? best.room : best.room * 1.2)) best = { boxes, room };
        if (best.room >= AMPLE_ROOM) return best;

        const roomsAhead = boxes.map((box, index) =>
          roomBetween(box, boxes[(index + 1) % count] ?? box, figure, gap),
        );
        angles = angles.map((angle, index) => {
          const imbalance = (roomsAhead[index] ?? 0) - (roomsAhead.at(index - 1) ?? 0);
          return angle + step * 0.03 * Math.tanh(imbalance);
        });
      }
    }
  }
  return best;
}

/** The gap between two figures of one band, which seldom exchange messages. */
const BAND_GAP: Size = { width: 10, height: 16 };
/** The number of figures that fit side by side on a phone. */
const NARROW_ROW = 3;

/** Places each group in its own column, or in its own row if that leaves the links more room. */
export function arrangeBands(
  groups: number[],
  area: Box,
  figure: Size,
  gap: Size,
  isNarrow: boolean,
): Arrangement {
  const arrange = (across: "width" | "height", along: "width" | "height"): Arrangement => {
    const spacing = Math.min(
      4 * gap[across],
      (area[across] - groups.length * figure[across]) / (groups.length - 1),
    );
    const depth = groups.length * (figure[across] + spacing) - spacing;
    let room = spacing / gap[across];
    const boxes = groups.flatMap((count, band) => {
      const free = area[along] - count * figure[along];
      const inner = Math.min(gap[along], free / Math.max(1, count - 1));
      if (free < (count - 1) * BAND_GAP[along]) room = Math.min(room, 0);
      const first = (free - (count - 1) * inner) / 2;
      const depthOffset = (area[across] - depth) / 2 + band * (figure[across] + spacing);
      return Array.from({ length: count }, (_, index): Box => {
        const offset = first + index * (figure[along] + inner);
        const [x, y] = across === "width" ? [depthOffset, offset] : [offset, depthOffset];
        return { x: area.x + x, y: area.y + y, width: figure.width, height: figure.height };
      });
    });
    // Every band sends to every figure of the next one, which takes more room than a ring.
    return { boxes, room: room / 1.4 };
  };
  const columns = arrange("width", "height");
  const rows = arrange("height", "width");
  if (isNarrow && Math.max(...groups) <= NARROW_ROW) return rows;
  return columns.room >= Math.min(1, rows.room) ? columns : rows;
}
