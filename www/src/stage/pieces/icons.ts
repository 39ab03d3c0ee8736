// Icons for flags and tiles: stroked paths, about 10 units wide, centered on the origin.
import { type Ink, type Mark, type Piece, sized } from "./marks";

const ICONS = {
  check: "M-3.6 .3L-1.1 2.8L3.7 -2.9",
  cross: "M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5",
  pause: "M-2.3 -4V4M2.3 -4V4",
  wait: "M-3.4 -4.5H3.4L-3.4 4.5H3.4Z",
  lock: "M-4 -1H4V4.6H-4ZM-2.4 -1V-2.8A2.4 2.4 0 0 1 2.4 -2.8V-1",
  clock: "M-4.8 0A4.8 4.8 0 1 1 4.8 0A4.8 4.8 0 1 1 -4.8 0M0 -2.4V0L1.8 1.2",
  disk: "M-4.4 -3C-4.4 -5.4 4.4 -5.4 4.4 -3V3C4.4 5.4 -4.4 5.4 -4.4 3ZM-4.4 -2.6C-4.4 -.2 4.4 -.2 4.4 -2.6",
  alert: "M0 -4.2V1M0 4V4.1",
  eye: "M-5.4 0C-3 -4.6 3 -4.6 5.4 0C3 4.6 -3 4.6 -5.4 0ZM-.6 0H.6",
  sync: "M-4.5 -2H4L1.8 -4.2M4.5 2H-4L-1.8 4.2",
  scissors: "M5 -3.6L-2 1.8A1.7 1.7 0 1 0 -1.9 1.9M5 3.6L-2 -1.8A1.7 1.7 0 1 1 -1.9 -1.9",
  tree: "M-1.5 -5H1.5V-2H-1.5ZM0 -2V0M-3.5 2V0H3.5V2M-5 2H-2V5H-5ZM2 2H5V5H2Z",
  entries: "M-5 -2.5H-1.5V2.5H-5ZM1.5 -2.5H5V2.5H1.5Z",
  crown: "M-4.4 3.4L-5 -2.4L-2.2 0L0 -4L2.2 0L5 -2.4L4.4 3.4Z",
  barred: "M-4.8 0A4.8 4.8 0 1 1 4.8 0A4.8 4.8 0 1 1 -4.8 0M-3.4 3.4L3.4 -3.4",
  bell: "M-4.6 2.8H4.6L3.3 1V-1.5A3.3 3.3 0 0 0 -3.3 -1.5V1ZM-1 5H1",
  arrow: "M-4.6 0H4.6M1 -3.6L4.6 0L1 3.6",
};

export type IconName = keyof typeof ICONS;

export const icon = (name: IconName, x: number, y: number, ink: Ink, turn = 0): Mark => ({
  d: ICONS[name],
  dx: x,
  dy: y,
  turn,
  stroke: ink,
  width: name === "check" || name === "alert" ? 2 : 1.6,
  cap: "round",
  join: "round",
});

/** An icon that stands in a line of text. The origin is the top left corner. */
export const inlineIcon = (name: IconName, ink: Ink): Piece =>
  sized(11, 14, [icon(name, 5.5, 7, ink)]);
