// Paxos: the acceptors' cards stand in a column between the proposers, so that every link is
// straight. Turned for a portrait screen, they are a row, with the proposers above and below it.
import { sidOf } from "../../../engine/model/hosts";
import type { Box, Point } from "../../pieces/marks";
import { centerOf, moved, union } from "../geometry";
import { type Cell, type Facing, movedCell, stackedCell, zoneAt } from "./cell";
import type { Seated } from "./frames";
import { isSmall, type Metrics, type Range, within } from "./sizes";
import type { Arrange, Placement, Plan, Seat } from "./types";

/**
 * Where a card has its two tiles and its line of notes. In a `tall` card all three are stacked
 * beside the piece, and in a `narrow` one under it. A `flat` card has the notes before the stacked
 * tiles, and a `line` has everything side by side. A `slender` card is narrower still, because its
 * accepted proposal has two lines.
 */
export type CardForm = "tall" | "flat" | "line" | "narrow" | "slender";

const CARD_PADDING = 4;
const TILE_WIDTH = 168;
const TILE_WIDTH_IN_LINE = 116;
const CARD_NOTES_WIDTH = 84;
const NOTE_LINE = 21;
const TITLE_HEIGHT = 21;
const SIDE_TEXT_WIDTH = 190;
/** Small pieces may have to do with these widths of a tile and of a proposer's text. */
const SMALL_WIDTH_MIN = 136;
const SIDE_GAP = 6;
/** The distance between a link and the corner of a text. */
const CLEARANCE = 8;
/** A learner shows its role and what it has learned. */
const LEARNER_LINES = 2;

/** How far the outline of a majority stands from the cards. */
export const outlineMargin = (metrics: Metrics): number => (isSmall(metrics) ? 4 : 8);

/** A card around the origin. `width` is that of the tiles, or in a line that of each. */
function cardCell(metrics: Metrics, form: CardForm, width: number): Cell {
  const { zone, line } = metrics;
  const anchor = { x: 0, y: 0 };
  const left = zone / 2 + 2;
  const slot = (x: number, y: number, lines: number, wide = width): Box => ({
    x,
    y,
    width: wide,
    height: lines * line,
  });
  const afterNotes = left + CARD_NOTES_WIDTH;
  const { notes, column } = {
    tall: { notes: slot(left, -1.5 * line, 1), column: slot(left, -0.5 * line, 2) },
    narrow: { notes: slot(-width / 2, zone / 2, 1), column: slot(-width / 2, zone / 2 + line, 2) },
    slender: { notes: slot(-width / 2, zone / 2, 1), column: slot(-width / 2, zone / 2 + line, 3) },
    flat: { notes: slot(left, -line, 2, CARD_NOTES_WIDTH), column: slot(afterNotes, -line, 2) },
    line: {
      notes: slot(left, -line / 2, 1, CARD_NOTES_WIDTH),
      column: slot(afterNotes, -line / 2, 1, 2 * width),
    },
  }[form];

  const padding = isSmall(metrics) ? CARD_PADDING / 2 : CARD_PADDING;
  const padded = {
    ...column,
    width: column.width + (column.x < 0 ? 0 : padding),
    height: column.height + padding,
  };
  const card = union([zoneAt(anchor, metrics), notes, padded]);
  const cell: Cell = {
    anchor,
    zone: zoneAt(anchor, metrics),
    status: null,
    column,
    notes,
    buttons: null,
    card,
    align: 0.5,
    flow: "middle",
    loopAngle: 0,
  };
  const center = centerOf(card);
  return movedCell(cell, { x: -center.x, y: -center.y });
}

/** The acceptors in a line whose middle is the origin. `step` leads from one to the next. */
function cardsOf(seats: readonly Seat[], cell: Cell, step: Point): Seated[] {
  return seats.map((seat, index) => {
    const place = index - (seats.length - 1) / 2;
    return { seat, cell: movedCell(cell, { x: place * step.x, y: place * step.y }) };
  });
}

