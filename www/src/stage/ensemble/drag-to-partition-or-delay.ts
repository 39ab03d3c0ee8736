// Interprets a drag over the stage. A line blocks the links that it crosses, and a message moves
// along its link or off the stage.
import type { MessageFrame } from "../../engine/types";
import { sidOf } from "../../engine/model/hosts";
import type { Point } from "../pieces/marks";
import { crosses, distance, distanceToBox, fitsIn, segmentsOf } from "./geometry";
import { cellOf, type Layout } from "./layout";
import { pointAt, trackBetween } from "./link-routes";

export type Dragged =
  /** The first server of each pair is on the same side of the line. */
  | { is: "line"; links: [number, number][] }
  /** `share` is the part of the link that the message has traveled when it is at `at`. */
  | { is: "along"; id: string; share: number; at: Point }
  | { is: "off"; id: string };

const POSITIONS = 60;
/** A message that is released further from its link than this returns to where it was. */
const REACH = 60;

export function dragLine(layout: Layout, from: Point, to: Point): Dragged | null {
  const servers = [...layout.servers].map(([host, { anchor }]) => ({
    host,
    sid: sidOf(host) ?? 0,
    ...anchor,
  }));
  const isLeft = ({ x, y }: Point): boolean =>
    (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);
  const isCrossed = (a: (typeof servers)[number], b: typeof a): boolean => {
    const drawn = segmentsOf(trackBetween(layout, a.host, b.host)?.points ?? []);
    return !isLeft(b) && [[a, b] as const, ...drawn].some((part) => crosses(from, to, ...part));
  };
  const links = servers
    .filter(isLeft)
    .flatMap((a) =>
      servers.filter((b) => isCrossed(a, b)).map((b): [number, number] => [a.sid, b.sid]),
    );
  return links.length > 0 ? { is: "line", links } : null;
}

export function dragMessage(
  layout: Layout,
  { id, from, to }: MessageFrame,
  point: Point,
): Dragged | null {
  if (!fitsIn({ ...point, width: 0, height: 0 }, layout)) return { is: "off", id };
  const track = trackBetween(layout, from, to);
  const sender = cellOf(layout, from);
  const receiver = cellOf(layout, to);
  if (!track || !sender || !receiver) return null;
  if (distanceToBox(point, receiver.zone) === 0) return { is: "along", id, share: 1, at: point };
  const visible = Array.from({ length: POSITIONS }, (_, index) =>
    pointAt(track, index / POSITIONS),
  ).filter((at) => distanceToBox(at, sender.zone) > 0 && distanceToBox(at, receiver.zone) > 0);
  const distances = visible.map((at) => distance(at, point));
  const index = distances.indexOf(Math.min(...distances));
  const at = visible[index];
  if (!at || distance(at, point) > REACH) return null;
  return { is: "along", id, share: index / Math.max(1, visible.length - 1), at };
}
