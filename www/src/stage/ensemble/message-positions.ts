// Places the messages in flight on their links. Each gets the largest form that fits near its true
// position, and none overlaps another message or any item of the scene.
//
// The smallest form is the token, which has no label and may therefore touch another link.
import type { MessageFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import type { FlightNow } from "../../engine/model/picture/picture";
import { flag } from "../pieces/chip";
import { at, type Box, type Piece, type Point } from "../pieces/marks";
import { MESSAGE_FORMS, messagePill, type MessageForm } from "../pieces/message";
import { plainMessage } from "../pieces/plain-message";
import { ballot } from "../pieces/vote";
import { memoized } from "../../ui/cache";
import { formatAge } from "./flags";
import { coversLine, distance, fitsIn, isClear, type Lines, moved, union } from "./geometry";
import { isSmall } from "./layout/sizes";
import { angleAt, linkName, pointAt, pointBeside, type Track } from "./link-routes";
import { linesOf } from "./links";
import { type MovingMessage, planStops } from "./message-glide";
import { isStranded, type MessageOptions, type Request, requestsOf } from "./message-requests";
import type { Scene } from "./scene-items";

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
  /** Its position on the track when it arrives. */
  stopShare: number;
  /** A message is drawn on top of those with a lower priority. */
  priority: number;
};

type Resting = Omit<PlacedMessage, "stopShare"> & MovingMessage;
type Spot = { point: Point; share: number };
type Choice = Spot & Pick<Resting, "form" | "piece" | "avoids">;

/** The state of the stage while its messages are placed. */
type Board = {
  scene: Scene;
  flights: readonly FlightNow[];
  /** The number of votes in flight. */
  votes: number;
  taken: Box[];
  placed: Resting[];
};

/** The distance between the positions that are tried along a link. */
const STEP = 12;
/** A message on its course is placed at most this many steps from where it has got to. */
const COURSE_STEPS = 3;
/** A label that is moved to the left or right keeps this much of its end on its link. */
const LABEL_END = 14;
/** For each form, the number of messages above which only important ones are drawn in it. */
const FORM_LIMITS: Record<MessageForm, number> = { full: 10, name: 14, slim: 20, token: Infinity };
/** With more messages than this, each direction of a link shows only one, with a count. */
const FOLD_LIMIT = 30;
/** With more votes than this, all but a selected or held one are drawn as small ballots. */
const VOTE_LIMIT = 1;
/** The size of the arrowhead before a message that has no arrow of its own. */
const HEAD = 7;
const COUNT_WIDTH = 34;

const cachedBallot = memoized(ballot);

