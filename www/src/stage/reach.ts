// What a reader reaches on the board besides its buttons: messages, walls and ways by a pointer, the messages of a piece
// by its keys, and what is said of them. Loaded when the stage is drawn, for nobody can reach for anything before.
import type { Host, LinkDirection } from "../core/types";
import { t } from "../i18n/t.svelte";
import { serverHost } from "../model/hosts";
import type { Picture, Selection } from "../model/picture";
import { along, type Point } from "../pieces/board";
import { note } from "../pieces/chip";
import { zxidWords } from "../pieces/epoch";
import { at, type Box, type Mark } from "../pieces/marks";
import type { Measure } from "../pieces/text";
import type { DrawnGroove } from "./Board.svelte";
import { nearest, type Drawn } from "./flights";
import { distance, inBox, meeting, overlap, toBox, toSegment } from "./geometry";
import { pieceBox } from "./layout";
import { ballotPlace } from "./message-glyphs";
import { trackBetween, type Wall } from "./links";
import type { Layout } from "./placed";

export { default as Overlay } from "./Overlay.svelte";

const WALL = 16;
const WAY = 12;
const BALLOT = 18;
/** A finger reaches further than a pointer. */
const FINGER = 10;

/** Where on the board a pointer is. */
function placeOf({ currentTarget, clientX, clientY }: MouseEvent, unit: number): Point {
  const { left, top } = (currentTarget as Element).getBoundingClientRect();
  return { x: (clientX - left) / unit, y: (clientY - top) / unit };
}

type Acting = {
  selection: Selection;
  onselect: (selection: Selection) => boolean;
  onmenu?: ((selection: NonNullable<Selection>, x: number, y: number) => void) | undefined;
  /** The size of the board's unit in pixels. */
  unit: number;
};
type Ground = {
  board: Layout; cuts: readonly LinkDirection[]; drawn: Drawn[]; walls: Wall[]; grooves: DrawnGroove[];
};

/** What lies at a place of the board between the pieces. */
export function found(point: Point, { board, cuts, drawn, walls, grooves }: Ground, more = 0): Selection {
  const ballots = drawn.filter((one) => one.tagged && one.flight.ballot !== null).map((one) => ({ ...one, ...ballotPlace(one) }));
  const message = nearest(drawn, point) ?? nearest(ballots, point, BALLOT);
  if (message) return { kind: "flight", id: message.id };
  for (const wall of walls) {
    if (toSegment(point, wall.from, wall.to).distance >= WALL + more) continue;
    const [a, b, third] = wall.sides.flat();
    if (a && b && !third) return { kind: "way", a, b };
    const nearest = crossing(point, wall, board, cuts);
    if (nearest) return { kind: "way", a: nearest[0], b: nearest[1] };
  }
  let best: Selection = null;
  let least = WAY + more;
  for (const groove of grooves) {
    const away = toSegment(point, groove.track.from, groove.track.to).distance;
    const [a, b] = groove.key.split(" ");
    if (away < least && a && b) {
      least = away;
      best = { kind: "way", a, b };
    }
  }
  return best;
}

/** Which of the links that end at a long wall does so nearest to a point. */
function crossing(point: Point, wall: Wall, board: Layout, cuts: readonly LinkDirection[]): [Host, Host] | null {
  let best: [Host, Host] | null = null;
  let least = Infinity;
  for (const { from, to } of cuts) {
    const track = trackBetween(board, from, to);
    const share = track && meeting(track.from, track.to, wall.from, wall.to);
    if (!track || share === null) continue;
    const away = distance(point, along(track, share));
    if (away >= least) continue;
    least = away;
    best = from < to ? [from, to] : [to, from];
  }
  return best;
}

/** What the pointer was pressed on, whether it is drawn over a piece, and whether that has selected it: a message runs on
    until one lets go. */
let pressed: { what: Selection; over: boolean; finger: boolean; done: boolean } = { what: null, over: false, finger: false, done: false };

/** Whether a click on a piece is meant for a message that lies on its edge. */
export const isForMessage = ({ type, detail }: MouseEvent): boolean => type === "click" && detail > 0 && pressed.over;

/**
 * The pointer was pressed or let go between the pieces. A click selects, a second one opens the menu. A finger opens it at
 * once: where it taps, the pane that would tell more is closed.
 */
