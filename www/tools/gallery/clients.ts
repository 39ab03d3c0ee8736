// A card's picture of one or two clients: their connections, their last calls and the results.
import { serverHost } from "../../src/engine/model/hosts";
import type { CallFrame, ClientFrame } from "../../src/engine/types";
import { t } from "../../src/i18n/t.svelte";
import { COVER } from "../../src/course/stories/cards";
import { isAbsence } from "../../src/stage/ensemble/client-figure";
import { formatOperation } from "../../src/stage/logs/entries";
import { flag } from "../../src/stage/pieces/chip";
import { client as pawn, clientLook } from "../../src/stage/pieces/client";
import { at, type Mark, type Piece, type Point } from "../../src/stage/pieces/marks";
import { textWidth } from "../../src/stage/pieces/text";
import { activityOf } from "../../src/stage/znodes/client-activity";
import { clientName } from "../../src/stage/znodes/labels";
import type { CoverState } from "./cover-states";
import { CENTER, CODE, link, MARGIN, MUTED, notesAt, serverAt, spread, textPiece } from "./drawing";

const CLIENTS_MAX = 2;
const SERVER_X = 40;
const CLIENT_X = 120;
const NOTES_OFFSET = 32;
const NOTES_WIDTH = COVER.width - CLIENT_X - NOTES_OFFSET - MARGIN;

export const namedClients = ({ picture, named }: CoverState): ClientFrame[] =>
  picture.clients.filter((client) => named.has(clientName(client)));

export function drawClients(state: CoverState): Mark[] {
  const { servers, cuts } = state.picture;
  const callers = state.picture.clients.filter(({ done }) => done.at(-1)?.path);
  const sids = servers.map(({ sid }) => sid);
  const clients = [...new Set([...namedClients(state), ...callers])]
    .slice(0, CLIENTS_MAX)
    .sort((a, b) => sids.indexOf(a.server ?? 0) - sids.indexOf(b.server ?? 0));
  const pitch = Math.min(44, (COVER.height - 14) / sids.length);
  const serverPlace = (sid: number): Point => ({
    x: SERVER_X,
    y: spread(CENTER.y + 3, pitch, sids.indexOf(sid), sids.length),
  });

  const marks = clients.flatMap((client, index) => {
    const { host, server } = client;
    const place = { x: CLIENT_X, y: spread(CENTER.y + 3, 68, index, clients.length) };
    const figure = [
      clientAt(place, client, clients.length > 1 ? 0.85 : 1.1, state),
      notesAt(place, NOTES_OFFSET, "right", lastActivity(client, NOTES_WIDTH)),
    ];
    if (server === null) return figure;
    const ends = [host, serverHost(server)];
    const isCut = cuts.some(({ from, to }) => ends.includes(from) && ends.includes(to));
    return [link(place, serverPlace(server), isCut || client.state !== "Connected"), ...figure];
  });
  return [
    ...marks,
    ...servers.map((one) => serverAt(serverPlace(one.sid), one, pitch * 0.8, state)),
  ];
}

export function clientAt(
  { x, y }: Point,
  client: ClientFrame,
  scale: number,
  { picture }: CoverState,
): Mark {
  const look = clientLook(client, picture.running.get(client.host));
  return at(x, y, pawn({ name: clientName(client), ...look, scale }).marks);
}

/** Returns the lines that say what a client saw last. `room` is their greatest width. */
export function lastActivity(client: ClientFrame, room: number): Piece[] {
  const { state, expired_unaware } = client;
  if (expired_unaware) return [flag(t("stage.client.Expired"), "viewer")];

  const last = activityOf(client).at(-1);
  const hasFailed = last && "call" in last && last.call.result !== "OK";
  if (state !== "Connected" && !hasFailed) return [flag(t(`stage.client.${state}`), "fault")];
  if (!last) return [];
  if ("notification" in last) return [flag(last.notification.event, "neutral")];

  const { op, path } = last.call;
  const forms = [formatOperation(last.call), formatOperation({ op, path })];
  const fitting = forms.find((form) => textWidth(form, CODE) <= room);
  const request = textPiece(fitting ?? formatOperation({ op, path: null }), CODE, room);
  return [request, resultOf(last.call, room)];
}

function resultOf(call: CallFrame, room: number): Piece {
  const { op, result, found } = call;
  if (result === null) return flag(t("stage.call.pendingShort"), "neutral", "wait");
  if (isAbsence(call)) return textPiece(t("stage.read.absent"), MUTED);
  if (result !== "OK") return flag(result, "violation");
  if (found === null) return flag("OK", "ok", "check");
  const text = op === "get" ? `"${found}"` : found || "[]";
  return textPiece(`→ ${text}`, { ...CODE, size: 15, fill: "m-client" }, room);
}