export function placeMessages(
  scene: Scene,
  all: readonly FlightNow[],
  options: MessageOptions,
): PlacedMessage[] {
  const flights = all.filter(
    (now) => now.flight.id === options.selected || !isStranded(now, scene),
  );
  const figures = [...scene.layout.reserved, ...scene.hosts.flatMap(({ boxes }) => boxes)];
  const notes = scene.notes.flatMap(({ boxes }) => boxes);
  const board: Board = {
    scene,
    flights,
    votes: flights.filter(({ flight, cut }) => flight.vote && !cut).length,
    taken: [...figures, ...notes],
    placed: [],
  };

  const unplaced: Request[] = [];
  for (const request of requestsOf(scene, flights, options)) {
    const choice = isFolded(board, request) ? null : choose(board, request);
    if (choice) put(board, request, choice);
    else unplaced.push(request);
  }
  stack(board, unplaced);

  const stops = planStops(board.placed, [...figures, ...notes]);
  // Important messages come last, so that a click finds them first.
  return board.placed
    .map((one, index) => ({ ...one, stopShare: stops[index] ?? one.share }))
    .reverse();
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

const isLarger = (form: MessageForm, other: MessageForm): boolean =>
  MESSAGE_FORMS.indexOf(form) < MESSAGE_FORMS.indexOf(other);

/** Finds the largest form of a message that has a place. */
function choose(board: Board, request: Request): Choice | null {
  const { scene, flights } = board;
  const { now, lane, priority, share, course } = request;
  const crowd = flights.length;
  const otherLinks = linesOf(scene, linkName(now.flight.from, now.flight.to));

  for (const form of isMinor(board, request) ? (["token"] as const) : MESSAGE_FORMS) {
    if (priority < 2 && crowd > FORM_LIMITS[form] * (1 + priority)) continue;
    if (now.lost && form === "full" && crowd > 2) continue;
    const pill = pillOf(now, form, angleAt(lane.track, share), scene);
    const piece = showsAge(scene) ? withAge(pill, now) : pill;

    // A form that is too long would leave no room for the other messages on this link.
    const room = (lane.last - lane.first) * lane.track.length + 60;
    const burst = lane.flights.length;
    const isLong = form === "full" || form === "name";
    if (priority < 2 && isLong && burst > 1 && extentAlong(piece.box, lane.track) * burst > room)
      continue;

    const avoids = form === "token" ? null : otherLinks;
    // A moving label crosses other links anyway, so it stays on one rather than shrinks.
    const mayCover = avoids !== null && course !== null && !isLarger(form, course.form);
    const spot =
      spotOnLink(board, request, piece.box, avoids) ??
      (mayCover ? spotOnLink(board, request, piece.box, null) : null);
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
  const { point, share, piece } = choice;

  const box = moved(piece.box, point);
  const overhang = Math.max(0, extentAlong(box, track) / 2 - 16) / track.length;
  const lastShare = Math.max(share, Math.min(request.end, request.last - overhang));
  const { flight: message, progress } = now;
  taken.push(box);
  placed.push({ ...choice, message, box, stacked: [], track, progress, lastShare, priority });
}

/** Links are FIFO, so a message must not be drawn ahead of an older one. Nor does it turn back. */
function allowedShares({ placed }: Board, request: Request): [number, number] {
  const { now, lane, last, share, course } = request;
  const ageOf = (id: string): number => -lane.flights.findIndex(({ flight }) => flight.id === id);
  let low = Math.max(0, lane.first - 0.1);
  let high = last + (now.cut ? 0 : 0.1);
  for (const other of placed) {
    if (other.track !== lane.track) continue;
    if (ageOf(other.message.id) > ageOf(now.flight.id)) high = Math.min(high, other.share);
    else low = Math.max(low, other.share);
  }
  if (course) low = Math.max(low, Math.min(share, high));
  return [low, Math.max(low, high)];
}

/** A displacement from the link: `offset` at a right angle to it, and `dx` to the right. */
type Shift = { offset: number; dx: number; cost: number };

const ON_LINK: Shift = { offset: 0, dx: 0, cost: 0 };
const beside = (offset: number): Shift[] =>
  [offset, -offset].map((signed) => ({ offset: signed, dx: 0, cost: 5 * offset }));
const BESIDE_LINK = [12, 22].flatMap(beside);
/** The horizontal and vertical distances that are tried for a token without room on its link. */
const NEARBY = Array.from({ length: 25 }, (_, index) => (index - 12) * (STEP / 2));

/** Horizontal shifts that can move a label off another link, while it still covers its own. */
function labelShifts({ width }: Box): Shift[] {
  const furthest = width / 2 - LABEL_END;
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

  const aside = isMinor(board, request) ? [] : BESIDE_LINK;
  const shifts = [ON_LINK, ...(avoids ? labelShifts(box) : []), ...aside];

  const [low, high] = allowedShares(board, request);
  const step = STEP / track.length;
  const toEnds = Math.max(request.share - low, high - request.share) / step;
  const furthest = request.course ? Math.min(toEnds, COURSE_STEPS) : toEnds;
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

/** The length of track that a box occupies. */
function extentAlong({ width, height }: Box, { from, to }: Track): number {
  const length = distance(from, to);
  return Math.min(
    (width * length) / Math.abs(to.x - from.x),
    (height * length) / Math.abs(to.y - from.y),
  );
}

/** A vote's age is shown unless the scene hides both the servers' beliefs and message names. */
const showsAge = ({ hidden }: Scene): boolean =>
  !hidden.includes("beliefs") || !hidden.includes("names");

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

/** Adds an arrowhead where a line from the center of a piece leaves it in the direction of travel. */
function withHead(piece: Piece, angle: number): Piece {
  const [dx, dy] = [Math.cos((angle * Math.PI) / 180), Math.sin((angle * Math.PI) / 180)];
  const { width, height } = piece.box;
  const edge = Math.min(width / 2 / Math.abs(dx), height / 2 / Math.abs(dy));
  const tip = { x: dx * (edge + HEAD - 1), y: dy * (edge + HEAD - 1) };
  const head = { d: `M0 0L${-HEAD} -4.5V4.5Z`, dx: tip.x, dy: tip.y, turn: angle, fill: "text" };
  return {
    marks: [head, ...piece.marks],
    box: union([piece.box, { ...tip, width: 0, height: 0 }]),
  };
}

function pillOf(
  { flight, held, lost }: FlightNow,
  form: MessageForm,
  angle: number,
  { layout, hidden, servers }: Scene,
): Piece {
  const state = lost ? "dropped" : held ? "held" : "flight";
  const isPlain = hidden.includes("names") && !servers[0]?.paxos && state === "flight";
  const isBrief = form === "slim" || form === "token";
  if (state === "flight" && flight.ballot !== null && (isPlain || isBrief))
    return withHead(cachedBallot(`S${flight.ballot}`), angle);
  if (isPlain) return withHead(plainMessage(flight, servers, form === "token"), angle);

  const pill = messagePill(flight, { form, angle, state, small: isSmall(layout.metrics) });
  return isBrief ? withHead(pill, angle) : pill;
}
