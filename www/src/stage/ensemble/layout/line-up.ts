// The line-up: the servers in one line with their columns under them, and the clients above them.
// On a low stage, the clients stand at the ends of the line.
import type { Box } from "../../pieces/marks";
import { moved, union } from "../geometry";
import { type Cell, movedCell, stackedCell } from "./cell";
import { borderBetween, extentOf, type Seated, WIDE_FRAMES, withFrames } from "./frames";
import { crownTop, isSmall, type Range, within } from "./sizes";
import type { Arrange, Placement, Plan, Seat } from "./types";

const CELL_WIDTH = { least: 132, most: 232 };
/** The greatest gap between two cells. A small ensemble gets a wider one. */
const GAPS_MAX = 260;
const CLIENT_TEXT_WIDTH: Range = [168, 200];
const CLIENT_TEXT_HEIGHT = 62;
/** Text that faces a server must clear the flat link to the furthest server. */
const CLIENT_TEXT_LIFT = { outward: 18, inward: 33 };
const CLIENT_GAP = 10;
/** The height that the arcs get above the crowns. */
const ARC_ROOM = { least: 22, high: 44, most: 96 };
/** The links of the clients come from above, so a site's name stands under its servers. */
const FRAMES = { ...WIDE_FRAMES, isNamedAbove: false };

/** The space between two tiles of a column. */
export const ROW_GAP = 6;

function lineOf(seats: readonly Seat[], plan: Plan, spare: number): Seated[] {
  const { metrics, column, lines, logRows } = plan;
  const { least, most } = CELL_WIDTH;
  const width = Math.round(least + (most - least) * Math.min(1, 2 * spare));
  const gap = Math.round(4 + (Math.max(0, 2 * spare - 1) * GAPS_MAX) / seats.length);
  const rows = column === "log" ? logRows : column === "acceptor" ? 2 : 0;
  const height = rows * (metrics.tile + ROW_GAP);

  let x = 0;
  return seats.map((seat, index) => {
    const previous = seats[index - 1];
    if (previous) x += width + Math.max(gap, borderBetween([previous, seat], plan, FRAMES) ?? 0);
    // A cell without a column has that room for its notes.
    const slots = seat.hasColumn
      ? { width, column: height, notes: (column === "acceptor" ? 1 : lines) * metrics.line }
      : { width, column: 0, notes: height + lines * metrics.line };
    const cell = stackedCell(metrics, { side: "across", flow: "down" }, slots);
    const ordered = plan.hasVoteCards ? withNotesFirst(cell) : cell;
    // A server that votes has no crown, so its loop can take that place.
    return { seat, cell: movedCell({ ...ordered, loopAngle: -90 }, { x, y: 0 }) };
  });
}

function withNotesFirst(cell: Cell): Cell {
  const { column, notes } = cell;
  if (!column) return cell;
  return {
    ...cell,
    notes: { ...notes, y: column.y },
    column: { ...column, y: column.y + notes.height },
  };
}

/** A client, where it would like to stand, and the width and the side of its text. */
type Wish = {
  seat: Seat;
  x: number;
  width: number;
  side: "left" | "right";
  faces: "outward" | "inward";
};

function clientCell({ metrics }: Plan, { width, side, faces }: Wish): Cell {
  const cell = stackedCell(
    metrics,
    { side, flow: "middle" },
    { width, column: 0, notes: CLIENT_TEXT_HEIGHT - metrics.line },
  );
  // The text leaves room for a link that passes under it. A low stage has no height to lift it.
  const lift = CLIENT_TEXT_LIFT[isSmall(metrics) ? "outward" : faces];
  const notes = moved(cell.notes, { x: 0, y: -lift });
  return { ...cell, notes: { ...notes, height: notes.height + lift - CLIENT_TEXT_LIFT[faces] } };
}

/** The clients stay within the line of the servers if they can, and are otherwise centered over it. */
function tierOf(wishes: readonly Wish[], plan: Plan, line: Box, bottom: number): Seated[] {
  const { metrics } = plan;
  let end = -Infinity;
  const tier = wishes.map((wish): Seated => {
    const { seat, x: wanted } = wish;
    const cell = clientCell(plan, wish);
    const extent = extentOf({ seat, cell }, metrics);
    const x = Math.max(wanted, end + CLIENT_GAP - extent.x);
    end = x + extent.x + extent.width;
    return { seat, cell: movedCell(cell, { x, y: bottom - extent.y - extent.height }) };
  });

  const own = union(tier.map((one) => extentOf(one, metrics)));
  const spare = line.width - own.width;
  const offset = own.x - line.x;
  const x = (spare < 0 ? spare / 2 : Math.max(0, Math.min(spare, offset))) - offset;
  return tier.map(({ seat, cell }) => ({ seat, cell: movedCell(cell, { x, y: 0 }) }));
}

