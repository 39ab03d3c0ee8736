// Draws the servers at one line of the logs with the lab's pieces.
import { t } from "../../i18n/t.svelte";
import { at, type Mark, type Piece } from "../../stage/pieces/marks";
import { disc, hatchDisc } from "../../stage/pieces/outlines";
import { serverPiece } from "../../stage/pieces/server";
import { label } from "../../stage/pieces/text";
import { voteText } from "../../stage/pieces/vote";
import type { Moment, Server } from "./types";

const ROWS = 2;
const RADIUS = 30;
const CELL_WIDTH = 176;
const CELL_HEIGHT = 112;

export function statusOf({ role, vote, seen }: Server): string[] {
  const state = vote ? t("reader.vote", { vote: voteText(vote) }) : role?.toUpperCase();
  const source = seen || !role ? t(`reader.seen.${seen ?? "none"}`) : undefined;
  return [state, source].filter((line) => line !== undefined);
}

function serverMarks(server: Server): Mark[] {
  const { id, role } = server;
  const body: Mark[] = role
    ? serverPiece({ id, look: role, size: 2 * RADIUS + 6, observer: role === "Observing" }).marks
    : [
        { d: hatchDisc(RADIUS, 7), stroke: "peg", width: 2 },
        { d: disc(RADIUS), stroke: "line", width: 1.2, dash: "4 4" },
        label(String(id), 0, 0, { size: 26, weight: 800, fill: "muted" }, "middle"),
      ];
  const lines = statusOf(server).map((line, index) =>
    label(
      line,
      0,
      RADIUS + 16 * (index + 1),
      { size: 13, weight: 600, fill: role && !index ? "text" : "muted" },
      "middle",
    ),
  );
  return [...body, ...lines];
}

/** Two rows. The sender and the receiver of a vote are neighbors in the lower one. */
export function sceneOf({ servers, arrow }: Moment): Piece {
  const isInvolved = ({ id }: Server): boolean => arrow?.includes(id) ?? false;
  const sorted = [...servers.filter((one) => !isInvolved(one)), ...servers.filter(isInvolved)];
  const columns = Math.max(2, Math.ceil(sorted.length / ROWS));
  const rows = [sorted.slice(0, -columns), sorted.slice(-columns)].filter((row) => row.length > 0);
  const placed = rows.flatMap((row, line) =>
    row.map((server, column) => ({
      server,
      x: (column - (row.length - 1) / 2) * CELL_WIDTH,
      y: line * CELL_HEIGHT,
    })),
  );
  const marks: Mark[] = placed.map(({ server, x, y }) => at(x, y, serverMarks(server)));
  const [from, to] = (arrow ?? []).map((id) => placed.find(({ server }) => server.id === id));
  if (from && to) {
    const step = 10 * Math.sign(to.x - from.x);
    const d = `M${from.x + 4 * step} ${to.y}H${to.x - 4 * step}m${-step} -8l${step} 8l${-step} 8`;
    marks.push({ d, stroke: "m-election", width: 4, cap: "round", join: "round" });
  }
  const width = columns * CELL_WIDTH;
  return {
    marks,
    box: { x: -width / 2, y: -RADIUS - 12, width, height: rows.length * CELL_HEIGHT },
  };
}
