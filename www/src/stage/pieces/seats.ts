// The seats of a count: one for each server that is counted, and an empty one for each that is still
// needed. The origin is the top left corner.
import { at, type Mark, type Piece, sized } from "./marks";
import { box, disc } from "./outlines";
import { label } from "./text";

export type Seats = {
  /** The ids of the counted servers, in the order of their seats. */
  counted: readonly number[];
  /** The least number of seats. */
  need: number;
  isEnough: boolean;
};

/** The space between a seat and the outline around all seats. */
const PADDING = 2;
const GAP = 1;
const ID_SHARE = 0.58;
const ID_SIZE_MIN = 12;

/** A filled seat is a result by itself, so that it alone reacts when its answer arrives. */
function filledSeat(sid: number, diameter: number, isEnough: boolean): Mark {
  const radius = diameter / 2;
  const size = Math.max(ID_SIZE_MIN, Math.round(ID_SHARE * diameter));
  return {
    marks: [
      { d: disc(radius), fill: isEnough ? "ok" : "text" },
      label(String(sid), 0, 0, { size, weight: 800, fill: "surface" }, "middle"),
    ],
    result: {
      name: `seat ${sid}`,
      box: { x: -radius, y: -radius, width: diameter, height: diameter },
    },
  };
}

export function seatRow({ counted, need, isEnough }: Seats, height: number): Piece {
  const diameter = height - 2 * PADDING;
  const count = Math.max(need, counted.length);
  const width = 2 * PADDING + count * (diameter + GAP) - GAP;

  const seats = Array.from({ length: count }, (_, index) => {
    const sid = counted[index];
    const empty: Mark = { d: disc(diameter / 2 - 1), stroke: "text", width: 1.4 };
    const x = PADDING + diameter / 2 + index * (diameter + GAP);
    return at(x, height / 2, [empty, ...(sid ? [filledSeat(sid, diameter, isEnough)] : [])]);
  });
  const d = box(0.5, 0.5, width - 1, height - 1, height);
  return sized(width, height, [
    { d, fill: "surface", stroke: isEnough ? "ok" : "line", width: 1 },
    ...seats,
  ]);
}