/** The acceptors, and the two sides. Proposers take turns, and learners take the free places. */
function groupsOf({ seats }: Plan): { acceptors: Seat[]; sides: [Seat[], Seat[]] } {
  // A partition opens no gap here, so it does not change the order.
  const ordered = [...seats].sort((a, b) => (sidOf(a.host) ?? 0) - (sidOf(b.host) ?? 0));
  const inRole = (role: Seat["paxosRole"]): Seat[] =>
    ordered.filter(({ paxosRole }) => paxosRole === role);

  const sides: [Seat[], Seat[]] = [[], []];
  for (const [index, seat] of inRole("proposer").entries()) sides[index % 2]?.push(seat);
  for (const seat of inRole("learner")) sides[sides[0].length < sides[1].length ? 0 : 1].push(seat);
  return { acceptors: inRole("acceptor"), sides };
}

/** A proposer or a learner at the origin. */
function sideCell(seat: Seat, { metrics, lines }: Plan, facing: Facing, width: number): Cell {
  const count = seat.paxosRole === "learner" ? Math.min(lines, LEARNER_LINES) : lines;
  const notes = count * NOTE_LINE - metrics.line;
  return stackedCell(metrics, facing, { width, column: 0, notes });
}

const widthAt = (metrics: Metrics, most: number, spare: number): number =>
  isSmall(metrics) ? within([SMALL_WIDTH_MIN, most], Math.min(1, 4 * spare)) : most;

function placementOf(all: readonly Seated[], titles: Box[]): Placement {
  const servers = new Map(all.map(({ seat, cell }) => [seat.host, cell]));
  return { servers, clients: new Map(), islands: [], sites: [], arcRoom: 0, titles };
}

const LINK_LENGTH_MAX = 440;
const CARD_GAP_MAX = 56;
/** A stage that allows so few lines has no room for text above a piece. */
const LOW_LINES = 3;
const OUTER_TEXT_WIDTH = 150;

/** One or two hosts have their text above and below them, and otherwise it is outside. */
function besideColumn(seats: Seat[], plan: Plan, column: Box, x: number, spare: Point): Seated[] {
  const { zone } = plan.metrics;
  const outward = Math.sign(x);
  if (seats.length > (plan.lines > LOW_LINES ? 2 : 1)) {
    const facing = { side: outward < 0 ? "left" : "right", flow: "middle" } as const;
    const pitch = Math.max(zone, plan.lines * NOTE_LINE) + SIDE_GAP;
    return seats.map((seat, index) => {
      const y = (index - (seats.length - 1) / 2) * pitch;
      return { seat, cell: movedCell(sideCell(seat, plan, facing, OUTER_TEXT_WIDTH), { x, y }) };
    });
  }

  const apart = seats.length === 1 ? 0 : within([zone / 2 + SIDE_GAP, zone], spare.y);
  const width = widthAt(plan.metrics, SIDE_TEXT_WIDTH, spare.x);
  // A proposer stays level with its rival, if only a learner shares its side.
  const middle = seats[0]?.paxosRole === seats[1]?.paxosRole ? 0 : apart;
  return seats.map((seat, index) => {
    const isUpper = index < seats.length - 1;
    const y = middle + (isUpper ? -apart : apart);
    const facing = { side: "across", flow: isUpper ? "up" : "down" } as const;
    const cell = sideCell(seat, plan, facing, width);

    // The text moves outward until the steepest link passes it.
    const slope =
      Math.max(1, column.height / 2 + (isUpper ? y : -y)) / (Math.abs(x) - column.width / 2);
    const shift = Math.max(0, width / 2 - (zone / 2 - CLEARANCE) / slope);
    const notes = moved(cell.notes, { x: outward * Math.round(shift), y: 0 });
    const align = shift > width / 4 ? Number(outward < 0) : cell.align;
    return { seat, cell: movedCell({ ...cell, notes, align }, { x, y }) };
  });
}

