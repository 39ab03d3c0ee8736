// Places the messages of a picture at rest on their links. Each gets the largest form that fits near
// its true position, and none overlaps another message or any item of the scene.
//
// The smallest form is the token, which has no label and may therefore touch another link.
import type { MessageFrame } from "../../engine/types";
import type { FlightNow } from "../../engine/model/picture/picture";
import { flag } from "../pieces/chip";
import { at, type Box, type Piece, type Point } from "../pieces/marks";
import { MESSAGE_FORMS, messagePill, type MessageForm } from "../pieces/message";
import { coversLine, distance, fitsIn, isClear, type Lines, moved, union } from "./geometry";
import { hasCards } from "./layout";
import { angleAt, linkName, pointAt, pointBeside, type Track } from "./link-routes";
import { linesOf } from "./links";
import {
  drawMessage,
  extentAlong,
  FOLD_LIMIT,
  FORM_LIMITS,
  pillOf,
  withHead,
} from "./message-forms";
import { isStranded, type MessageOptions, type Request, requestsOf } from "./message-requests";
import type { Scene } from "./scene-items";

export type PlacedMessage = {
  message: MessageFrame;
  form: MessageForm;
  piece: Piece;
  /** The center and the bounding box. */
  point: Point;
  box: Box;
  /** The ids of the messages that found no room and are shown as a count on this one. */
  stacked: string[];
  track: Track;
  /** The message's progress, and its position on the track. */
  progress: number;
  share: number;
  /** A message is drawn on top of those with a lower priority. */
  priority: number;
};

/** `avoids` are the other links, which a label must not cover. A token may. */
type Resting = PlacedMessage & { avoids: Lines | null };
type Spot = { point: Point; share: number };
type Choice = Spot & Pick<Resting, "form" | "piece" | "avoids">;

type Policy = {
  forms: readonly MessageForm[];
  /** Whether a label may cover another link. */
  coversLinks: boolean;
  /** Whether the messages gather at the acceptors, where their links are furthest apart. */
  isPacked: boolean;
};

const ROOMY: Policy = { forms: MESSAGE_FORMS, coversLinks: false, isPacked: false };
/** Without its name and number a Paxos message says nothing, so the others make room for it. */
const PAXOS_POLICIES = [
  ROOMY,
  { ...ROOMY, coversLinks: true },
  { ...ROOMY, coversLinks: true, isPacked: true },
].flatMap((policy) => [0, 1, 2].map((from) => ({ ...policy, forms: MESSAGE_FORMS.slice(from) })));

/** The state of the stage while its messages are placed. */
type Board = {
  scene: Scene;
  flights: readonly FlightNow[];
  policy: Policy;
  /** The number of votes in flight. */
  votes: number;
  taken: Box[];
  placed: Resting[];
};

/** The distance between the positions that are tried along a link. */
const STEP = 12;
/** A label that is moved to the left or right keeps this much of its end on its link. */
const LABEL_END = 14;
/** With more votes than this, all but a selected or held one are drawn as small ballots. */
const VOTE_LIMIT = 1;
const COUNT_WIDTH = 34;

export function placeMessages(
  scene: Scene,
  all: readonly FlightNow[],
  options: MessageOptions,
): PlacedMessage[] {
  const flights = all.filter(
    (now) => now.flight.id === options.selected || !isStranded(now, scene),
  );
  const requests = requestsOf(scene, flights, options);

  let best: Outcome | undefined;
  for (const policy of hasCards(scene.layout) ? PAXOS_POLICIES : [ROOMY]) {
    const outcome = placeAll(scene, flights, requests, policy);
    if (!best || outcome.unnamed < best.unnamed) best = outcome;
    if (best.unnamed === 0) break;
  }
  // Important messages come last, so that a click finds them first.
  return best?.placed.reverse() ?? [];
}

/** `unnamed` counts the messages that are tokens, or that found no room. */
type Outcome = { placed: Resting[]; unnamed: number };

function placeAll(
  scene: Scene,
  flights: readonly FlightNow[],
  requests: readonly Request[],
  policy: Policy,
): Outcome {
  const figures = [...scene.layout.reserved, ...scene.hosts.flatMap(({ boxes }) => boxes)];
  const notes = scene.notes.flatMap(({ boxes }) => boxes);
  const board: Board = {
    scene,
    flights,
    policy,
    votes: flights.filter(({ flight, cut }) => flight.vote && !cut).length,
    taken: [...figures, ...notes],
    placed: [],
  };

  const unplaced: Request[] = [];
  for (const request of policy.isPacked ? packed(requests, scene) : requests) {
    const choice = isFolded(board, request) ? null : choose(board, request);
    if (choice) put(board, request, choice);
    else unplaced.push(request);
  }
  stack(board, unplaced);

  const tokens = board.placed.filter(({ form }) => form === "token");
  return { placed: board.placed, unnamed: tokens.length + unplaced.length };
}

