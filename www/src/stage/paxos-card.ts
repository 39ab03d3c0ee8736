// The card of a Paxos process. The origin is the top left corner.
import type { Ballot, PaxosFrame, Proposal, ServerFrame } from "../core/types";
import { t } from "../i18n/t.svelte";
import { called, serverHost } from "../model/hosts";
import { flag, numberChip } from "../pieces/chip";
import { at, type Mark, type Piece } from "../pieces/marks";
import { pieceOf } from "../pieces/server";
import { ellipsize, label, textWidth } from "../pieces/text";
import { cardFrame } from "./card";
import { flagRow, type Flag } from "./flags";
import { OVERHANG, PAXOS_SLOTS, type CardSize } from "./sizes";

export type PaxosRole = "proposer" | "acceptor" | "learner" | "peer";

export const paxosRole = ({ acceptor, proposer }: PaxosFrame): PaxosRole =>
  acceptor ? (proposer ? "peer" : "acceptor") : proposer ? "proposer" : "learner";

/** `1·P2`: the round and the proposer. */
export const formatBallot = (
  { round, proposer }: Ballot,
  servers: readonly ServerFrame[],
): string => `${round}·${called(serverHost(proposer), servers)}`;

/** One line of a card: a name with a ballot, a value or both. Mini cards show `short`. */
export type PaxosRow = {
  name: string;
  short?: string;
  ballot: Ballot | null;
  value: string | null;
};

export function paxosRows({ acceptor, proposer, learner, up }: PaxosFrame): PaxosRow[] {
  if (!up) return [];
  const row = (
    name: string,
    proposal: Proposal | null,
    ballot = proposal?.ballot ?? null,
  ): PaxosRow => ({
    name,
    ballot,
    value: proposal?.value ?? null,
  });
  const rows: PaxosRow[] = [];
  if (acceptor) {
    rows.push(
      {
        ...row(t("stage.paxos.promised"), null, up.promised),
        short: t("stage.paxos.promisedShort"),
      },
      { ...row(t("stage.paxos.accepted"), up.accepted), short: t("stage.paxos.acceptedShort") },
    );
  }
  if (proposer && (!acceptor || up.ballot))
    rows.push(row(t("stage.paxos.proposal"), up.proposal, up.ballot));
  if (typeof up.reading === "object") rows.push(row(t("stage.paxos.read"), up.reading.Found));
  else if (up.learned !== null || (learner && !acceptor && !proposer)) {
    rows.push({ name: t("stage.paxos.learned"), ballot: null, value: up.learned });
  }
  return rows;
}

/** The current activity of a process, or an empty string if it is idle. */
export function paxosActivity({ up, proposer }: PaxosFrame): string {
  if (!up) return t("stage.paxos.down");
  if (up.reading === "Asking" || up.reading === "Failed")
    return t(`stage.paxos.reading.${up.reading}`);
  return proposer && up.stage !== "Idle" ? t(`stage.paxos.stage.${up.stage}`) : "";
}

const METRICS = {
  full: { pad: 10, piece: 46, top: 60, row: 28, name: 13, chip: 14, value: 17 },
  compact: { pad: 7, piece: 36, top: 44, row: 24, name: 12, chip: 12, value: 14 },
  mini: { pad: 5, piece: 27, top: 7, row: 23, name: 0, chip: 12, value: 12 },
};

export function paxosCard(
  server: ServerFrame & { paxos: PaxosFrame },
  servers: readonly ServerFrame[],
  flags: readonly Flag[],
  size: CardSize,
  maxHeight: number,
): Piece {
  const { paxos } = server;
  const { width } = PAXOS_SLOTS[size];
  const metrics = METRICS[size];
  const { pad, piece, top } = metrics;
  const mini = size === "mini";
  const middle = mini ? 17 : top / 2 + 1;
  const marks: Mark[] = [
    at(pad + piece / 2 - (mini ? 2 : 0), middle, pieceOf(server, piece).marks),
  ];
  const activity = paxosActivity(paxos);
  if (!mini) {
    const left = piece + 2 * pad;
    const title = { size: metrics.name + 2, weight: 800, fill: paxos.up ? "text" : "muted" };
    const note = { size: metrics.name, weight: 600, fill: "muted" };
    marks.push(
      label(t(`stage.paxos.role.${paxosRole(paxos)}`), left, middle - (activity ? 10 : 1), title),
      label(ellipsize(activity, width - left - 4, note), left, middle + 8, note),
    );
  }

  const capacity = Math.floor((maxHeight - top - 7) / metrics.row);
  const rows = paxosRows(paxos).slice(0, capacity);
  rows.forEach(({ name, short, ballot, value }, index) => {
    const y = top + (index + 0.5) * metrics.row;
    const nameStyle = { size: metrics.name, weight: 600, fill: "muted" };
    if (!mini) marks.push(label(name, pad, y, nameStyle));
    // On a mini card, only the first row is beside the piece.
    let x = mini
      ? index === 0
        ? piece + 7
        : pad
      : pad + Math.max(4.6 * metrics.name, textWidth(name, nameStyle)) + 4;
    const chip = ballot && numberChip(formatBallot(ballot, servers), ballot.round, metrics.chip);
    if (mini && short) {
      const shortStyle = { ...nameStyle, size: 12 };
      const left = index === 0 ? x - 2 : x;
      const right = left + textWidth(short, shortStyle) + 2;
      if (right + (chip?.box.width ?? 0) <= width - 1) {
        marks.push(label(short, left, y, shortStyle));
        x = right;
      }
    }
    if (chip) {
      marks.push(at(x, y - chip.box.height / 2, chip.marks));
      x += chip.box.width + 3;
    }
    const style = { size: metrics.value, weight: 700, fill: "text", mono: true };
    const room = width - pad - x;
    if (value === null) {
      if (!ballot)
        marks.push(label("–", mini ? width - 40 : x + 4, y, { ...style, fill: "muted" }));
    } else if (ballot) {
      const fitted = textWidth(value, style) <= room ? style : { ...style, size: 12 };
      marks.push(label(ellipsize(value, room, fitted), width - pad, y, fitted, "end"));
    } else {
      const text = ellipsize(value, room - 30, { size: 12, weight: 700, fill: "text" });
      marks.push(at(x, y - 10, flag(text, "ok", "check").marks));
    }
  });

  const height = Math.max(mini ? 42 : 0, top + rows.length * metrics.row + (mini ? 3 : 4));
  const frame = cardFrame(width, height, size, paxos.up ? "up" : "down");
  const flagMarks = flagRow(flags, width - pad, -OVERHANG, width - piece - 2 * pad);
  return { ...frame, marks: [...frame.marks, ...marks, ...flagMarks] };
}
