// The journeys of messages during playback. A message's place is a function of its progress: 0 is
// the sender's rim, and 1 the receiver's. It keeps its form, and yields to nothing.
//
// A position on a track is a `share` of its length, from 0 at the sender's center to 1 at the
// receiver's.
import type { FlightNow } from "../../engine/model/picture/picture";
import type { Box, Point, Size } from "../pieces/marks";
import { MESSAGE_FORMS, type MessageForm } from "../pieces/message";
import { distance, distanceToBox, grown, moved } from "./geometry";
import { angleAt, pointAt, pointBeside, type Track } from "./link-routes";
import { drawMessage, extentAlong, FOLD_LIMIT, FORM_LIMITS } from "./message-forms";
import type { PlacedMessage } from "./message-positions";
import { isStranded, type Lane, lanesOf } from "./message-requests";
import type { Scene } from "./scene-items";

/** The center of a message, its position on the track, and the factor by which it has shrunk. */
export type Place = Point & { share: number; scale: number };

/** Where a message was when its journey was planned. `shift` is its distance from the usual way. */
type Departure = { progress: number; share: number; shift: Point };

export type Journey = Pick<
  PlacedMessage,
  "message" | "form" | "piece" | "stacked" | "track" | "priority"
> & {
  /** The shares at progress 0 and 1, and the one at which a partition stops the message. */
  first: number;
  last: number;
  barrier: number;
  /** Its place among the messages that travel together on its link. */
  slot: number;
  /** The distance to the right of the link, and the vertical one of its slot. */
  aside: number;
  lift: number;
  /** The message stays inside this area. */
  area: Size;
  departure: Departure | null;
  /** What the journey was planned for, besides its track. */
  state: string;
};

export type ShownMessage = PlacedMessage | Journey;

/** How a message was last drawn, and its progress then. */
export type Earlier = { shown: ShownMessage; progress: number };

/** The last part of the progress, in which a message shrinks into its receiver. */
const LANDING = 0.15;
const LANDED_SCALE = 0.3;
/** How far a message goes past its receiver's rim, as a part of the way to its center. */
const DEPTH = 0.2;
const RIM_OVERLAP = 2;
/** The room that `blockedAt` already leaves before a partition. */
const PARTITION_MARGIN = 8;
/** A large label starts no further out than this share, even if it covers some of its sender. */
const FIRST_MAX = 0.34;
const SEARCH_STEP = 0.02;
/** Opposite directions keep to their right, but no further than this. */
const ASIDE_MAX = 28;
/** A label travels only if it takes at most this part of its link. */
const LABEL_SHARE_MAX = 0.8;
/** Up to this many messages keep their names, even where those cover something on their way. */
const NAMED_MAX = 5;
/** With more votes than this, they travel as small ballots. */
const VOTE_LIMIT = 2;
/** Messages on one link travel together if their progress differs by less than this. */
const TOGETHER = 0.3;
/** This many of them are stacked. The others follow as tokens, at intervals of `TRAIL_PITCH`. */
const STACKED_MAX = 3;
const SLOTS_MAX = 12;
const TRAIL_PITCH = 18;
const NO_SHIFT = { x: 0, y: 0 };

export const isJourney = (shown: ShownMessage): shown is Journey => "departure" in shown;

export function placeAt(shown: ShownMessage, progress: number): Place {
  if (!isJourney(shown)) return { ...shown.point, share: shown.share, scale: 1 };

  const { departure, barrier } = shown;
  const share = Math.min(barrier, shareAt(shown, progress));
  const landed = barrier < 1 ? 0 : Math.max(0, 1 - (1 - progress) / LANDING);
  const scale = 1 - (1 - LANDED_SCALE) * landed;
  const { x, y } = pointOnWay(shown, share, 1 - landed, scale);
  if (!departure) return { x, y, share, scale };

  // The shift is whole at the departure, and gone at both ends of the journey.
  const { progress: start, shift } = departure;
  const weight = progress < start ? progress / start : (1 - progress) / (1 - start);
  return { x: x + shift.x * weight, y: y + shift.y * weight, share, scale };
}

/** The bounding box of a message, before it shrinks. */
export const boxAt = (shown: ShownMessage, progress: number): Box =>
  moved(shown.piece.box, placeAt(shown, progress));

/** A message that is no longer in flight has arrived. */
export const progressIn = (flights: readonly FlightNow[], { message }: ShownMessage): number =>
  flights.find(({ flight }) => flight.id === message.id)?.progress ?? 1;