/** Moves each request to the card at the end of its link. The one nearest to it is served first. */
function packed(requests: readonly Request[], { layout }: Scene): Request[] {
  const endsAtCard = ({ now }: Request): boolean =>
    Boolean(layout.servers.get(now.flight.to)?.card);
  const wayToCard = (one: Request): number => (endsAtCard(one) ? 1 - one.share : one.share);
  return [...requests]
    .sort((a, b) => wayToCard(a) - wayToCard(b))
    .map((one) => ({
      ...one,
      share: Math.max(one.reached, endsAtCard(one) ? one.last : one.lane.first),
    }));
}

/** Whether a message is one of several votes, which are drawn as ballots. */
const isMinor = ({ votes }: Board, { now, priority }: Request): boolean =>
  votes > VOTE_LIMIT && priority < 3 && !now.held && Boolean(now.flight.vote);

/** Whether the stage is so full that a message only adds to the "+N" of another on its link. */
function isFolded(board: Board, request: Request): boolean {
  const crowd = board.flights.length;
  const folds =
    (isMinor(board, request) && crowd > FORM_LIMITS.full) ||
    (request.priority < 2 && crowd > FOLD_LIMIT);
  return folds && board.placed.some(({ track }) => track === request.lane.track);
}

/** Finds the largest form of a message that has a place. */
function choose(board: Board, request: Request): Choice | null {
  const { scene, flights, policy } = board;
  const { now, lane, priority, share } = request;
  const crowd = flights.length;
  const otherLinks = linesOf(scene, linkName(now.flight.from, now.flight.to));

  for (const form of isMinor(board, request) ? (["token"] as const) : policy.forms) {
    if (priority < 2 && crowd > FORM_LIMITS[form] * (1 + priority)) continue;
    if (now.lost && form === "full" && crowd > 2) continue;
    const piece = drawMessage(now, form, angleAt(lane.track, share), scene);

    // A form that is too long would leave no room for the other messages on this link.
    const room = (lane.last - lane.first) * lane.track.length + 60;
    const burst = lane.flights.length;
    const isLong = form === "full" || form === "name";
    if (priority < 2 && isLong && burst > 1 && extentAlong(piece.box, lane.track) * burst > room)
      continue;

    const avoids = form === "token" || policy.coversLinks ? null : otherLinks;
    const spot = spotOnLink(board, request, piece.box, avoids);
    if (spot) return { ...spot, form, piece, avoids };
  }

  // The first message must be placed, because there is no other yet to count it in a "+N".
  if (board.placed.length > 0) return null;
  const angle = angleAt(lane.track, share);
  const dot = messagePill(now.flight, { form: "token" });
  const tokens = [pillOf(now, "token", angle, scene), withHead(dot, angle), dot].map((piece) => ({
    piece,
    point: pointNearLink(board, request, piece.box),
  }));
  const { piece = dot, point = pointAt(lane.track, share) } = tokens.find((one) => one.point) ?? {};
  return { point, share, form: "token", piece, avoids: null };
}

function put({ taken, placed }: Board, request: Request, choice: Choice): void {
  const { now, lane, priority } = request;
  const { track } = lane;
  const { point, piece } = choice;
  const { flight: message, progress } = now;

  const box = moved(piece.box, point);
  taken.push(box);
  placed.push({ ...choice, message, box, stacked: [], track, progress, priority });
}

/** Links are FIFO, so a message must not be drawn ahead of an older one. Nor does it turn back. */
function allowedShares({ placed }: Board, request: Request): [number, number] {
  const { now, lane, last, reached } = request;
  const ageOf = (id: string): number => -lane.flights.findIndex(({ flight }) => flight.id === id);
  let low = Math.max(0, lane.first - 0.1);
  let high = last + (now.cut ? 0 : 0.1);
  for (const other of placed) {
    if (other.track !== lane.track) continue;
    if (ageOf(other.message.id) > ageOf(now.flight.id)) high = Math.min(high, other.share);
    else low = Math.max(low, other.share);
  }
  low = Math.max(low, Math.min(reached, high));
  return [low, Math.max(low, high)];
}

