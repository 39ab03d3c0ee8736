// Where each message in flight belongs on its link, and how important it is to show it in full.
import type { Host } from "../../engine/types";
import type { FlightNow } from "../../engine/model/picture/picture";
import type { Box, Point } from "../pieces/marks";
import type { MessageForm } from "../pieces/message";
import { cachePer } from "../../ui/cache";
import { distanceToBox } from "./geometry";
import { pointAt, trackBetween, type Track } from "./link-routes";
import type { Scene } from "./scene-items";

/** Where a moving message has got to, and its form and progress when it was last placed. */
export type Course = { share: number; form: MessageForm; progress: number };

export type MessageOptions = {
  /** The id of the selected message. */
  selected: string | null;
  /** The hosts that the caption is about. */
  focus?: ReadonlySet<Host> | undefined;
  /** The courses of the messages that have been moving, by id. */
  courses?: ReadonlyMap<string, Course> | undefined;
};

const SAMPLES = 40;
/** A message that has waited, and is this far behind its true position, is placed further on. */
const LAG_MAX = 48;
/** How much further. */
const CATCH_UP = 24;

/** The shares of a track between its hosts, and the share at which a partition stops a message. */
type VisiblePart = { first: number; last: number; blockedAt: number };
type Lane = VisiblePart & { track: Track; flights: FlightNow[] };

const visibleParts = cachePer<VisiblePart>(4);

function visiblePart(track: Track, sender: Box[], receiver: Box[], gaps: Box[]): VisiblePart {
  const points = Array.from({ length: SAMPLES + 1 }, (_, i) => pointAt(track, i / SAMPLES));
  const near = (boxes: readonly Box[], reach: number) => (point: Point) =>
    boxes.some((box) => distanceToBox(point, box) < reach);
  const first = (points.findLastIndex(near(sender, 8)) + 1) / SAMPLES;
  const last = (points.findIndex(near(receiver, 8)) - 1) / SAMPLES;
  const boundary = points.findIndex(near(gaps, 12));
  const middle = (first + last) / 2;
  return {
    first: Math.min(first, middle),
    last: Math.max(last, middle),
    blockedAt: boundary > 0 ? (boundary - 1) / SAMPLES : middle - 30 / track.length,
  };
}

/** Groups messages by link direction. */
function lanesOf(scene: Scene, flights: readonly FlightNow[]): Lane[] {
  const boxesOf = (host: Host): Box[] =>
    scene.hosts.filter((item) => item.host === host).map(({ box }) => box);
  const lanes = new Map<string, Lane>();
  for (const now of flights) {
    const { from, to } = now.flight;
    const key = `${from} ${to}`;
    const track = trackBetween(scene.layout, from, to);
    if (!track) continue;
    let lane = lanes.get(key);
    if (!lane) {
      const covers = [boxesOf(from), boxesOf(to), scene.partition?.gaps ?? []] as const;
      const part = visibleParts(track).get(JSON.stringify(covers), () =>
        visiblePart(track, ...covers),
      );
      lane = { track, flights: [], ...part };
      lanes.set(key, lane);
    }
    lane.flights.push(now);
  }
  return [...lanes.values()];
}

/** `share` is the wanted position, `end` the one on arrival, and `last` the furthest allowed. */
export type Request = {
  end: number;
  now: FlightNow;
  lane: Lane;
  share: number;
  last: number;
  priority: number;
  /** Set if the message must stay near where it has been drawn. */
  course: Course | null;
};

/** Votes pile up behind a partition, where they no longer matter. */
export const isStranded = ({ cut, held, flight }: FlightNow, { partition }: Scene): boolean =>
  cut && !held && flight.family === "election" && partition !== null;

/** Returns the request of a message that continues on its course, unless it has to leave it. */
function continued(request: Request, course: Course | undefined): Request {
  const { now, lane, share, last, priority } = request;
  if (!course) return request;
  const needsLabel = priority === 3 || now.held;
  const isRewound = now.progress < course.progress;
  const isPastPartition = now.cut && course.share > last + 1e-9;
  if (needsLabel || isRewound || isPastPartition) return request;

  const { length } = lane.track;
  const isLate = (share - course.share) * length > LAG_MAX;
  return { ...request, course, share: course.share + (isLate ? CATCH_UP / length : 0) };
}

/** Returns the requests in the order in which they are served. */
export function requestsOf(
  scene: Scene,
  flights: readonly FlightNow[],
  { selected, focus, courses }: MessageOptions,
): Request[] {
  // In a crowd, one message of the caption's subject keeps its name and payload.
  const featured = flights.findLast(
    (now) => focus?.has(now.flight.from) && (focus.size === 1 || focus.has(now.flight.to)),
  );
  const requests = lanesOf(scene, flights).flatMap((lane) =>
    lane.flights.map((now, index): Request => {
      const { id, from, to } = now.flight;
      // Spreads the messages of a burst along the link, the oldest in front.
      const behind = lane.flights.length - 1 - index;
      const spacing = Math.min(0.7, 1 / Math.max(1, lane.flights.length - 1));
      const progress = Math.max(behind * spacing, Math.min(1 - index * spacing, now.progress));
      const last = now.cut ? Math.max(lane.first, Math.min(lane.last, lane.blockedAt)) : lane.last;
      const inFocus = focus?.has(from) && focus.has(to);
      const isNotable = index === 0 && (now.held || now.voteAge_us !== undefined);
      const priority = id === selected ? 3 : isNotable || now === featured ? 2 : inFocus ? 1 : 0;
      // Starting some way out separates the messages that a host sends to several others.
      const shareAt = (part: number): number =>
        lane.first + (last - lane.first) * (now.cut ? part : 0.25 + 0.6 * part);
      const share = shareAt(progress);
      const request = { now, lane, last, priority, share, end: shareAt(1), course: null };
      return continued(request, courses?.get(id));
    }),
  );
  // A new message can appear anywhere, so it gives way to one that is on its course.
  const rankOf = ({ priority, course }: Request): number => 2 * priority + (course ? 1 : 0);
  return requests.sort((a, b) => rankOf(b) - rankOf(a));
}