/**
 * Each client stands above its first server, or as near to it as the others allow. It is on the
 * outer side of that server, so that its link crosses only the arcs that pass over the server.
 */
function clientTier(
  plan: Plan,
  servers: readonly Seated[],
  bottom: number,
  width: number,
): Seated[] {
  const { metrics } = plan;
  const seats = plan.seats.filter(({ isClient }) => isClient);
  if (seats.length === 0) return [];
  const right = servers.at(-1)?.cell.anchor.x ?? 0;
  const line = union(servers.map((one) => extentOf(one, metrics)));

  const wishes = seats.map((seat, index): Wish => {
    const home = servers.find((server) => server.seat.host === seat.home)?.cell.anchor.x;
    const isLeft = seats.length > 1 ? index < seats.length / 2 : (home ?? 0) <= right / 2;
    // A link from straight above would pass through the crown.
    const x = (home ?? right / 2) + (isLeft ? -1 : 1) * metrics.zone * 0.7;
    const isInside = x > 0 && x < right;
    // Between small pieces, only a link across most of the line is flat enough to reach the text.
    const facesMost = isLeft ? x > right / 2 : x < right / 2;
    return {
      seat,
      x,
      width,
      side: isLeft ? "left" : "right",
      faces: isInside && (facesMost || !isSmall(metrics)) ? "inward" : "outward",
    };
  });
  const outward = tierOf(wishes, plan, line, bottom);
  if (isSmall(metrics)) return outward;

  // A text turns inward where it would push its client off that place.
  const turned = wishes.map((wish, index): Wish => {
    const pushed = (outward[index]?.cell.anchor.x ?? wish.x) - wish.x;
    const isPushedIn = pushed * (wish.side === "left" ? 1 : -1) > 0;
    const isAtEnd = wish.x < 0 || wish.x > right;
    if (!isPushedIn || !isAtEnd) return wish;
    return { ...wish, side: wish.side === "left" ? "right" : "left", faces: "inward" };
  });
  const inward = tierOf(turned, plan, line, bottom);
  const strayOf = (tier: Seated[]): number =>
    tier.reduce(
      (sum, { cell }, index) => sum + Math.abs(cell.anchor.x - (wishes[index]?.x ?? 0)),
      0,
    );
  return strayOf(inward) < strayOf(outward) ? inward : outward;
}

function framedLine(line: readonly Seated[], plan: Plan, spare: number): Placement {
  const { metrics } = plan;
  const { most } = ARC_ROOM;
  const least = plan.hasHighArcs ? ARC_ROOM.high : ARC_ROOM.least;
  const arcRoom = Math.round(crownTop(metrics) + least + (most - least) * spare);
  const { y, height } = union(line.map((one) => extentOf(one, metrics)));
  const band = { y: -arcRoom, height: y + height + arcRoom };
  return { ...withFrames(line, plan, FRAMES, (box) => ({ ...box, ...band })), arcRoom };
}

export const lowLineUp: Arrange = (plan, spare) =>
  framedLine(lineOf(plan.seats, plan, spare.x), plan, spare.y);

export const lineUp: Arrange = (plan, spare) => {
  const seats = plan.seats.filter(({ isClient }) => !isClient);
  const servers = lineOf(seats, plan, spare.x);
  const framed = framedLine(servers, plan, spare.y);

  const top = Math.min(-framed.arcRoom - FRAMES.padding, ...framed.islands.map(({ box }) => box.y));
  const clients = clientTier(plan, servers, top, within(CLIENT_TEXT_WIDTH, spare.x));

  // The island of a client that is cut off reaches up around it.
  const islands = framed.islands.map((island) => {
    const own = clients.filter(({ seat }) => seat.side === island.index);
    const y = Math.min(island.box.y, ...own.map(({ cell }) => cell.zone.y - FRAMES.padding));
    const box = { ...island.box, y, height: island.box.y + island.box.height - y };
    return { ...island, box, hosts: [...island.hosts, ...own.map(({ seat }) => seat.host)] };
  });
  const cells = new Map(clients.map(({ seat, cell }) => [seat.host, cell]));
  return { ...framed, islands, clients: cells };
};
