// Places clients in the space that the cards leave free.
import type { Host } from "../core/types";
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

/** The length of link that a message needs, at the side of a card and above or below it. */
const LINK_ROOM: Size = { width: 190, height: 85 };

/** The center of the pawn in a client's slot. */
export const pawnOf = (slot: Box, size: ClientSize): Point => ({
  x: slot.x + slot.width / 2,
  y: slot.y + 31 * CLIENT_SLOTS[size].scale,
});

/**
 * Returns one slot per client, or null if they do not fit. Clients are placed in order, so a new
 * client does not move the others.
 */
export function placeClients(
  clients: readonly ClientInput[],
  size: ClientSize,
  area: Size,
  cards: ReadonlyMap<Host, Box>,
  reserved: readonly Box[],
): Box[] | null {
  if (clients.length === 0) return [];
  const boxes = [...cards.values()];
  const serverLinks = linksBetween(boxes);
  const ring = segmentsOf([...boxes, ...boxes.slice(0, 1)].map(centerOf));
  const isInsideRing = (point: Point): boolean =>
    ring.filter(([a, b]) => crosses(point, { x: -1, y: point.y + 0.5 }, a, b)).length % 2 === 1;
  const obstacles = [...boxes.map((box) => grown(box, 8)), ...reserved];
  let spots = freeSpots(CLIENT_SLOTS[size], area, obstacles, 6).map((box) => {
    const padded = grown(box, 16);
    let cost = isInsideRing(centerOf(box)) ? 300 : 0;
    for (const [a, b] of serverLinks) cost += 2 * lengthInside(a, b, padded);
    return { box, pawn: pawnOf(box, size), cost };
  });

  const slots: Box[] = [];
  for (const [index, { home }] of clients.entries()) {
    const card = cards.get(home ?? "") ?? boxes[index % boxes.length];
    if (!card) return null;
    const target = centerOf(card);
    let best: (typeof spots)[number] | undefined;
    let lowest = Infinity;
    for (const spot of spots) {
      let cost = spot.cost + linkCost(spot.box, spot.pawn, card);
      if (cost >= lowest) continue;
      for (const other of boxes) {
        if (other !== card) cost += 4 * lengthInside(spot.pawn, target, other);
      }
      for (const other of slots) cost += 2 * lengthInside(spot.pawn, target, other);
      if (cost < lowest) [best, lowest] = [spot, cost];
    }
    if (!best) return null;
    const { box, pawn } = best;
    slots.push(box);
    spots = spots.filter((spot) => !overlaps(spot.box, box, 4));
    for (const spot of spots) spot.cost += 2 * lengthInside(pawn, target, spot.box);
  }
  return slots;
}

/** Prefers a link that is just long enough for a message, and close to horizontal or vertical. */
function linkCost(slot: Box, pawn: Point, card: Box): number {
  const center = centerOf(card);
  const [dx, dy] = [Math.abs(pawn.x - center.x), Math.abs(pawn.y - center.y)];
  const room = Math.max(
    (dx - card.width / 2 - 24) / LINK_ROOM.width,
    Math.max(card.y - slot.y - slot.height, slot.y - card.y - card.height) / LINK_ROOM.height,
  );
  return 320 * Math.max(0, 1 - room) + 0.5 * distanceToBox(pawn, card) + 0.15 * Math.min(dx, dy);
}
