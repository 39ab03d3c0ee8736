// Draws a message in one of its forms, as the scene's level of detail allows.
import { t } from "../../i18n/t.svelte";
import type { FlightNow } from "../../engine/model/picture/picture";
import { flag } from "../pieces/chip";
import { at, type Box, type Piece } from "../pieces/marks";
import { messagePill, type MessageForm } from "../pieces/message";
import { plainMessage } from "../pieces/plain-message";
import { routeToken } from "../pieces/route-token";
import { ballot } from "../pieces/vote";
import { memoized } from "../../ui/cache";
import { formatAge } from "./flags";
import { distance, moved, union } from "./geometry";
import { isSmall } from "./layout/sizes";
import type { Track } from "./link-routes";
import type { Scene } from "./scene-items";

/** For each form, the number of messages above which only important ones are drawn in it. */
export const FORM_LIMITS: Record<MessageForm, number> = {
  full: 10,
  name: 14,
  slim: 20,
  token: Infinity,
};
/** With more messages than this, each direction of a link shows only one. */
export const FOLD_LIMIT = 30;
/** The size of the arrowhead before a message that has no arrow of its own. */
const HEAD = 7;

const cachedBallot = memoized(ballot);

/** Centered on the origin. `angle` is the direction of travel in degrees. */
export function drawMessage(now: FlightNow, form: MessageForm, angle: number, scene: Scene): Piece {
  const pill = pillOf(now, form, angle, scene);
  const aged = showsAge(scene) ? withAge(pill, now) : pill;
  return scene.layout.shape === "rows" && form !== "token" ? withRoute(aged, now, scene) : aged;
}

/** In rows, a label can be beside hosts that have no part in it, so it names its own. */
function withRoute(piece: Piece, { flight }: FlightNow, { servers }: Scene): Piece {
  const route = routeToken(flight, servers, "flight");
  const center = { x: 0, y: piece.box.y - route.box.height / 2 };
  return {
    marks: [at(center.x, center.y, route.marks), ...piece.marks],
    box: union([piece.box, moved(route.box, center)]),
  };
}

/** The length of track that a box occupies. */
export function extentAlong({ width, height }: Box, { from, to }: Track): number {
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
export function withHead(piece: Piece, angle: number): Piece {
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

export function pillOf(
  { flight, held, lost }: FlightNow,
  form: MessageForm,
  angle: number,
  { layout, hidden, servers }: Scene,
): Piece {
  const state = lost ? "dropped" : held ? "held" : "flight";
  // In rows, all links share one narrow margin, so a token has to name its hosts.
  if (layout.shape === "rows" && form === "token") return routeToken(flight, servers, state);

  const isPlain = hidden.includes("names") && !servers[0]?.paxos && state === "flight";
  const isBrief = form === "slim" || form === "token";
  if (state === "flight" && flight.ballot !== null && (isPlain || isBrief))
    return withHead(cachedBallot(`S${flight.ballot}`), angle);
  if (isPlain) return withHead(plainMessage(flight, servers, form === "token"), angle);

  const pill = messagePill(flight, { form, angle, state, small: isSmall(layout.metrics) });
  return isBrief ? withHead(pill, angle) : pill;
}
