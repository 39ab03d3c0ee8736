// Decides what gives way in a low view: first the note, and then the rows that no text needs.
import { serverHost } from "../../engine/model/hosts";
import type { Sid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import type { Size } from "../pieces/marks";
import type { Subject } from "../subject";
import type { Row, Table } from "./align-by-zxid";
import { layoutLogs } from "./layout";

export const NOTE_HEIGHT = 44;
/** The height of the line that names the folded rows. */
export const FOLD_HEIGHT = 18;

/** The distances between rows below which the note goes, and below which rows are folded. */
const PITCH = { narrow: { note: 52, fold: 40 }, wide: { note: 40, fold: 34 } };

/** `table` lacks the rows of the `folded` servers. */
export type FittedRows = { table: Table; folded: Sid[]; hasNote: boolean };

/** `room` includes the note. */
export function fitRows(table: Table, room: Size, subject: Subject): FittedRows {
  const isRoomy = (rows: readonly Row[], reserved: number, limit: "note" | "fold"): boolean => {
    const height = room.height - reserved;
    const { pitch, isNarrow } = layoutLogs({ ...table, rows, columns: [] }, { ...room, height });
    return pitch >= PITCH[isNarrow ? "narrow" : "wide"][limit];
  };

  let { rows } = table;
  for (const spare of spareRows(table, subject)) {
    if (isRoomy(rows, rows === table.rows ? 0 : FOLD_HEIGHT, "fold")) break;
    rows = rows.filter((row) => row !== spare);
  }

  return {
    table: { ...table, rows },
    folded: table.rows.filter((row) => !rows.includes(row)).map(({ server }) => server.sid),
    hasNote: isRoomy(table.rows, NOTE_HEIGHT, "note"),
  };
}

/** Returns the rows that a text does not need, the least important first. */
function spareRows({ rows }: Table, { hosts, zxids }: Subject): Row[] {
  const named = rows.filter(({ server }) => hosts.has(serverHost(server.sid)));
  if (named.length === 0 && zxids.length === 0) return [];

  const leads = ({ server, bracket }: Row): boolean =>
    bracket !== null || rows.some(({ repair }) => repair?.leader === server.sid);
  const needed = new Set([...named, ...rows.filter(leads)]);
  for (const zxid of zxids) {
    const holder = [...needed, ...rows].find(({ cells }) =>
      [...cells.values()].some(({ entry }) => formatZxid(entry.zxid) === zxid),
    );
    if (holder) needed.add(holder);
  }

  const spare = rows.filter((row) => !needed.has(row)).reverse();
  return [...spare.filter(({ repair }) => !repair), ...spare.filter(({ repair }) => repair)];
}
