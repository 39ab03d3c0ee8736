// Finds a place on or beside its link at which a message covers nothing.
import type { Box, Point } from "../pieces/marks";
import { isClear, lengthInside, moved } from "./geometry";
import { pointBeside } from "./link-routes";
import { type Journey, keptInside, placeAt, shareAt } from "./message-journeys";
import type { Scene } from "./scene-items";

/** What a message keeps clear of. */
export type Obstacles = { boxes: readonly Box[]; gaps: readonly Box[] };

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

/** The pieces of the hosts, which no message may cover while it stands. */
export const hostBoxes = ({ hosts }: Scene): Box[] =>
  hosts.filter(({ host }) => host).map(({ box }) => box);

/** The texts and controls, which a message covers only if it has no other place. */
export const textBoxes = ({ layout, hosts, notes }: Scene): Box[] => [
  ...layout.reserved,
  ...[...hosts, ...notes].flatMap(({ boxes }) => boxes),
];

/** The free place that is nearest to where a message is. It is never beyond the partition. */
export function freePlace(
  journey: Journey,
  progress: number,
  { boxes, gaps }: Obstacles,
  reach: number,
): Point | null {
  const { track, piece, area, aside, isBlocked } = journey;
  const isFree = (point: Point): boolean => {
    const box = moved(piece.box, point);
    if (!isClear(box, boxes, GAP)) return false;
    return !isBlocked || gaps.every((gap) => lengthInside(track.from, point, gap) === 0);
  };

  const current = placeAt(journey, progress);
  const point = keptInside(current, piece.box, area);
  if (isFree(point)) return point;

  const share = shareAt(journey, progress);
  const furthest = isBlocked
    ? journey.last + OVERHANG / track.length
    : journey.last - WAY_KEPT * (journey.last - share);
  // Only a message without any other place goes behind its sender.
  const nearest = reach === REACH.anywhere ? -Infinity : 0;
  for (const { along, across, cost } of isBlocked && gaps.length > 0
    ? ALONG_PARTITION
    : ALONG_LINK) {
    if (cost > reach) break;
    const tried = share + along / track.length;
    if (tried < nearest || (along > 0 && tried > furthest)) continue;

    const place = keptInside(pointBeside(track, tried, aside + across), piece.box, area);
    if (isFree(place)) return place;
  }
  return null;
}