/** A displacement from the link: `offset` at a right angle to it, and `dx` to the right. */
type Shift = { offset: number; dx: number; cost: number };

const ON_LINK: Shift = { offset: 0, dx: 0, cost: 0 };
const beside = (offset: number): Shift[] =>
  [offset, -offset].map((signed) => ({ offset: signed, dx: 0, cost: 5 * offset }));
const BESIDE_LINK = [12, 22].flatMap(beside);
/** A label of two or three lines still touches its link from further away. */
const BESIDE_PACKED_LINK = [12, 22, 32].flatMap(beside);
/** The horizontal and vertical distances that are tried for a token without room on its link. */
const NEARBY = Array.from({ length: 25 }, (_, index) => (index - 12) * (STEP / 2));

/** Horizontal shifts that can move a label off another link, while it still covers its own. */
function labelShifts({ width }: Box): Shift[] {
  const furthest = Math.max(0, width / 2 - LABEL_END);
  return [furthest / 2, -furthest / 2, furthest, -furthest].map((dx) => ({
    offset: 0,
    dx,
    cost: 1.5 * Math.abs(dx),
  }));
}

/** The free position on or beside the link that is nearest to the wanted one. */
function spotOnLink(board: Board, request: Request, box: Box, avoids: Lines | null): Spot | null {
  const { scene, taken } = board;
  const { track } = request.lane;
  const gaps = request.now.cut ? (scene.partition?.gaps ?? []) : [];
  const isFree = (area: Box): boolean =>
    fitsIn(area, scene.layout, 2) &&
    isClear(area, taken, 2) &&
    isClear(area, gaps, 0) &&
    !(avoids && coversLine(area, avoids));

  const offsets = board.policy.isPacked ? BESIDE_PACKED_LINK : BESIDE_LINK;
  const aside = isMinor(board, request) ? [] : offsets;
  const isShifted = avoids !== null || board.policy.coversLinks;
  const shifts = [ON_LINK, ...(isShifted ? labelShifts(box) : []), ...aside];

  const [low, high] = allowedShares(board, request);
  const step = STEP / track.length;
  const furthest = Math.max(request.share - low, high - request.share) / step;
  let best: Spot | null = null;
  let lowest = Infinity;
  for (const { offset, dx, cost } of shifts) {
    // The steps alternate between behind and ahead: 0, -1, 1, -2, 2.
    for (let steps = 0; Math.abs(steps) <= furthest; steps = steps < 0 ? -steps : -steps - 1) {
      const total = cost + Math.abs(steps) * STEP;
      if (total >= lowest) break;
      const share = request.share + steps * step;
      if (share < low - 1e-9 || share > high + 1e-9) continue;

      const { x, y } = pointBeside(track, share, offset);
      const point = { x: x + dx, y };
      const area = moved(box, point);
      if (isFree(area)) {
        best = { point, share };
        lowest = total;
      }
    }
  }
  return best;
}

/** For a link that has no room for a token: the nearest free place in any direction. */
function pointNearLink(
  { scene, taken }: Board,
  { lane, share }: Request,
  box: Box,
): Point | undefined {
  const truth = pointAt(lane.track, share);
  const points = NEARBY.flatMap((dx) => NEARBY.map((dy) => ({ x: truth.x + dx, y: truth.y + dy })));
  return points
    .sort((a, b) => distance(a, truth) - distance(b, truth))
    .find((one) => fitsIn(moved(box, one), scene.layout) && isClear(moved(box, one), taken, 0));
}

/** Adds each message without room to the count of a message on its link, or of the nearest one. */
function stack(board: Board, unplaced: readonly Request[]): void {
  const { scene, placed, taken } = board;
  for (const { now, lane, share } of unplaced) {
    const point = pointAt(lane.track, share);
    const cost = (one: Resting): number =>
      distance(one.point, point) + (one.track === lane.track ? 0 : 1e4);
    placed
      .reduce<Resting | null>((best, one) => (best && cost(best) <= cost(one) ? best : one), null)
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
      const coversLink = one.avoids !== null && coversLine(box, one.avoids);
      return fitsIn(box, scene.layout) && isClear(box, others, 0) && !coversLink;
    });
    if (!spot) continue;
    const box = union([one.piece.box, moved(count.box, spot)]);
    one.piece = { box, marks: [at(spot.x, spot.y, count.marks), ...one.piece.marks] };
    one.box = moved(box, one.point);
    taken.push(one.box);
  }
}
