// Finds a place on or beside its link at which a message covers nothing.
import type { Box, Point } from "../pieces/marks";
import { distance, distanceToLine, isClear, lengthInside, moved } from "./geometry";
import { linkName, pointBeside, type Track } from "./link-routes";
import { type Journey, keptInside, placeAt, shareAt } from "./message-journeys";
import type { Scene } from "./scene-items";

/** What a message keeps clear of. It also stays nearer to its own link than to any of `links`. */
export type Obstacles = { boxes: readonly Box[]; gaps: readonly Box[]; links?: readonly Track[] };

/** A displacement along the link, and to the right of it. */
type Step = { along: number; across: number; cost: number };

/** The greatest costs of a place, which are about its distance in layout units. */
export const REACH = { near: 70, far: 320, anywhere: Infinity };

const GAP = 2;
const PITCH = 7;
const DISTANCES = Array.from({ length: 61 }, (_, index) => (index - 30) * PITCH);

function stepsByCost(costs: { forward: number; backward: number; across: number }): Step[] {
  const steps = DISTANCES.flatMap((along) =>
    DISTANCES.map((across) => {
      const ahead = along < 0 ? -along * costs.backward : along * costs.forward;
      return { along, across, cost: Math.hypot(ahead, across * costs.across) };
    }),
  );
  return steps.sort((a, b) => a.cost - b.cost);
}

/** A message would rather stay on its link. A blocked one would rather stay at the partition. */
const ALONG_LINK = stepsByCost({ forward: 1, backward: 1.5, across: 2.5 });
const ALONG_PARTITION = stepsByCost({ forward: 2, backward: 5, across: 1.2 });
/** A message that is pushed ahead keeps this part of its remaining way, so that it is seen to travel. */
const WAY_KEPT = 0.45;
/** A blocked message may reach this far into the partition, while its center stays on its own side. */
const OVERHANG = 28;

/** The pieces of the hosts, which no stationary message may cover. */
export const hostBoxes = ({ hosts }: Scene): Box[] =>
  hosts.filter(({ host }) => host).map(({ box }) => box);

/** The texts and controls, which a message covers only if it has no other place. */
export const textBoxes = ({ layout, hosts, notes }: Scene): Box[] => [
  ...layout.reserved,
  ...[...hosts, ...notes].flatMap(({ boxes }) => boxes),
];

/** The links on which a message would seem to travel, if it waits at a blocked link of a ring. */
export function misleadingLinks({ layout, links, partition }: Scene, journey: Journey): Track[] {
  if (!journey.isBlocked || partition || layout.shape !== "ring") return [];
  const own = linkName(journey.message.from, journey.message.to);
  return links.filter(({ name }) => name !== own).map(({ track }) => track);
}

/** The free place that is nearest to where a message is. It is never beyond the partition. */
export function freePlace(
  journey: Journey,
  progress: number,
  { boxes, gaps, links = [] }: Obstacles,
  reach: number,
): Point | null {
  const { track, piece, area, aside, isBlocked } = journey;
  const isFree = (point: Point): boolean => {
    const box = moved(piece.box, point);
    if (!isClear(box, boxes, GAP)) return false;
    const isNearer = ({ points }: Track): boolean =>
      distanceToLine(point, points) < distanceToLine(point, track.points);
    if (links.some(isNearer)) return false;
    return !isBlocked || gaps.every((gap) => lengthInside(track.from, point, gap) === 0);
  };

  const current = placeAt(journey, progress);
  const point = keptInside(current, piece.box, area);
  if (isFree(point)) return point;

  const share = shareAt(journey, progress);
  const furthest = isBlocked
    ? journey.last + OVERHANG / track.length
    : journey.last - WAY_KEPT * (journey.last - share);
  for (const { along, across, cost } of isBlocked && gaps.length > 0
    ? ALONG_PARTITION
    : ALONG_LINK) {
    if (cost > reach) break;
    const tried = share + along / track.length;
    if (tried < 0 || (along > 0 && tried > furthest)) continue;

    const place = keptInside(pointBeside(track, tried, aside + across), piece.box, area);
    if (isFree(place)) return place;
  }
  // Only a message without any other place goes behind its sender, or away from its link.
  return reach === REACH.anywhere ? nearestOnStage(journey, point, isFree) : null;
}

function nearestOnStage(
  { piece, area }: Journey,
  target: Point,
  isFree: (point: Point) => boolean,
): Point | null {
  let nearest: Point | null = null;
  for (let y = 0; y < area.height; y += PITCH) {
    for (let x = 0; x < area.width; x += PITCH) {
      const place = keptInside({ x, y }, piece.box, area);
      const isNearer = !nearest || distance(place, target) < distance(nearest, target);
      if (isNearer && isFree(place)) nearest = place;
    }
  }
  return nearest;
}
