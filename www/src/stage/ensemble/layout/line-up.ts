// The line-up: the servers in one line with their columns under them, and the clients above them.
// On a low stage, the clients stand at the ends of the line.
import { moved, union } from "../geometry";
import { type Cell, movedCell, stackedCell } from "./cell";
import { borderBetween, extentOf, type Seated, WIDE_FRAMES, withFrames } from "./frames";
import { crownTop } from "./sizes";
import type { Arrange, Placement, Plan, Seat } from "./types";

const CELL_WIDTH = { least: 132, most: 200 };
/** The greatest gap between two cells. A small ensemble gets a wider one. */
const GAPS_MAX = 260;
const CLIENT_TEXT_WIDTH = 168;
const CLIENT_TEXT_HEIGHT = 62;
const CLIENT_TEXT_LIFT = 18;
const CLIENT_GAP = 10;
/** The height that the arcs get above the crowns. */
const ARC_ROOM = { least: 22, most: 64 };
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

/** Each client stands above its first server, or as near to it as the others allow. */
function clientTier(plan: Plan, servers: readonly Seated[], bottom: number): Seated[] {
  const { metrics } = plan;
  const seats = plan.seats.filter(({ isClient }) => isClient);
  const right = servers.at(-1)?.cell.anchor.x ?? 0;

  let end = -Infinity;
  const tier = seats.map((seat, index): Seated => {
    const home = servers.find((server) => server.seat.host === seat.home)?.cell.anchor.x;
    const isLeft = seats.length > 1 ? index < seats.length / 2 : (home ?? 0) <= right / 2;
    const level = stackedCell(
      metrics,
      { side: isLeft ? "left" : "right", flow: "middle" },
      { width: CLIENT_TEXT_WIDTH, column: 0, notes: CLIENT_TEXT_HEIGHT - metrics.line },
    );
    // The text leaves room for a link that passes under it.
    const cell = { ...level, notes: moved(level.notes, { x: 0, y: -CLIENT_TEXT_LIFT }) };
    const extent = extentOf({ seat, cell }, metrics);
    // A link from straight above would pass through the crown.
    const above = (home ?? right / 2) + (isLeft ? -1 : 1) * metrics.zone * 0.7;
    const x = Math.max(above, end + CLIENT_GAP - extent.x);
    end = x + extent.x + extent.width;
    return { seat, cell: movedCell(cell, { x, y: bottom - extent.y - extent.height }) };
  });
  if (tier.length === 0) return tier;

  // The tier stays within the line of the servers if it can, and is otherwise centered over it.
  const [own, line] = [tier, servers].map((cells) =>
    union(cells.map((one) => extentOf(one, metrics))),
  );
  if (!own || !line) return tier;
  const spare = line.width - own.width;
  const offset = own.x - line.x;
  const x = (spare < 0 ? spare / 2 : Math.max(0, Math.min(spare, offset))) - offset;
  return tier.map(({ seat, cell }) => ({ seat, cell: movedCell(cell, { x, y: 0 }) }));
}

function framedLine(line: readonly Seated[], plan: Plan, spare: number): Placement {
  const { metrics } = plan;
  const { least, most } = ARC_ROOM;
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
  const clients = clientTier(plan, servers, top);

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
