// A card's picture of Paxos: the active proposers and learners, and the state of each acceptor.
import { serverHost } from "../../src/engine/model/hosts";
import type { Picture } from "../../src/engine/model/picture/picture";
import type { PaxosFrame, ServerFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { COVER } from "../../src/course/stories/cards";
import { inRow } from "../../src/stage/ensemble/figure-rows";
import { ballotChip, type PaxosRow, paxosRows } from "../../src/stage/ensemble/paxos-figure";
import { flag } from "../../src/stage/pieces/chip";
import { at, type Mark, type Piece, sized } from "../../src/stage/pieces/marks";
import { box } from "../../src/stage/pieces/outlines";
import { pieceOf } from "../../src/stage/pieces/server";
import type { CoverState } from "./cover-states";
import { CENTER, CODE, link, MUTED, notesAt, spread, textPiece } from "./drawing";

type Process = ServerFrame & { paxos: PaxosFrame };

const ACTORS_MAX = 2;
const CARD_WIDTH = 144;
const DUEL_NOTES_WIDTH = 58;

export function drawPaxos({ picture, named }: CoverState): Mark[] {
  const { servers } = picture;
  const processes = servers.filter((server): server is Process => server.paxos !== undefined);
  const acceptors = processes.filter(({ paxos }) => paxos.acceptor);
  const others = processes.filter(({ paxos }) => !paxos.acceptor);
  const active = new Set([
    ...others.filter(({ paxos }) => named.has(paxos.name)),
    ...others.filter((other) => actorNotes(other, servers).length > 0),
  ]);
  const actors = [...active].slice(0, ACTORS_MAX).sort((a, b) => a.sid - b.sid);

  const pitch = Math.min(44, (COVER.height - 12) / acceptors.length);
  const left = actors.length === 1 ? 158 : CENTER.x - CARD_WIDTH / 2;
  const yOf = (acceptor: Process): number =>
    spread(CENTER.y, pitch, acceptors.indexOf(acceptor), acceptors.length);
  const cards = acceptors.map((acceptor) =>
    at(left, yOf(acceptor), acceptorCard(acceptor, servers, pitch - 4)),
  );

  // As on the stage, two rivals have the acceptors between them.
  const figures = actors.flatMap((actor, index): Mark[] => {
    const isDuel = actors.length > 1;
    const x = isDuel ? spread(CENTER.x, COVER.width - DUEL_NOTES_WIDTH - 8, index, 2) : 92;
    const place = { x, y: isDuel ? CENTER.y - 22 : CENTER.y };
    const notes = actorNotes(actor, servers);
    const links = acceptors
      .filter((acceptor) => areLinked(actor, acceptor, picture))
      .map((acceptor) => {
        const end = { x: left + index * CARD_WIDTH, y: yOf(acceptor) };
        return { ...link(place, end), width: 4 };
      });
    const narrowed = notes.map((note) => shrunkTo(DUEL_NOTES_WIDTH, note));
    return [
      ...links,
      at(place.x, place.y, pieceOf(actor, 42).marks),
      isDuel ? notesAt(place, 24, "below", narrowed) : notesAt(place, 24, "left", notes),
    ];
  });
  return [...figures, ...cards];
}

function areLinked(a: Process, b: Process, { ensemble }: Picture): boolean {
  const hosts = [serverHost(a.sid), serverHost(b.sid)];
  return (
    ensemble?.links.some(({ from, to }) => hosts.includes(from) && hosts.includes(to)) ?? false
  );
}

function shrunkTo(width: number, { marks, box: size }: Piece): Piece {
  const scale = Math.min(1, width / size.width);
  const content = at(-size.x * scale, -size.y * scale, marks, { scale });
  return sized(size.width * scale, size.height * scale, [content]);
}

/** The origin is the middle of the left edge. */
function acceptorCard(acceptor: Process, servers: readonly ServerFrame[], height: number): Mark[] {
  const d = box(0, -height / 2, CARD_WIDTH, height, height / 4);
  const state = shrunkTo(CARD_WIDTH - height - 6, inRow(stateOf(acceptor, servers), 4));
  return [
    { d, fill: "surface", stroke: "peg" },
    at(height / 2, -1, pieceOf(acceptor, height - 7).marks),
    at(height + 1, -state.box.height / 2, state.marks),
  ];
}

function actorNotes(actor: Process, servers: readonly ServerFrame[]): Piece[] {
  const { up } = actor.paxos;
  const notes = stateOf(actor, servers);
  if (typeof up?.reading === "object") notes.unshift(textPiece(t("stage.paxos.read"), MUTED));
  if (up?.stage === "Refused") notes.push(flag(t("stage.paxos.stage.Refused"), "fault"));
  if (up?.reading === "Asking" || up?.reading === "Failed") {
    notes.push(flag(t(`stage.paxos.reading.${up.reading}`), "fault"));
  }
  return notes;
}

/** The first ballot with a value, or else the ballot that the process has promised or prepared. */
function stateOf({ paxos }: Process, servers: readonly ServerFrame[]): Piece[] {
  const rows = paxosRows(paxos);
  const row: PaxosRow | undefined =
    rows.find(({ value }) => value !== null) ?? rows.find(({ ballot }) => ballot);
  if (!row) return [];

  const { name, ballot, value } = row;
  const parts = ballot ? [ballotChip(ballot, servers)] : [];
  if (value !== null) parts.push(textPiece(`"${value}"`, { ...CODE, size: 15 }));
  else if (paxos.acceptor) parts.push(textPiece(name, MUTED));
  return parts;
}
