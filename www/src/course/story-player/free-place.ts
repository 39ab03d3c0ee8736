// Finds the place nearest to a piece at which a button covers nothing that the stage draws.
import {
  centerOf,
  coversLine,
  distance,
  distanceToBox,
  isClear,
} from "../../stage/ensemble/geometry";
import type { Scene } from "../../stage/ensemble/scene-items";
import type { Box, Point, Size } from "../../stage/pieces/marks";

const GRID = 8;
/** Also clears the halo of a focus. */
const GAP = 12;
/** The gap on a crowded stage. */
const TIGHT_GAP = 2;
/** Further from its piece, a button would seem to belong to another one. */
const REACH = 160;
const ROW_REACH = 8;
/** Covering an idle link is as bad as standing this much further away. */
const LINK_COST = 70;

/** Returns null if there is no room near the anchor. `namesAnchor` is true if the button does. */
export function freePlace(
  anchor: Box,
  size: Size,
  scene: Scene,
  messages: readonly Box[],
  namesAnchor = false,
): Box | null {
  const { shape, width } = scene.layout;
  const isNear = (point: Point): boolean => distanceToBox(point, anchor) <= REACH;
  // Among rows, a button belongs to the piece that it is level with, however far away.
  const isLevel = (point: Point): boolean =>
    distanceToBox(point, { ...anchor, x: 0, width }) <= ROW_REACH;
  const inRows = namesAnchor ? [isLevel, isNear] : [isLevel];

  for (const accepts of shape === "rows" ? inRows : [isNear]) {
    for (const gap of [GAP, TIGHT_GAP]) {
      const place = nearestPlace(anchor, size, scene, messages, { gap, accepts });
      if (place) return place;
    }
  }
  return null;
}

/** `accepts` tests the center of a place. */
type Limits = { gap: number; accepts: (center: Point) => boolean };

function nearestPlace(
  anchor: Box,
  size: Size,
  { layout, hosts, notes, links, arrows }: Scene,
  messages: readonly Box[],
  { gap, accepts }: Limits,
): Box | null {
  const drawn = [...hosts, ...notes].flatMap(({ boxes }) => boxes);
  const obstacles = [...drawn, ...messages, ...layout.reserved];
  const votes = { lines: arrows.map(({ points }) => points), gap: GAP };
  const idle = { lines: links.map(({ track }) => track.points), gap: 0 };

  let best: { box: Box; cost: number } | null = null;
  for (const box of gridOf(size, layout)) {
    if (!accepts(centerOf(box))) continue;
    const away = distance(centerOf(box), centerOf(anchor));
    if (best && away >= best.cost) continue;
    if (!isClear(box, obstacles, gap) || coversLine(box, votes)) continue;
    const cost = away + (coversLine(box, idle) ? LINK_COST : 0);
    if (!best || cost < best.cost) best = { box, cost };
  }
  return best?.box ?? null;
}

function* gridOf(size: Size, stage: Size): Generator<Box> {
  for (let y = GRID; y + size.height <= stage.height; y += GRID) {
    for (let x = GRID; x + size.width <= stage.width - GRID; x += GRID) yield { x, y, ...size };
  }
}