/** `shortest` is the least distance from the center of a proposer to the cards. */
export const paxosColumn =
  (form: CardForm, shortest: number): Arrange =>
  (plan, spare) => {
    const { metrics, countLines } = plan;
    const { acceptors, sides } = groupsOf(plan);
    const margin = outlineMargin(metrics);
    const width = form === "line" ? TILE_WIDTH_IN_LINE : widthAt(metrics, TILE_WIDTH, spare.x);
    const cell = cardCell(metrics, form, width);
    const pitch = (cell.card?.height ?? 0) + within([1.5 * margin, CARD_GAP_MAX], spare.y);
    const cards = cardsOf(acceptors, cell, { x: 0, y: pitch });
    const column = union(cards.flatMap((one) => one.cell.card ?? []));

    const x = column.width / 2 + within([shortest, LINK_LENGTH_MAX], spare.x);
    const left = besideColumn(sides[0], plan, column, -x, spare);
    const right = besideColumn(sides[1], plan, column, x, spare);

    const tops = [column.y - margin - TITLE_HEIGHT - 1, column.y + column.height + margin + 1];
    const titles = tops.map((y) => ({ ...column, y, height: TITLE_HEIGHT }));
    return placementOf([...left, ...cards, ...right], countLines > 0 ? titles : []);
  };

const TURNED_LINK_LENGTH_MAX = 160;
const TURNED_WIDTH: Range = [290, 620];
/** A tile has room for a number and a short value. */
const TILE_WIDTH_MIN = 66;
const SLENDER_WIDTH_MIN = 45;
const SHARED_TEXT_WIDTH_MIN = 120;

/** A host alone has its text at its two sides, clear of its links. Several have it outside. */
function besideRow(seats: Seat[], plan: Plan, width: number, y: number): Seated[] {
  const flow = y < 0 ? "up" : "down";
  const [only] = seats;
  if (only && seats.length === 1) {
    const textWidth = (width - plan.metrics.zone) / 2 - SIDE_GAP;
    const [left, right] = (["left", "right"] as const).map((side) => {
      const cell = sideCell(only, plan, { side, flow }, textWidth);
      return { ...cell, notes: moved(cell.notes, { x: 0, y: Math.sign(y) * CLEARANCE }) };
    }) as [Cell, Cell];
    return [{ seat: only, cell: movedCell({ ...left, spill: right.notes }, { x: 0, y }) }];
  }

  const pitch = Math.max(width / seats.length, SHARED_TEXT_WIDTH_MIN);
  return seats.map((seat, index) => {
    const cell = sideCell(seat, plan, { side: "across", flow }, pitch - SIDE_GAP);
    return { seat, cell: movedCell(cell, { x: (index - (seats.length - 1) / 2) * pitch, y }) };
  });
}

export const paxosRow =
  (form: CardForm, shortest: number): Arrange =>
  (plan, spare) => {
    const { metrics, countLines } = plan;
    const { acceptors, sides } = groupsOf(plan);
    const gap = outlineMargin(metrics) + 1;
    const width = within(TURNED_WIDTH, spare.x);
    const besideTiles = cardCell(metrics, form, TILE_WIDTH).card?.width ?? 0;
    const room = Math.floor(width / acceptors.length) - gap - (besideTiles - TILE_WIDTH);
    const least = form === "slender" ? SLENDER_WIDTH_MIN : TILE_WIDTH_MIN;
    const cell = cardCell(metrics, form, Math.max(least, Math.min(TILE_WIDTH, room)));
    const cards = cardsOf(acceptors, cell, { x: (cell.card?.width ?? 0) + gap, y: 0 });
    const row = union(cards.flatMap((one) => one.cell.card ?? []));

    const y = row.height / 2 + within([shortest, TURNED_LINK_LENGTH_MAX], spare.y);
    const all = [
      ...besideRow(sides[0], plan, width, -y),
      ...cards,
      ...besideRow(sides[1], plan, width, y),
    ];

    const whole = union([row, ...all.flatMap((one) => [one.cell.zone, one.cell.notes])]);
    const size = { width: width / 2, height: TITLE_HEIGHT };
    const titles = [-width / 2, 0].map((x) => ({ x, y: whole.y + whole.height + gap, ...size }));
    return placementOf(all, countLines > 0 ? titles : []);
  };