/** Whether a message that still has its place of rest has begun to move. */
export const hasDeparted = (flights: readonly FlightNow[], shown: ShownMessage): boolean =>
  !isJourney(shown) && progressIn(flights, shown) !== shown.progress;

function shareAt({ first, last, slot, track, departure }: Journey, progress: number): number {
  if (departure && progress < departure.progress)
    return first + ((departure.share - first) * progress) / departure.progress;
  if (departure) {
    const traveled = (progress - departure.progress) / (1 - departure.progress);
    return departure.share + (last - departure.share) * traveled;
  }

  const trail = slot < STACKED_MAX ? 0 : ((slot - STACKED_MAX + 1) * TRAIL_PITCH) / track.length;
  return Math.max(first, first + (last - first) * progress - 2 * trail * (1 - progress));
}

/** `spread` goes from 1 beside the link to 0 on it. */
function pointOnWay(journey: Journey, share: number, spread = 1, scale = 1): Point {
  const { track, aside, lift, area, piece } = journey;
  const { x, y } = pointBeside(track, share, aside * spread);
  const inside = (center: number, start: number, length: number, room: number): number =>
    Math.max(-start * scale, Math.min(center, room - (start + length) * scale));
  return {
    x: inside(x, piece.box.x, piece.box.width, area.width),
    y: inside(y + lift * spread, piece.box.y, piece.box.height, area.height),
  };
}

/** What the journeys of one picture have in common. */
type Traffic = { scene: Scene; count: number; votes: number; selected: string | null };

/** Plans a journey for each message. One that was drawn `earlier` continues from there. */
export function planJourneys(
  scene: Scene,
  all: readonly FlightNow[],
  selected: string | null = null,
  earlier: ReadonlyMap<string, Earlier> = new Map(),
): Journey[] {
  const flights = all.filter((now) => now.flight.id === selected || !isStranded(now, scene));
  const votes = flights.filter(({ flight, cut }) => flight.vote && !cut).length;
  const traffic = { scene, count: flights.length, votes, selected };

  const journeys = lanesOf(scene, flights).flatMap((lane) =>
    [...slotsOf(lane, traffic, earlier)].map(([now, slot]) => {
      const before = earlier.get(now.flight.id);
      const old = before && isJourney(before.shown) ? before.shown : null;
      // Most steps concern other messages.
      if (
        old?.track === lane.track &&
        old.message === now.flight &&
        old.state === stateOf(now, traffic)
      )
        return old;

      const form = formOf(now, lane, slot, traffic, before?.shown);
      const journey = journeyOf(now, lane, slot, form, traffic);
      return before ? { ...journey, departure: departureOf(journey, now, before) } : journey;
    }),
  );
  // Important messages come last, so that a click finds them first.
  return journeys.sort((a, b) => a.priority - b.priority);
}

function stateOf({ flight, held, cut, lost, voteAge_us }: FlightNow, traffic: Traffic): string {
  const { selected, scene } = traffic;
  return [held, cut, lost, voteAge_us, flight.id === selected, ...scene.hidden].join();
}

/** A message keeps its slot. A new one gets the first that is free, or is not drawn yet. */
function slotsOf(
  { flights }: Lane,
  { count, votes, selected }: Traffic,
  earlier: ReadonlyMap<string, Earlier>,
): Map<FlightNow, number> {
  const slots = new Map<FlightNow, number>();
  for (const now of flights) {
    const before = earlier.get(now.flight.id)?.shown;
    if (before && isJourney(before)) slots.set(now, before.slot);
  }

  // In a crowd, the oldest message of a link stands for the others until it arrives.
  const limit = count > FOLD_LIMIT || votes > FORM_LIMITS.full ? 1 : SLOTS_MAX;
  for (const now of flights) {
    if (slots.has(now) || (slots.size >= limit && now.flight.id !== selected)) continue;
    // All blocked messages of a link gather at the partition.
    const taken = [...slots]
      .filter(([other]) => now.cut || Math.abs(other.progress - now.progress) < TOGETHER)
      .map(([, slot]) => slot);
    let slot = 0;
    while (taken.includes(slot)) slot += 1;
    slots.set(now, slot);
  }
  return slots;
}

