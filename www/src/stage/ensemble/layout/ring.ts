// The ring: the hosts alternate between an upper and a lower lane, with their text facing outward.
// The links run between the lanes, and a partition only has to open a gap.
import { type Cell, type Facing, movedCell, stackedCell } from "./cell";
import {
  borderBetween,
  extentOf,
  framedRing,
  hasBorders,
  type Seated,
  WIDE_FRAMES,
} from "./frames";
import { crownTop, type Range, STATUS_EMS, within } from "./sizes";
import type { Arrange, Plan, Seat } from "./types";

type RingStyle = {
  /** Whether the text is beside the pieces, or else above and below them. */
  isBeside: boolean;
  textWidth: Range;
  /** The distances between neighbors and between the lanes, as multiples of a piece's zone. */
  step: Range;
  corridor: Range;
};

const CELL_GAP = 6;
const CROWD = 6;
/** The length of link that a message needs between two neighbors in one lane. */
const LEAST_LINK = 56;
/** With five servers or more, the outer two stand this far into the corridor, which rounds it. */
const ROUNDING = 0.42;
/** How far a client of the upper lane stands in the corridor, if its slots hang down. */
const DROP = 10;
/** A link of this length has room for two labeled messages. More would only flatten the ring. */
const STEP_MAX = 280;

const scaled = ([least, most]: Range, factor: number): Range => [least * factor, most * factor];

function facingOf(place: number, isUpper: boolean, isBeside: boolean): Facing {
  return {
    side: isBeside ? (place < 0 ? "left" : "right") : "across",
    flow: isUpper ? "up" : "down",
  };
}

/** The least corridor that keeps the lower lane's text under a cell of the upper lane. */
const corridorUnder = ({ notes }: Cell, { metrics }: Plan): number =>
  Math.ceil(notes.y + notes.height + CELL_GAP + metrics.line / 2);

function ring(style: RingStyle): Arrange {
  return (plan, spare) => {
    const { seats, metrics } = plan;
    const servers = seats.filter(({ isClient }) => !isClient);
    const first = seats.findIndex(({ isClient }) => !isClient);
    const center = first + (servers.length - 1) / 2;
    const middle = Math.floor(center);

    // One server and its clients, or two servers, need no second lane.
    const isFlat =
      servers.length === 1 ? first <= 1 && seats.length - first <= 2 : seats.length < 3;
    const isBeside = style.isBeside && !isFlat;
    const isRounded = isBeside && servers.length >= 5 && !hasBorders(seats);
    const steps = scaled(style.step, metrics.zone * (isFlat ? 1.25 : 1));
    const step = isFlat
      ? Math.max(metrics.zone + LEAST_LINK, within(steps, spare.x))
      : Math.min(STEP_MAX, within(steps, spare.x));
    const width = Math.max(
      within(style.textWidth, Math.min(1, 2 * spare.x)),
      isBeside ? Math.ceil(STATUS_EMS * metrics.font) : 0,
    );

    const placed = seats.map((seat, index) => {
      // The middle server is in the upper lane, unless it is the only one.
      const lane = isFlat ? 1 : Math.abs(index - middle + Number(servers.length === 1)) % 2;
      const facing = facingOf(index - center, lane === 0, isBeside);
      // No link passes an outermost client, so its slots can hang clear of the stage's controls.
      const isOutermost = index === 0 || index === seats.length - 1;
      const hangs = seat.isClient && isOutermost && lane === 0 && isBeside && !isRounded;
      const cell = cellOf(seat, plan, hangs ? { ...facing, flow: "down" } : facing, width);
      return { seat, lane, hangs, cell: hangs ? movedCell(cell, { x: 0, y: DROP }) : cell };
    });

    // The links of a crowd are long and flat, and need a wider corridor to pass the pieces.
    const [narrowest, widest] = scaled(style.corridor, metrics.zone);
    const corridor = Math.max(
      within([narrowest * Math.max(1, servers.length / CROWD), widest], spare.y),
      ...placed.filter(({ hangs }) => hangs).map(({ cell }) => corridorUnder(cell, plan)),
    );

    const all: Seated[] = [];
    const laneEnds = [-Infinity, -Infinity];
    for (const { seat, lane, cell } of placed) {
      const extent = extentOf({ seat, cell }, metrics);

      const previous = all.at(-1);
      const border = previous ? borderBetween([previous.seat, seat], plan, WIDE_FRAMES) : null;
      if (border !== null) laneEnds.fill(Math.max(...laneEnds) + border - CELL_GAP);
      const x = previous
        ? Math.max(previous.cell.anchor.x + step, (laneEnds[lane] ?? 0) + CELL_GAP - extent.x)
        : 0;
      laneEnds[lane] = x + extent.x + extent.width;

      const isOuter = isRounded && (seat === servers[0] || seat === servers.at(-1));
      const inward = isOuter ? Math.round(ROUNDING * corridor) : 0;
      all.push({ seat, cell: movedCell(cell, { x, y: lane === 0 ? inward : corridor - inward }) });
    }

    return framedRing(all, plan);
  };
}

function cellOf(seat: Seat, plan: Plan, facing: Facing, width: number): Cell {
  const { metrics, column, lines } = plan;
  const columnLines = !seat.hasColumn || !column ? 0 : column === "log" ? 1 : 2;
  const buttons = plan.buttons.get(seat.host) ?? null;
  const notes = Math.max(0, buttons ? lines - 1 : lines) * metrics.line;
  const reach = facing.flow === "up" && !seat.isClient ? crownTop(metrics) : metrics.zone / 2;
  return stackedCell(
    metrics,
    facing,
    { width, column: columnLines * metrics.line, notes, buttons },
    reach,
  );
}

export const wideRing = ring({
  isBeside: true,
  textWidth: [150, 200],
  step: [1.2, 3],
  corridor: [1.7, 3.2],
});

export const narrowRing = ring({
  isBeside: false,
  textWidth: [112, 190],
  step: [0.9, 2.6],
  corridor: [1.8, 3.6],
});