export function touched(event: MouseEvent, ground: Ground & Acting): void {
  const onPiece = event.target instanceof Element && event.target.closest("button") !== null;
  const { selection, onselect, onmenu } = ground;
  const isChosen = (what: Selection): boolean => what?.kind === "flight" && selection?.kind === "flight" && what.id === selection.id;
  if (event.type === "pointerdown") {
    const { pointerType, button } = event as PointerEvent;
    const finger = pointerType === "touch";
    const point = placeOf(event, ground.unit);
    const over = onPiece && nearest(ground.drawn, point, ground.board.s) !== null;
    const what = onPiece && !over ? null : found(point, ground, finger ? FINGER : 0);
    const done = !finger && button === 0 && what?.kind === "flight" && !isChosen(what);
    pressed = { what, over, finger, done };
    if (done) onselect(what);
    return;
  }
  if (onPiece && !isForMessage(event)) return;
  const { what, finger, done } = pressed;
  if (event.type === "contextmenu") {
    if (!what || !onmenu) return;
    event.preventDefault();
  } else if (done) return;
  else if (isChosen(what)) return onmenu?.(what as NonNullable<Selection>, event.clientX, event.clientY);
  if (onselect(what) && what && (finger || event.type === "contextmenu")) onmenu?.(what, event.clientX, event.clientY);
}

/** `chosen` is the selected message as it is drawn. */
type Stage = Acting & { picture: Picture; chosen: Drawn | null };

/** Up and down walk the messages of the piece that has the focus; Enter on one of them opens its menu. */
export function walk(event: KeyboardEvent, host: Host, { picture, selection, onselect, onmenu, chosen, unit }: Stage): void {
  const mine = picture.flights.filter(({ flight }) => flight.from === host || flight.to === host);
  const current = selection?.kind === "flight" ? mine.findIndex(({ flight }) => flight.id === selection.id) : -1;
  if (event.key === "ArrowDown" || event.key === "ArrowUp") {
    if (!mine.length) return;
    event.preventDefault();
    event.stopPropagation();
    const step = event.key === "ArrowDown" ? 1 : -1;
    const next = current < 0 ? (step > 0 ? 0 : mine.length - 1) : (current + step + mine.length) % mine.length;
    const flight = mine[next]?.flight;
    if (flight) onselect({ kind: "flight", id: flight.id });
  } else if (event.key === "Enter" && current >= 0 && selection && onmenu) {
    event.preventDefault();
    const piece = event.currentTarget as HTMLElement;
    const { right, top } = piece.getBoundingClientRect();
    const stage = piece.offsetParent?.getBoundingClientRect();
    if (chosen && stage) onmenu(selection, stage.left + chosen.x * unit, stage.top + chosen.y * unit);
    else onmenu(selection, right, top);
  }
}

/** Whose piece the pointer is on. */
export function hostAt(event: MouseEvent, unit: number, { servers, clients, r }: Layout): Host | null {
  const point = placeOf(event, unit);
  const server = servers.find((one) => (one.half ? inBox(point, pieceBox(one, r)) : distance(one, point) < r + 6));
  return server ? serverHost(server.sid) : clients.find((one) => distance(one, point) < 30 * one.scale)?.host ?? null;
}

/** What is said of the selected message, in a dark note beside it. */
export function noteOf(chosen: Drawn, board: Layout, taken: readonly Box[], measure: Measure): Mark | null {
  if (board.small || (chosen.state !== "held" && chosen.state !== "dropped")) return null;
  const { flight } = chosen;
  const packet = flight.zxid ? `${flight.letters} ${zxidWords(flight.zxid)}` : flight.letters;
  const made = note(t(chosen.state === "held" ? "stage.held" : "stage.lost", { packet }), measure);
  const { width, height } = made.box;
  const gap = chosen.s + 18;
  const spots = [
    { x: chosen.x + gap, y: chosen.y - 20 }, { x: chosen.x - gap - width, y: chosen.y - 20 },
    { x: chosen.x - width / 2, y: chosen.y - gap - height - 4 }, { x: chosen.x - width / 2, y: chosen.y + gap },
  ].map((spot) => ({
    x: Math.max(4, Math.min(board.width - width - 4, spot.x)), y: Math.max(4, Math.min(board.height - height - 4, spot.y)),
  }));
  const free = spots.find((spot) => !taken.some((box) => overlap(box, { ...spot, width, height }, 2))
    && toBox(chosen, { ...spot, width, height }) > chosen.s) ?? spots[0];
  return free ? at(free.x, free.y, made.marks) : null;
}

/** What explains the signs, as soon as there is time to load it. */
export async function explained() {
  await new Promise<unknown>((then) => (window.requestIdleCallback ?? setTimeout)(then));
  return (await import("../explain")).explained;
}
