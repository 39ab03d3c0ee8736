// Places clients in the space that the servers leave free.
import type { Host } from "../../engine/types";
import type { Box, Point, Size } from "../pieces/marks";
import {
  centerOf,
  crosses,
  distanceToBox,
  freeSpots,
  grown,
  lengthInside,
  linksBetween,
  overlaps,
  segmentsOf,
} from "./geometry";
import { CLIENT_SLOTS, type ClientSize } from "./sizes";

/** `home` is the server that the client stands next to. */
export type ClientInput = { host: Host; home: Host | null };

/** The length of link that a message needs, at the side of a piece and above or below it. */
const LINK_ROOM: Size = { width: 190, height: 85 };

/** The highest cost of a spot with a clear link that is long enough for a message. */
const STRICT_COST = 340;

/** The cost of standing between the servers, whose links must then go around. A wide stage has room outside. */
const INSIDE_COST = { usual: 300, wide: 3000 };
const WIDE_RATIO = 2.2;

/** The center of the pawn in a client's slot. */
export const pawnOf = (slot: Box, size: ClientSize): Point => ({
  x: slot.x + slot.width / 2,
  y: slot.y + CLIENT_SLOTS[size].radius,
});

/** A client's pawn and the rows under it. The rows are wider, which leaves room beside the pawn. */
export const clientAreas = ({ box, zone }: { box: Box; zone: Box }): Box[] => [
  zone,
  { ...box, y: zone.y + zone.height, height: box.height - zone.height },
];

/**
 * Returns one slot per client, or null if they do not fit. With `strict`, it also returns null if a
 * client would stand between the servers or too close to its own.
 */
export function placeClients(
  clients: readonly ClientInput[],
  { size, slot }: { size: ClientSize; slot: Size },
  area: Size,
  servers: ReadonlyMap<Host, { zone: Box; details: Box }>,
  reserved: readonly Box[],
  strict: boolean,
): Box[] | null {
  if (clients.length === 0) return [];
  const boxes = [...servers.values()].map(({ zone }) => zone);
  const details = [...servers.values()].map((slot) => slot.details);
  const serverLinks = linksBetween(boxes);
  const ring = segmentsOf([...boxes, ...boxes.slice(0, 1)].map(centerOf));
  const isInsideRing = (point: Point): boolean =>
    ring.filter(([a, b]) => crosses(point, { x: -1, y: point.y + 0.5 }, a, b)).length % 2 === 1;
  const insideCost = area.width > WIDE_RATIO * area.height ? INSIDE_COST.wide : INSIDE_COST.usual;
  const obstacles = [...boxes.map((box) => grown(box, 8)), ...details, ...reserved];
  const spots = freeSpots(slot, area, obstacles, 6).map((box) => {
    const padded = grown(box, 16);
    let cost = isInsideRing(centerOf(box)) ? insideCost : 0;
    for (const [a, b] of serverLinks) cost += 2 * lengthInside(a, b, padded);
    return { box, pawn: pawnOf(box, size), cost };
  });

  const homes = clients.flatMap(
    ({ home }, index) => servers.get(home ?? "")?.zone ?? boxes[index % boxes.length] ?? [],
  );
  // The first client can take the only good spot of a later one, so both orders are tried.
  const forward = assign(homes, spots, boxes, details);
  const backward = homes.length > 1 ? assign([...homes].reverse(), spots, boxes, details) : null;
  const reversed = backward && backward.cost < (forward?.cost ?? Infinity) - 1;
  const best = reversed ? backward : forward;
  if (!best || (strict && best.highest > STRICT_COST)) return null;
  return reversed ? best.slots.reverse() : best.slots;
}

type Assignment = { slots: Box[]; cost: number; highest: number };
type Spot = { box: Box; pawn: Point; cost: number };

/** Gives each client in turn the cheapest remaining spot for its home server. */
function assign(
  homes: Box[],
  free: readonly Spot[],
  pieces: Box[],
  details: Box[],
): Assignment | null {
  let spots = free;
  const slots: Box[] = [];
  let total = 0;
  let highest = 0;
  for (const home of homes) {
    const target = centerOf(home);
    let best: Spot | undefined;
    let lowest = Infinity;
    for (const spot of spots) {
      let cost = spot.cost + linkCost(spot.box, spot.pawn, home);
      if (cost >= lowest) continue;
      const away = distanceToBox(spot.pawn, home);
      for (const piece of pieces) {
        if (piece === home) continue;
        cost += 4 * lengthInside(spot.pawn, target, piece);
        // Next to another server, a client would seem to be on that side of a partition.
        cost += 8 * Math.max(0, away - distanceToBox(spot.pawn, piece));
      }
      for (const slot of [...details, ...slots]) cost += 2 * lengthInside(spot.pawn, target, slot);
      if (cost < lowest) [best, lowest] = [spot, cost];
    }
    if (!best) return null;
    const { box, pawn } = best;
    slots.push(box);
    total += lowest;
    highest = Math.max(highest, lowest);
    if (slots.length === homes.length) break;

    spots = spots
      .filter((spot) => !overlaps(spot.box, box, 4))
      .map((spot) => {
        const covered = lengthInside(pawn, target, spot.box);
        return covered > 0 ? { ...spot, cost: spot.cost + 2 * covered } : spot;
      });
  }
  return { slots, cost: total, highest };
}

/** Prefers a link that is just long enough for a message, and close to horizontal or vertical. */
function linkCost(slot: Box, pawn: Point, piece: Box): number {
  const center = centerOf(piece);
  const dx = Math.abs(pawn.x - center.x);
  const dy = Math.abs(pawn.y - center.y);
  const room = Math.max(
    (dx - piece.width / 2 - 24) / LINK_ROOM.width,
    Math.max(piece.y - slot.y - slot.height, slot.y - piece.y - piece.height) / LINK_ROOM.height,
  );
  return 320 * Math.max(0, 1 - room) + 0.8 * distanceToBox(pawn, piece) + 0.15 * Math.min(dx, dy);
}
