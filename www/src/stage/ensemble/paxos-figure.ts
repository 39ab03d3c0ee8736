// A Paxos process on the stage: its piece, an acceptor's promise and accepted proposal, and what has
// been reported to a proposer.
import type { BallotFrame, Ballot, PaxosFrame, Proposal, ServerFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { called, serverHost } from "../../engine/model/hosts";
import { at, type Mark, type Piece, type Size } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { ballotText, proposerChip, proposerLook } from "../pieces/proposer-colors";
import { paxosPiece } from "../pieces/server";
import { countDots } from "../pieces/slot";
import { ellipsize, label, textWidth } from "../pieces/text";
import { inRow, textLine } from "./figure-rows";
import type { Metrics } from "./layout/sizes";
import type { PaxosRole } from "./layout/types";
import type { Note } from "./notes";
import type { Figure, FigureStyle } from "./server-figure";

export const paxosRole = ({ acceptor, proposer }: PaxosFrame): PaxosRole =>
  acceptor ? (proposer ? "peer" : "acceptor") : proposer ? "proposer" : "learner";

export const proposerOf = ({ proposer }: Ballot, servers: readonly ServerFrame[]): string =>
  called(serverHost(proposer), servers);

export const formatBallot = (ballot: Ballot, servers: readonly ServerFrame[]): string =>
  ballotText({ round: ballot.round, proposer: proposerOf(ballot, servers) });

export const ballotChip = (ballot: Ballot, servers: readonly ServerFrame[], size?: number): Piece =>
  proposerChip(formatBallot(ballot, servers), proposerOf(ballot, servers), size);

/** A name with a ballot, a value or both. Small figures show `short`. */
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
  if (!up) return t("stage.server.down");
  if (up.reading === "Asking" || up.reading === "Failed")
    return t(`stage.paxos.reading.${up.reading}`);
  return proposer && up.stage !== "Idle" ? t(`stage.paxos.stage.${up.stage}`) : "";
}

const TILE_WIDTH = 168;
const MUTED = { size: 12, weight: 600, fill: "muted" };

const quoted = (value: string | null): string => (value === null ? "" : `"${value}"`);

/** A row as a tile in the color of its proposer, or as an empty socket. */
function stateTile(
  row: PaxosRow,
  servers: readonly ServerFrame[],
  size: Size,
  font: number,
): Mark[] {
  const { name, short = name, ballot, value } = row;
  const d = box(0, 0, size.width, size.height, 6);
  const centered = (forms: string[], fill: string, middle = size.height / 2): Mark => {
    const style = { size: font, weight: 700, fill };
    const room = size.width - 6;
    const text = forms.find((form) => textWidth(form, style) <= room) ?? forms.at(-1) ?? "";
    return label(ellipsize(text, room, style), size.width / 2, middle, style, "middle");
  };
  if (!ballot) {
    const forms = [t("stage.paxos.empty", { name }), `${name} –`, `${short} –`, "–"];
    return [{ d, fill: "holec", stroke: "edge" }, centered(forms, "muted")];
  }

  const number = formatBallot(ballot, servers);
  const content = `${number} ${quoted(value)}`.trim();
  const hasTwoLines = value !== null && size.height > 3 * font;
  const texts = hasTwoLines
    ? [
        centered([number], "cell-ink", 0.3 * size.height),
        centered([quoted(value)], "cell-ink", 0.7 * size.height),
      ]
    : [centered([`${name} ${content}`, `${short} ${content}`, content], "cell-ink")];
  const { fill, lip } = proposerLook(proposerOf(ballot, servers));
  return [{ d, fill: lip, dy: 2 }, { d, fill, stroke: "cell-ink", width: 1 }, ...texts];
}

/** An acceptor's promise, and then its accepted proposal. The origin is the top left corner. */
export function acceptorColumn(
  paxos: PaxosFrame,
  servers: readonly ServerFrame[],
  slot: Size,
  { tile, line, font }: Metrics,
): Mark[] {
  const isStacked = slot.height >= 2 * tile;
  // A slot of three lines gives two of them to the accepted proposal.
  const extra = slot.height >= 3 * line ? line : 0;
  const half = isStacked
    ? { ...slot, height: (slot.height - extra) / 2 }
    : { ...slot, width: slot.width / 2 };
  const width = Math.min(TILE_WIDTH, half.width - 4);
  const height = Math.min(tile, half.height - 3);
  return paxosRows(paxos)
    .slice(0, 2)
    .map((row, index) => {
      const x = (half.width - width) / 2 + (isStacked ? 0 : index * half.width);
      const y = (half.height - height) / 2 + (isStacked ? index * half.height : 0);
      const size = { width, height: height + index * extra };
      const marks = stateTile(row, servers, size, Math.max(12, font - 1));
      return at(x, y, marks, { result: { name: `card ${index}`, box: { x: 0, y: 0, ...size } } });
    });
}

