// The dimensions of servers and clients, in layout units. At zoom 1, 16 units are one rem.
import type { Box, Point, Size } from "../pieces/marks";

export const FIGURE_SIZES = ["full", "compact", "mini", "micro"] as const;
export type FigureSize = (typeof FIGURE_SIZES)[number];

/** The side of a piece on which its details are. */
export type Facing = "up" | "down" | "left" | "right";

export type FigureMetrics = {
  /** The diameter of the piece, and that of its timer ring. */
  piece: number;
  zone: number;
  /** The space for the details. It fits them in every role, so that pieces never move. */
  details: Size;
};

export const SERVER_METRICS: Record<FigureSize, FigureMetrics> = {
  full: { piece: 96, zone: 120, details: { width: 188, height: 80 } },
  compact: { piece: 70, zone: 90, details: { width: 156, height: 70 } },
  mini: { piece: 54, zone: 68, details: { width: 110, height: 55 } },
  micro: { piece: 38, zone: 50, details: { width: 92, height: 35 } },
};

/** The height of a log's row, which a figure does not need if the band shows the logs. */
export const LOG_ROW_HEIGHT: Record<FigureSize, number> = {
  full: 35,
  compact: 31,
  mini: 0,
  micro: 0,
};

export const PAXOS_METRICS: Record<FigureSize, FigureMetrics> = {
  full: { piece: 68, zone: 80, details: { width: 176, height: 76 } },
  compact: { piece: 52, zone: 62, details: { width: 164, height: 62 } },
  mini: { piece: 40, zone: 48, details: { width: 108, height: 42 } },
  micro: { piece: 30, zone: 36, details: { width: 104, height: 40 } },
};

/** The height of the two more rows of a Paxos process that is a proposer and an acceptor. */
export const PEER_EXTRA = 44;

/** Neighbors leave at least this much room for messages, in one of the two directions. */
export const FIGURE_GAPS: Record<FigureSize, Size> = {
  full: { width: 100, height: 50 },
  compact: { width: 80, height: 40 },
  mini: { width: 14, height: 24 },
  micro: { width: 30, height: 30 },
};

const DETAILS_GAP = 3;
/** How far a crown extends above the ring. */
const crownOf = ({ piece, zone }: FigureMetrics): number => Math.ceil(0.75 * piece - zone / 2);

/** The part of a leader's crown above the ring. The origin is the center of the piece. */
export const crownBox = (metrics: FigureMetrics): Box => ({
  x: -metrics.piece / 4,
  y: -metrics.zone / 2 - crownOf(metrics),
  width: metrics.piece / 2,
  height: crownOf(metrics),
});

/** The square that holds the piece and its ring. The origin is the center of the piece. */
export const zoneOf = ({ zone }: FigureMetrics): Box => ({
  x: -zone / 2,
  y: -zone / 2,
  width: zone,
  height: zone,
});

/** The space for the details, relative to the center of the piece. */
export function detailsOf(metrics: FigureMetrics, facing: Facing): Box {
  const { width, height } = metrics.details;
  const reach = metrics.zone / 2 + DETAILS_GAP;
  const corners: Record<Facing, Point> = {
    up: { x: -width / 2, y: -reach - crownOf(metrics) - height },
    down: { x: -width / 2, y: reach - DETAILS_GAP },
    left: { x: -reach - width, y: -height / 2 },
    right: { x: reach, y: -height / 2 },
  };
  return { ...corners[facing], width, height };
}

/** The space for a whole figure, relative to the center of the piece. Opposite sides need the same. */
export function extentOf(metrics: FigureMetrics, facing: Facing): Box {
  const { zone, details } = metrics;
  const top = zone / 2 + crownOf(metrics);
  if (facing === "up" || facing === "down") {
    const height = top + zone / 2 + DETAILS_GAP + details.height;
    const y = facing === "up" ? zone / 2 - height : -top;
    return { x: -details.width / 2, y, width: details.width, height };
  }
  const width = zone + DETAILS_GAP + details.width;
  const y = -Math.max(top, details.height / 2);
  const height = Math.max(zone, details.height) / 2 - y;
  return { x: facing === "left" ? zone / 2 - width : -zone / 2, y, width, height };
}

export type ClientSize = "full" | "small" | "tiny";

/** `radius` is that of the session's ring around the pawn. */
export const CLIENT_SLOTS: Record<ClientSize, Size & { scale: number; radius: number }> = {
  full: { width: 148, height: 135, scale: 1.05, radius: 40 },
  small: { width: 116, height: 73, scale: 0.72, radius: 27 },
  tiny: { width: 52, height: 50, scale: 0.66, radius: 25 },
};

/** The space for a client's color buttons, which lie between its pawn and its last call. */
export const COLOR_BUTTONS = {
  mouse: { width: 112, height: 42 },
  touch: { width: 144, height: 52 },
} satisfies Record<string, Size>;
