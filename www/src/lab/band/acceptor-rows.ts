// The band's table for Paxos: the promise and the accepted proposal of each acceptor.
import type { Ballot, ServerFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { formatBallot } from "../../stage/ensemble/paxos-figure";
import { numberChip } from "../../stage/pieces/chip";
import { at, type Mark, type Size } from "../../stage/pieces/marks";
import { ellipsize, label, type TextStyle } from "../../stage/pieces/text";
import { HEADING, HEADING_HEIGHT, NOTE, rowHead, rowPitch } from "./rows";
import { listedServers } from "./size";

const VALUE: TextStyle = { size: 13, weight: 700, fill: "text", mono: true };
const PROMISED_X = 84;
const ACCEPTED_X = 168;
const VALUE_X = ACCEPTED_X + 58;

function ballotAt(x: number, ballot: Ballot | null, servers: readonly ServerFrame[]): Mark {
  if (!ballot) return label("–", x, 0, NOTE);
  const { marks, box } = numberChip(formatBallot(ballot, servers), ballot.round, 12);
  return at(x, -box.height / 2, marks);
}

function state({ paxos }: ServerFrame, servers: readonly ServerFrame[], width: number): Mark[] {
  if (!paxos?.up) return [label(t("stage.server.down"), PROMISED_X, 0, NOTE)];
  const { promised, accepted } = paxos.up;
  const value = accepted ? ellipsize(`"${accepted.value}"`, width - VALUE_X, VALUE) : "";
  return [
    ballotAt(PROMISED_X, promised, servers),
    ballotAt(ACCEPTED_X, accepted?.ballot ?? null, servers),
    label(value, VALUE_X, 0, VALUE),
  ];
}

/** The heading, and then one group of marks per acceptor. */
export function drawAcceptors(servers: readonly ServerFrame[], space: Size): Mark[][] {
  const acceptors = listedServers(servers);
  const pitch = rowPitch(acceptors.length, space);
  const y = HEADING_HEIGHT / 2 - 2;
  const heading = [
    label(t("band.acceptors"), 0, y, HEADING),
    label(t("stage.paxos.promised"), PROMISED_X, y, NOTE),
    label(t("stage.paxos.accepted"), ACCEPTED_X, y, NOTE),
  ];
  const rows = acceptors.map((server, index) => [
    at(0, HEADING_HEIGHT + (index + 0.5) * pitch, [
      rowHead(server, pitch),
      ...state(server, servers, space.width),
    ]),
  ]);
  return [heading, ...rows];
}
