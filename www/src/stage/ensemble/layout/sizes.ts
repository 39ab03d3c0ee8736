// The dimensions of hosts, in layout units. At zoom 1, 16 units are one rem.
import type { Size } from "../../pieces/marks";

export type Metrics = {
  /** The diameter of a server's piece, and that of its timer ring. */
  piece: number;
  zone: number;
  /** The scale of a client's pawn. */
  pawn: number;
  /** The height of a line in a cell, and that of a tile or a vote card. */
  line: number;
  tile: number;
  /** The size of the text on them. */
  font: number;
};

export const METRICS = {
  huge: { piece: 96, zone: 112, pawn: 1.25, line: 28, tile: 26, font: 14 },
  large: { piece: 76, zone: 92, pawn: 1.05, line: 28, tile: 26, font: 14 },
  medium: { piece: 58, zone: 70, pawn: 0.86, line: 24, tile: 22, font: 13 },
  portrait: { piece: 51, zone: 58, pawn: 0.76, line: 25, tile: 23, font: 12 },
  row: { piece: 46, zone: 56, pawn: 0.72, line: 25, tile: 23, font: 12 },
  small: { piece: 38, zone: 46, pawn: 0.62, line: 21, tile: 20, font: 12 },
  tiny: { piece: 29, zone: 35, pawn: 0.5, line: 21, tile: 20, font: 12 },
  least: { piece: 23, zone: 28, pawn: 0.42, line: 21, tile: 20, font: 12 },
} satisfies Record<string, Metrics>;

/** The height of the controls in the upper corners of the stage. */
export const TOP_BAR = 52;

/** The least and the greatest value of a dimension. */
export type Range = readonly [number, number];

export const within = ([least, most]: Range, share: number): number =>
  Math.round(least + (most - least) * share);

export const isSmall = ({ piece }: Metrics): boolean => piece < METRICS.medium.piece;

/** The distance from the center of a piece to the top of a leader's crown. */
export const crownTop = ({ piece }: Metrics): number => Math.ceil(0.76 * piece);

/** The width of the longest role with its epoch, in multiples of the font size. */
export const STATUS_EMS = 12.5;
/** A tile is at least this much higher than its text. */
const TILE_PADDING = 6;
const FONT_MAX = 16;

/** The largest text that slots of this width have room for. */
export function fontFor({ font, tile }: Metrics, width: number): number {
  return Math.max(font, Math.min(FONT_MAX, tile - TILE_PADDING, Math.floor(width / STATUS_EMS)));
}

/** The size of the text of flags and other notes, which is smaller than that of a role. */
export const noteFont = ({ font }: Metrics): number => Math.max(12, font - 2);

/** The space for a client's color buttons. */
export const COLOR_BUTTONS = {
  mouse: { width: 112, height: 42 },
  touch: { width: 144, height: 52 },
} satisfies Record<string, Size>;
