// A card's picture of Paxos: the active proposers and learners, and the state of each acceptor.
import { serverHost } from "../../src/engine/model/hosts";
import type { PaxosFrame, ServerFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { COVER } from "../../src/course/stories/cards";
import { inRow } from "../../src/stage/ensemble/figure-rows";
import { formatBallot, type PaxosRow, paxosRows } from "../../src/stage/ensemble/paxos-figure";
import { flag, numberChip } from "../../src/stage/pieces/chip";
import { at, type Mark, type Piece, type Point } from "../../src/stage/pieces/marks";
import { pieceOf } from "../../src/stage/pieces/server";
import type { CoverMoment } from "./cover-moments";
import { CENTER, CODE, link, MUTED, notesAt, spread, textPiece } from "./drawing";

type Process = ServerFrame & { paxos: PaxosFrame };

const ACTORS_MAX = 2;

export function drawPaxos({ picture, named }: CoverMoment): Mark[] {
  const { servers, ensemble } = picture;
  const processes = servers.filter((server): server is Process => server.paxos !== undefined);
  const acceptors = processes.filter(({ paxos }) => paxos.acceptor);
  const others = processes.filter(({ paxos }) => !paxos.acceptor);
  const active = new Set([
    ...others.filter(({ paxos }) => named.has(paxos.name)),
    ...others.filter((other) => actorNotes(other, servers).length > 0),
  ]);
  const actors = [...active].slice(0, ACTORS_MAX).sort((a, b) => a.sid - b.sid);

  const pitch = Math.min(44, (COVER.height - 12) / acceptors.length);
  const places = new Map<string, Point>();
  const figures: Mark[] = [];
  for (const [index, actor] of actors.entries()) {
    const place = { x: 98, y: spread(CENTER.y, 68, index, actors.length) };
    places.set(serverHost(actor.sid), place);
    figures.push(at(place.x, place.y, pieceOf(actor, 42).marks));
    figures.push(notesAt(place, 24, "left", actorNotes(actor, servers)));
  }
  for (const [index, acceptor] of acceptors.entries()) {
    const x = actors.length > 0 ? 180 : 120;
    const place = { x, y: spread(CENTER.y, pitch, index, acceptors.length) };
    places.set(serverHost(acceptor.sid), place);
    figures.push(at(place.x, place.y, pieceOf(acceptor, Math.min(38, pitch)).marks));
    figures.push(notesAt(place, 22, "right", [inRow(stateOf(acceptor, servers), 4)]));
  }

  const links = (ensemble?.links ?? []).flatMap(({ from, to }) => {
    const start = places.get(from);
    const end = places.get(to);
    return start && end ? { ...link(start, end), width: 4 } : [];
  });
  return [...links, ...figures];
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
  const parts = ballot ? [numberChip(formatBallot(ballot, servers), ballot.round)] : [];
  if (value !== null) parts.push(textPiece(`"${value}"`, { ...CODE, size: 15 }));
  else if (paxos.acceptor) parts.push(textPiece(name, MUTED));
  return parts;
}
