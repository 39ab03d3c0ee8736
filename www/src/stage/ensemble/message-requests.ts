// Where each message in flight belongs on its link, and how important it is to show it in full.
import type { Host } from "../../engine/types";
import type { FlightNow } from "../../engine/model/picture/picture";
import type { Box, Point } from "../pieces/marks";
import { cachePer } from "../../ui/cache";
import { distanceToBox } from "./geometry";
import { pointAt, trackBetween, type Track } from "./link-routes";
import type { Scene } from "./scene-items";

export type MessageOptions = {
  /** The id of the selected message. */
  selected: string | null;
  /** The hosts that the caption is about. */
  focus?: ReadonlySet<Host> | undefined;
  /** The shares of their tracks that messages had reached when playback stopped, by id. */
  reached?: ReadonlyMap<string, number> | undefined;
};

const SAMPLES = 40;

/** The shares of a track between its hosts, and the share at which a partition stops a message. */
type VisiblePart = { first: number; last: number; blockedAt: number };
export type Lane = VisiblePart & { track: Track; flights: FlightNow[] };

const visibleParts = cachePer<VisiblePart>(4);

function visiblePart(track: Track, sender: Box[], receiver: Box[], gaps: Box[]): VisiblePart {
  const points = Array.from({ length: SAMPLES + 1 }, (_, i) => pointAt(track, i / SAMPLES));
  const near = (boxes: readonly Box[], reach: number) => (point: Point) =>
    boxes.some((box) => distanceToBox(point, box) < reach);
  // A link can end at a card, far from the piece.
  const first = Math.max(track.first, (points.findLastIndex(near(sender, 8)) + 1) / SAMPLES);
  const arrival = points.findIndex(near(receiver, 8));
  const last = arrival < 0 ? track.last : Math.min(track.last, (arrival - 1) / SAMPLES);
  const boundary = points.findIndex(near(gaps, 12));
  const middle = (first + last) / 2;
  return {
    first: Math.min(first, middle),
    last: Math.max(last, middle),
    blockedAt: boundary > 0 ? (boundary - 1) / SAMPLES : middle - 30 / track.length,
  };
}

/** Groups messages by link direction. */
export function lanesOf(scene: Scene, flights: readonly FlightNow[]): Lane[] {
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

/** `share` is the wanted position, and `last` the furthest allowed. */
export type Request = {
  now: FlightNow;
  lane: Lane;
  share: number;
  last: number;
  priority: number;
  /** The message has traveled this far, and must not turn back. */
  reached: number;
};

/** Votes pile up behind a partition, where they no longer matter. */
export const isStranded = ({ cut, held, flight }: FlightNow, { partition }: Scene): boolean =>
  cut && !held && flight.family === "election" && partition !== null;

/** Returns the requests in the order in which they are served. */
export function requestsOf(
  scene: Scene,
  flights: readonly FlightNow[],
  options: MessageOptions,
): Request[] {
  const { selected, focus } = options;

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
      const wanted =
        lane.first + (last - lane.first) * (now.cut ? progress : 0.25 + 0.6 * progress);
      const reached = Math.min(options.reached?.get(id) ?? 0, last);
      return { now, lane, last, priority, share: Math.max(wanted, reached), reached };
    }),
  );
  return requests.sort((a, b) => b.priority - a.priority);
}