/** The largest form that can travel on a link, or the one that the message had at rest. */
function formOf(
  now: FlightNow,
  { track }: Lane,
  slot: number,
  { scene, count, votes, selected }: Traffic,
  before: ShownMessage | undefined,
): MessageForm {
  if (now.flight.id === selected) return "full";
  if (before && isJourney(before)) return before.form;

  // Without its number and value, a Paxos message says nothing. A slim vote shows its candidate.
  const isOneOfFew = count <= NAMED_MAX && !now.flight.vote && !scene.hidden.includes("names");
  const needsName = isOneOfFew || (now.flight.paxos && count <= FOLD_LIMIT);
  const smallest = needsName && slot < STACKED_MAX ? "name" : "token";
  // The links of rows run through a narrow margin. In a crowd, the sender's cell names the message.
  if (scene.layout.shape === "rows" && !now.held) return now.flight.vote ? "slim" : smallest;

  const isMinor = slot >= STACKED_MAX || (Boolean(now.flight.vote) && votes > VOTE_LIMIT);
  const canTravel = (form: MessageForm): boolean => {
    if (isMinor || count > FORM_LIMITS[form]) return false;
    const { box } = drawMessage(now, form, angleAt(track, 0.5), scene);
    return extentAlong(box, track) <= LABEL_SHARE_MAX * track.length;
  };
  return (
    MESSAGE_FORMS.find((form) => form === before?.form || form === smallest || canTravel(form)) ??
    smallest
  );
}

function journeyOf(
  now: FlightNow,
  { track, blockedAt }: Lane,
  slot: number,
  form: MessageForm,
  traffic: Traffic,
): Journey {
  const { scene, selected } = traffic;
  const { flight: message } = now;
  const { layout } = scene;
  const piece = drawMessage(now, form, angleAt(track, 0.5), scene);
  const { box } = piece;
  const aside = Math.min(ASIDE_MAX, clearanceOf(box, track));

  // At first the message's rear edge is at its sender, and at last its center is on its receiver.
  const rim = pointAt(track, track.first);
  const coversRim = (share: number): boolean =>
    distanceToBox(rim, moved(grown(box, -RIM_OVERLAP), pointAt(track, share))) === 0;
  let { first } = track;
  while (first < FIRST_MAX && coversRim(first)) first += SEARCH_STEP;
  const last = track.last + (1 - track.last) * DEPTH;

  const overhang = Math.max(0, extentAlong(box, track) / 2 - PARTITION_MARGIN) / track.length;
  return {
    message,
    form,
    piece,
    stacked: [],
    track,
    priority: message.id === selected ? 3 : form === "token" ? 0 : 1,
    first,
    last,
    barrier: now.cut ? Math.max(first, blockedAt - overhang) : 1,
    slot,
    aside,
    lift: slot < STACKED_MAX ? liftOf(track, slot * box.height, layout) : 0,
    area: layout,
    departure: null,
    state: stateOf(now, traffic),
  };
}

/** The distance from a link at which a box passes an equal one on the other side. */
function clearanceOf({ width, height }: Box, { from, to }: Track): number {
  const length = distance(from, to);
  const [across, down] = [Math.abs(to.y - from.y) / length, Math.abs(to.x - from.x) / length];
  return Math.min(width / across, height / down) / 2;
}

/** A stack grows backwards on a steep link, and away from a flat one if the stage has room there. */
function liftOf(track: Track, height: number, area: Size): number {
  const [dx, dy] = [track.to.x - track.from.x, track.to.y - track.from.y];
  if (Math.abs(dy) > Math.abs(dx)) return -Math.sign(dy) * height;

  const outwards = Math.sign(dx) * height;
  const y = pointAt(track, 0.5).y + outwards + Math.sign(dx) * ASIDE_MAX;
  return y > 0 && y < area.height ? outwards : -outwards;
}

/** Lets a message continue from where it was drawn. Null if it takes the usual way. */
function departureOf(journey: Journey, now: FlightNow, before: Earlier): Departure | null {
  const { shown } = before;
  if (isJourney(shown) && shown.barrier === journey.barrier) return shown.departure;

  // A message that a partition has released goes on from there, whatever its progress was.
  const progress = isJourney(shown) ? now.progress : before.progress;
  if (progress > 1 - LANDING || now.progress < progress) return null;
  const place = placeAt(shown, before.progress);
  const share = Math.min(place.share, journey.last, journey.barrier);
  const isSentBack = isJourney(shown) && share < place.share;
  if (shown.track !== journey.track || isSentBack) return { progress, share, shift: NO_SHIFT };

  const usual = pointOnWay(journey, share);
  return { progress, share, shift: { x: place.x - usual.x, y: place.y - usual.y } };
}
