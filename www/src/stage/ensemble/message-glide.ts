// Plans the animation of the messages in flight, from where they were placed to their receivers.
//
// A position on a track is a `share` of its length, from 0 at the sender to 1 at the receiver. Two
// rules keep moving messages readable:
//
// - A message with a label stops in front of a piece or a text.
// - The paths of two messages never overlap if either has a label. The less important one stops.
import type { FlightNow } from "../../engine/model/picture/picture";
import type { Box } from "../pieces/marks";
import { isClear, type Lines, moved, overlaps, union } from "./geometry";
import { pointAt, type Track } from "./link-routes";

/** A position on a track, and a message's bounding box there. */
type Position = { share: number; box: Box };

/** Where a message was placed. */
type Placement = Position & { track: Track };

export type MovingMessage = Placement & {
  /** The position at which the message reaches its receiver, or is blocked. */
  lastShare: number;
  /** The other links, which its label must not cover at rest. Null if the message has no label. */
  avoids: Lines | null;
};

type PlannedMessage = Placement & { stopShare: number };

/** A short move to a position. `sweptArea` is what the message covers during that move. */
type Move = Position & { sweptArea: Box };

/** The areas that a message covers at any time of its animation. */
type Reservation = { message: MovingMessage; areas: Box[] };

/** The longest move. It is shorter than the smallest message, so that no obstacle is missed. */
const MOVE_LENGTH = 14;

/** Returns the position at which each message stops. `messages` are in order of importance. */
export function planStops(messages: readonly MovingMessage[], obstacles: readonly Box[]): number[] {
  const reservations = messages.map((message): Reservation => ({ message, areas: [message.box] }));

  const stops: number[] = [];
  for (const { message, areas } of reservations) {
    const reserved = reservations
      .filter((other) => mustStayApart(message, other.message))
      .flatMap((other) => other.areas);

    // With nothing to avoid, the moves need not be checked one by one.
    if (!hasLabel(message) && reserved.length === 0) {
      stops.push(message.lastShare);
      continue;
    }

    const moves = stopBefore(
      hasLabel(message) ? [...reserved, ...obstacles] : reserved,
      movesToReceiver(message),
    );
    areas.push(...moves.map((move) => move.sweptArea));
    stops.push(moves.at(-1)?.share ?? message.share);
  }
  return stops;
}

/** The fraction of its animation that a message has completed since it was placed. */
export function traveledBy(
  placed: { message: { id: string }; progress: number },
  flights: readonly FlightNow[],
): number {
  // A message that is no longer in flight has arrived.
  const progress = flights.find(({ flight }) => flight.id === placed.message.id)?.progress ?? 1;
  return progress > placed.progress ? (progress - placed.progress) / (1 - placed.progress) : 0;
}

/** The position of a message that has completed the fraction `traveled` of its animation. */
export function shareAt({ share, stopShare }: PlannedMessage, traveled: number): number {
  return share + (stopShare - share) * traveled;
}

export function boxAt(placed: PlannedMessage, traveled: number): Box {
  return boxAtShare(placed, shareAt(placed, traveled));
}

function hasLabel(message: MovingMessage): boolean {
  return message.avoids !== null;
}

function mustStayApart(message: MovingMessage, other: MovingMessage): boolean {
  return message !== other && (hasLabel(message) || hasLabel(other));
}

/** Divides the rest of a message's track into moves of equal length. */
function movesToReceiver(message: MovingMessage): Move[] {
  const distance = (message.lastShare - message.share) * message.track.length;
  const count = Math.max(1, Math.ceil(distance / MOVE_LENGTH));
  const destinations = evenlySpaced(message.share, message.lastShare, count).slice(1);

  const moves: Move[] = [];
  let previousBox = message.box;
  for (const share of destinations) {
    const box = boxAtShare(message, share);
    moves.push({ share, box, sweptArea: union([previousBox, box]) });
    previousBox = box;
  }
  return moves;
}

/** Returns the moves before the first one that enters a reserved area. */
function stopBefore(reserved: readonly Box[], moves: readonly Move[]): readonly Move[] {
  const nearby = boxesNear(moves, reserved);
  const firstBlocked = moves.findIndex((move) => !isClear(move.sweptArea, nearby, 0));
  return firstBlocked === -1 ? moves : moves.slice(0, firstBlocked);
}

/** Discards the boxes that no move can touch, which saves comparing each move with each box. */
function boxesNear(moves: readonly Move[], boxes: readonly Box[]): Box[] {
  if (moves.length === 0) return [];
  const bounds = union(moves.map((move) => move.sweptArea));
  return boxes.filter((box) => overlaps(box, bounds));
}

/** Returns `intervals + 1` numbers, from `first` to `last`. */
function evenlySpaced(first: number, last: number, intervals: number): number[] {
  const span = last - first;
  return Array.from({ length: intervals + 1 }, (_, index) => first + (span * index) / intervals);
}

function boxAtShare(placement: Placement, share: number): Box {
  const from = pointAt(placement.track, placement.share);
  const to = pointAt(placement.track, share);
  return moved(placement.box, { x: to.x - from.x, y: to.y - from.y });
}
