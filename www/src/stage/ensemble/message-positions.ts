// Places the messages in flight. Each gets the largest form that fits near its true position, and
// none overlaps another message or any item of the scene.
import type { Host, MessageFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { FlightNow } from "../../engine/model/picture";
import { flag } from "../pieces/chip";
import { at, type Box, type Piece, type Point } from "../pieces/marks";
import { MESSAGE_FORMS, messagePill, type MessageForm } from "../pieces/message";
import { disc } from "../pieces/outlines";
import { plainMessage } from "../pieces/plain-message";
import { ballot } from "../pieces/vote";
import { cachePer, memoized } from "./cache";
import { formatAge } from "./flags";
import {
  distance,
  distanceToBox,
  fitsIn,
  freeSpots,
  centerOf,
  isClear,
  lengthInside,
  linePath,
  moved,
  union,
} from "./geometry";
import type { Scene } from "./scene-items";
import { angleAt, pointAt, pointBeside, trackBetween, type Track } from "./link-routes";

export type PlacedMessage = {
  message: MessageFrame;
  form: MessageForm;
  piece: Piece;
  /** The center and the bounding box when the message was placed. */
  point: Point;
  box: Box;
  /** The ids of the messages that found no room and are shown as a count on this one. */
  stacked: string[];
  track: Track;
  /** The message's progress when it was placed, and its position on the track. */
  progress: number;
  share: number;
  /** The position at which the message reaches its receiver, or is blocked. */
  lastShare: number;
};

export type MessageOptions = {
  /** The id of the selected message. */
  selected: string | null;
  /** The hosts that the caption is about. */
  focus?: ReadonlySet<Host> | undefined;
};

const SAMPLES = 40;
/** Sideways offsets from the link, in order of preference. */
const OFFSETS = [0, 18, -18, 32, -32];
/** With more messages than this, only the important ones get the form. */
const FORM_LIMITS: Record<MessageForm, number> = { full: 10, name: 14, slim: 20, token: Infinity };
/** With more messages than this, each direction of a link shows only one, with a count. */
const FOLD_LIMIT = 30;
/** With more votes than this, only a selected or held one is named. The others are ballots. */
const VOTE_LIMIT = 1;
const COUNT_WIDTH = 34;

/** The shares of a track between its hosts, and the share at which a partition stops a message. */
type VisiblePart = { first: number; last: number; blockedAt: number };
type Lane = VisiblePart & { track: Track; flights: FlightNow[] };

const visibleParts = cachePer<VisiblePart>(4);
const cachedBallot = memoized(ballot);

function visiblePart(track: Track, sender: Box[], receiver: Box[], boundaries: Box[]): VisiblePart {
  const points = Array.from({ length: SAMPLES + 1 }, (_, i) => pointAt(track, i / SAMPLES));
  const near = (boxes: readonly Box[], reach: number) => (point: Point) =>
    boxes.some((box) => distanceToBox(point, box) < reach);
  const first = (points.findLastIndex(near(sender, 16)) + 1) / SAMPLES;
  const last = (points.findIndex(near(receiver, 16)) - 1) / SAMPLES;
  const boundary = points.findIndex(near(boundaries, 22));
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
    scene.hosts.find((item) => item.host === host)?.boxes ?? [];
  const lanes = new Map<string, Lane>();
  for (const now of flights) {
    const { from, to } = now.flight;
    const key = `${from} ${to}`;
    const track = trackBetween(scene.layout, from, to);
    if (!track) continue;
    let lane = lanes.get(key);
    if (!lane) {
      const covers = [boxesOf(from), boxesOf(to), scene.partition?.boxes ?? []] as const;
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

/** `share` is the true position, `end` the one on arrival, and `last` the furthest allowed. */
type Request = {
  end: number;
  now: FlightNow;
  lane: Lane;
  share: number;
  last: number;
  priority: number;
};

/** Votes pile up behind a partition, where they no longer matter. */
export const isStranded = ({ cut, held, flight }: FlightNow, { partition }: Scene): boolean =>
  cut && !held && flight.family === "election" && partition !== null;

function requestsOf(
  lanes: Lane[],
  flights: readonly FlightNow[],
  { selected, focus }: MessageOptions,
): Request[] {
  // In a crowd, one message of the caption's subject keeps its name and payload.
  const featured = flights.findLast(
    (now) => focus?.has(now.flight.from) && (focus.size === 1 || focus.has(now.flight.to)),
  );
  const requests = lanes.flatMap((lane) =>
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
      return { now, lane, last, priority, share: shareAt(progress), end: shareAt(1) };
    }),
  );
  return requests.sort((a, b) => b.priority - a.priority);
}

export function placeMessages(
  scene: Scene,
  all: readonly FlightNow[],
  options: MessageOptions,
): PlacedMessage[] {
  const flights = all.filter(
    (now) => now.flight.id === options.selected || !isStranded(now, scene),
  );
  const { layout } = scene;
  const taken = [
    ...layout.reserved,
    ...[...scene.hosts, ...scene.notes].flatMap(({ boxes }) => boxes),
  ];
  const isFree = (box: Box, boundaries: Box[]): boolean =>
    fitsIn(box, layout, 2) && isClear(box, taken, 2) && isClear(box, boundaries, 0);
  const crowd = flights.length;
  const votes = flights.filter(({ flight, cut }) => flight.vote && !cut).length;
  const placed: PlacedMessage[] = [];
  const unplaced: Request[] = [];
  const order = new Map(flights.map(({ flight }, index) => [flight.id, index]));

  for (const request of requestsOf(lanesOf(scene, flights), flights, options)) {
    const { now, lane, priority } = request;
    const { track } = lane;
    const minor = votes > VOTE_LIMIT && priority < 3 && !now.held && Boolean(now.flight.vote);
    const folds = (minor && crowd > FORM_LIMITS.full) || (priority < 2 && crowd > FOLD_LIMIT);
    if (folds && placed.some((other) => other.track === track)) {
      unplaced.push(request);
      continue;
    }
    const boundaries = now.cut ? (scene.partition?.boxes ?? []) : [];
    // Links are FIFO, so a message must not be drawn ahead of an older one.
    let [low, high] = [Math.max(0, lane.first - 0.1), request.last + (now.cut ? 0 : 0.1)];
    for (const other of placed) {
      if (other.track !== track) continue;
      const isOlder = (order.get(other.message.id) ?? 0) < (order.get(now.flight.id) ?? 0);
      if (isOlder) high = Math.min(high, other.share);
      else low = Math.max(low, other.share);
    }
    const candidates = candidatesFor(request, low, Math.max(low, high), minor ? [0] : OFFSETS);
    let found: Pick<PlacedMessage, "form" | "piece" | "point" | "share"> | undefined;
    for (const form of MESSAGE_FORMS) {
      if (priority < 2 && crowd > FORM_LIMITS[form] * (1 + priority)) continue;
      if (minor ? form !== "token" : now.lost && form === "full" && crowd > 2) continue;
      const piece = withAge(pillOf(now, form, angleAt(track, request.share), scene), now);
      // A form that is too long would leave no room for the rest of the burst.
      const room = (lane.last - lane.first) * track.length + 60;
      const extent = extentAlong(piece.box, track);
      if (
        priority < 2 &&
        form !== "token" &&
        form !== "slim" &&
        lane.flights.length > 1 &&
        extent * lane.flights.length > room
      )
        continue;
      const spot = candidates.find(({ point }) => isFree(moved(piece.box, point), boundaries));
      const mayStandAside = form === "token" || (form === "slim" && crowd <= FORM_LIMITS.full);
      if (spot) found = { form, piece, ...spot };
      else if (priority >= 2 || (mayStandAside && lane.flights[0] === now)) {
        const target = pointAt(track, request.share);
        const reach = priority === 3 ? 220 : !mayStandAside ? 50 : minor && priority < 2 ? 24 : 90;
        // The first message must find a place, because no other could show it as a count.
        const isLastChance = form === "token" && placed.length === 0;
        const point = isLastChance
          ? (nearestFree(piece.box, target, Infinity, scene, taken, boundaries) ??
            nearestFree(piece.box, target, Infinity, scene, taken, []))
          : nearestFree(piece.box, target, reach, scene, taken, boundaries);
        if (point) found = { form, piece, point, share: request.share };
      }
      if (found) break;
    }
    if (!found) {
      unplaced.push(request);
      continue;
    }
    const onLink = pointAt(track, found.share);
    // Where the link is hidden, a line would point at whatever covers it.
    if (taken.every((other) => distanceToBox(onLink, other) > 0)) {
      found.piece = withPointer(found.piece, found.point, onLink);
    }
    const box = moved(found.piece.box, found.point);
    taken.push(box);
    const overhang = Math.max(0, extentAlong(box, track) / 2 - 16) / track.length;
    const lastShare = Math.max(found.share, Math.min(request.end, request.last - overhang));
    placed.push({
      ...found,
      message: now.flight,
      box,
      stacked: [],
      track,
      progress: now.progress,
      lastShare,
    });
  }

  stack(placed, unplaced, scene, taken);
  // Important messages are drawn last, on top of any that pass them.
  return placed.reverse();
}

/** Joins a message that found no room on its link to its true position with a thin line. */
function withPointer(piece: Piece, point: Point, target: Point): Piece {
  const end = { x: target.x - point.x, y: target.y - point.y };
  if (distanceToBox(end, piece.box) < 8) return piece;
  const line = { d: linePath([{ x: 0, y: 0 }, end]), stroke: "muted", width: 1.5 };
  const dot = { d: disc(3), dx: end.x, dy: end.y, fill: "muted" };
  return { ...piece, marks: [line, dot, ...piece.marks] };
}

/** Adds each message without room to the count of a message on its link, or of the nearest one. */
function stack(placed: PlacedMessage[], unplaced: Request[], scene: Scene, taken: Box[]): void {
  for (const { now, lane, share } of unplaced) {
    const point = pointAt(lane.track, share);
    const cost = (one: PlacedMessage): number =>
      distance(one.point, point) + (one.track === lane.track ? 0 : 1e4);
    placed
      .reduce<PlacedMessage | null>(
        (best, one) => (best && cost(best) <= cost(one) ? best : one),
        null,
      )
      ?.stacked.push(now.flight.id);
  }
  for (const one of placed) {
    if (one.stacked.length === 0) continue;
    const count = flag(`+${one.stacked.length}`, "neutral");
    const { x, y, width, height } = one.piece.box;
    const others = taken.filter((box) => box !== one.box);
    const spot = [
      { x: x + width - 4, y: -10 },
      { x: x + 4 - count.box.width, y: -10 },
      { x: -COUNT_WIDTH / 2, y: y - 17 },
      { x: -COUNT_WIDTH / 2, y: y + height - 3 },
    ].find((corner) => {
      const box = moved(union([one.piece.box, moved(count.box, corner)]), one.point);
      return fitsIn(box, scene.layout) && isClear(box, others, 0);
    });
    if (!spot) continue;
    const box = union([one.piece.box, moved(count.box, spot)]);
    one.piece = { box, marks: [at(spot.x, spot.y, count.marks), ...one.piece.marks] };
    one.box = moved(box, one.point);
    taken.push(one.box);
  }
}

/** The positions on and beside the track between two shares, nearest to the true one first. */
function candidatesFor(
  { lane: { track }, share }: Request,
  low: number,
  high: number,
  offsets: readonly number[],
): { point: Point; share: number }[] {
  const step = 12 / track.length;
  const candidates = [];
  for (
    let index = Math.ceil((low - share) / step);
    share + index * step <= high + 1e-9;
    index += 1
  ) {
    for (const offset of offsets) {
      const at = share + index * step;
      const cost = Math.abs(index) * 12 + Math.abs(offset) * 5;
      candidates.push({ point: pointBeside(track, at, offset), share: at, cost });
    }
  }
  return candidates.sort((a, b) => a.cost - b.cost);
}

/** The free position that is nearest to `target`, and on its side of the boundaries. */
function nearestFree(
  box: Box,
  target: Point,
  reach: number,
  { layout }: Scene,
  taken: Box[],
  boundaries: Box[],
): Point | null {
  let best: Point | null = null;
  let least = reach;
  const offset = centerOf(box);
  for (const spot of freeSpots(box, layout, [...taken, ...boundaries], 2)) {
    const { x, y } = centerOf(spot);
    const away = distance({ x, y }, target);
    if (away < least && boundaries.every((other) => lengthInside(target, { x, y }, other) === 0))
      [best, least] = [{ x: x - offset.x, y: y - offset.y }, away];
  }
  return best;
}

/** The length of track that a box occupies. */
function extentAlong({ width, height }: Box, { from, to }: Track): number {
  const length = distance(from, to);
  return Math.min(
    (width * length) / Math.abs(to.x - from.x),
    (height * length) / Math.abs(to.y - from.y),
  );
}

/** Writes the age of an old vote under it. */
function withAge(piece: Piece, { voteAge_us }: FlightNow): Piece {
  if (voteAge_us === undefined) return piece;
  const age = flag(t("stage.vote.age", { time: formatAge(voteAge_us) }), "viewer");
  const corner = { x: -age.box.width / 2, y: piece.box.y + piece.box.height - 2 };
  return {
    marks: [...piece.marks, at(corner.x, corner.y, age.marks)],
    box: union([piece.box, moved(age.box, corner)]),
  };
}

function pillOf(
  { flight, held, lost }: FlightNow,
  form: MessageForm,
  angle: number,
  { layout, hidden, servers }: Scene,
): Piece {
  const small = layout.size === "mini" || layout.size === "micro";
  const state = lost ? "dropped" : held ? "held" : "flight";
  const isPlain = hidden.includes("names") && !servers[0]?.paxos;
  if (
    state === "flight" &&
    flight.ballot !== null &&
    (isPlain || form === "slim" || form === "token")
  )
    return cachedBallot(`S${flight.ballot}`);
  if (isPlain && state === "flight") return plainMessage(flight, servers, form === "token");
  return messagePill(flight, { form, angle, state, small });
}

/** The share of its remaining way that a message has traveled since it was placed. */
export function traveledBy(placed: PlacedMessage, flights: readonly FlightNow[]): number {
  const progress = flights.find(({ flight }) => flight.id === placed.message.id)?.progress ?? 1;
  return progress > placed.progress ? (progress - placed.progress) / (1 - placed.progress) : 0;
}

/** The bounding box of a message that has traveled this share of its remaining way. */
export function boxAt(placed: PlacedMessage, traveled: number): Box {
  const { track, share, box } = placed;
  const [from, to] = [
    pointAt(track, share),
    pointAt(track, share + (placed.lastShare - share) * traveled),
  ];
  return moved(box, { x: to.x - from.x, y: to.y - from.y });
}