function rowNote(row: PaxosRow, servers: readonly ServerFrame[], style: FigureStyle): Note {
  const { name, ballot, value } = row;
  const { metrics, width } = style;
  const chip = ballot ? [ballotChip(ballot, servers, 12)] : [];
  const code = { size: metrics.font, weight: 700, fill: "text", mono: true };
  const room = width - (chip[0]?.box.width ?? 0) - 2;
  const content = [...chip, ...(value === null ? [] : [textLine(quoted(value), code, room)])];
  return {
    topic: "host",
    forms: [inRow([textLine(name, MUTED), ...content], 2), inRow(content, 2)],
  };
}

/** The proposer's own value until it proposes one, and struck out if it had to adopt another. */
function wantedNote({ up }: PaxosFrame, row: BallotFrame | undefined, room: number): Note[] {
  const wanted = row?.wanted ?? null;
  if (wanted === null || !up || up.proposal?.value === wanted) return [];
  if (!up.proposal) {
    const text = t("stage.paxos.wants", { value: quoted(wanted) });
    return up.stage === "Done" ? [] : [{ topic: "host", forms: [textLine(text, MUTED, room)] }];
  }

  const { marks, box: size } = textLine(quoted(wanted), { ...MUTED, mono: true }, room);
  const strike = { d: `M1 ${size.height / 2}H${size.width - 1}`, stroke: "muted", width: 1.2 };
  const value = { marks: [...marks, strike], box: size };
  const named = inRow([textLine(t("stage.paxos.wanted"), MUTED), value], 2);
  return [{ topic: "host", forms: [named, value] }];
}

/** The answers that a proposer has counted in its current phase. */
function answersNote({ up }: PaxosFrame, servers: readonly ServerFrame[]): Note[] {
  if (!up || !["Preparing", "Ready", "Accepting", "Done"].includes(up.stage)) return [];
  const phase = up.stage === "Accepting" || up.stage === "Done" ? "accepted" : "promised";
  const names = up.counted.map((sid) => called(serverHost(sid), servers).replace(/^A/, ""));
  const dots = countDots(names, up.need, up.stage === "Ready" || up.stage === "Done");
  return [
    { topic: "tally", forms: [inRow([dots, textLine(t(`stage.paxos.${phase}`), MUTED)], 3)] },
  ];
}

/** What the acceptors have reported with the promises that a proposer has counted. */
function reportNotes(row: BallotFrame | undefined, servers: readonly ServerFrame[]): Note[] {
  const reports = (row?.promised_by ?? []).map((sid) => ({
    acceptor: called(serverHost(sid), servers),
    reported: row?.responses.find((one) => one.sid === sid)?.reported,
  }));
  return reports.flatMap(({ acceptor, reported }): Note[] => {
    if (!reported) return [];
    const proposal = `${formatBallot(reported.ballot, servers)} ${quoted(reported.value)}`;
    const isAdopted = row?.adopted === true && row.value === reported.value;
    const style = isAdopted ? { ...MUTED, weight: 800, fill: "text" } : MUTED;
    const texts = [t("stage.paxos.reported", { acceptor, proposal }), `${acceptor}: ${proposal}`];
    return [{ topic: "host", forms: texts.map((text) => textLine(text, style)) }];
  });
}

export function paxosFigure(
  { sid, paxos, paused }: ServerFrame & { paxos: PaxosFrame },
  servers: readonly ServerFrame[],
  ballots: readonly BallotFrame[],
  style: FigureStyle,
): Figure {
  const { metrics, width } = style;
  const piece = paxosPiece(paxos, metrics.piece, paused);

  const role = t(`stage.paxos.role.${paxosRole(paxos)}`);
  const activity = paxosActivity(paxos);
  const heading = { size: metrics.font, weight: 800, fill: paxos.up ? "text" : "muted" };
  const isPlainAcceptor = paxos.acceptor && !paxos.proposer && !activity;
  const forms = [textLine(activity || role, heading, isPlainAcceptor ? Infinity : width)];

  const rows = paxosRows(paxos)
    .slice(paxos.acceptor ? 2 : 0)
    .filter(({ ballot, value }) => ballot !== null || value !== null);
  const round = paxos.up?.ballot?.round;
  const own = ballots.findLast(({ ballot }) => ballot.proposer === sid && ballot.round === round);
  return {
    piece: piece.marks,
    // An acceptor's name and tiles also say its role.
    status: { topic: "host", forms, isOptional: isPlainAcceptor },
    notes: [
      ...rows.map((row) => rowNote(row, servers, style)),
      ...wantedNote(paxos, own, width),
      ...(paxos.up?.stage === "Done" ? [] : reportNotes(own, servers)),
      ...answersNote(paxos, servers),
    ],
  };
}
