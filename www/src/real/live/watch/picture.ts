// The picture of a watched ensemble: roles, zxids and silences, and nothing else.
import type { Role, Sid } from "../../../engine/types";
import { serverHost } from "../../../engine/model/hosts";
import type { Picture, ShownServer } from "../../../engine/model/picture/picture";
import { formatZxid } from "../../../i18n/format";
import { t } from "../../../i18n/t.svelte";
import { inRow, textLine } from "../../../stage/ensemble/figure-rows";
import type { Note } from "../../../stage/ensemble/notes";
import type { Overlay } from "../../../stage/ensemble/scene-items";
import type { FigureContent } from "../../../stage/ensemble/server-figure";
import { zxidChip } from "../../../stage/pieces/chip";
import { FOOTER } from "../stage/footer";
import { BLANK_PICTURE, BLANK_STATE } from "../stage/picture";
import { parseZxid } from "../status-types";
import { isMode, type Watched, type WatchedServer } from "./watched-types";
import { explainState, nameOf, stateName } from "./wording";

const ROLES: Partial<Record<WatchedServer["state"], Role>> = {
  leader: "Leading",
  follower: "Following",
  observer: "Observing",
  standalone: "Standalone",
};
/** The stage tells servers apart by their ids. Those without one get a number from here on. */
const FIRST_STAND_IN = 2 ** 40;
const NOTE = { size: 12, weight: 700, fill: "text" };

/** The id under which the stage and the selection know a server. */
export function sidOf(server: WatchedServer, { servers }: Watched): Sid {
  const isFirstWithId = servers.find(({ id }) => id === server.id) === server;
  return server.id !== null && isFirstWithId ? server.id : FIRST_STAND_IN + servers.indexOf(server);
}

export const serverWith = (sid: Sid, watched: Watched): WatchedServer | undefined =>
  watched.servers.find((server) => sidOf(server, watched) === sid);

export function watchedPicture(watched: Watched): Picture {
  const servers = watched.servers.map((server) => serverFrame(server, watched));
  return { ...BLANK_PICTURE, servers: servers.sort((a, b) => a.sid - b.sid), isWatched: true };
}

function serverFrame(server: WatchedServer, watched: Watched): ShownServer {
  const { state, epoch, observer } = server;
  const role = ROLES[state];
  const leader = watched.servers.find(({ address }) => address === watched.leader);
  // A server does not name its leader. Only its epoch links it to one.
  const isInEpoch = leader !== undefined && leader !== server && epoch === watched.epoch;
  const up = role && {
    ...BLANK_STATE,
    role,
    leader: isInEpoch ? sidOf(leader, watched) : null,
    epochs: { accepted: epoch ?? 0, current: epoch ?? 0 },
  };
  return {
    sid: sidOf(server, watched),
    observer,
    up: up ?? null,
    disk: "idle",
    log: [],
    earlier: 0,
    log_index: 0,
    paused: false,
    isUnknown: true,
    observation: { name: stateName(state), text: explainState(state) },
  };
}

export function watchedOverlay(watched: Watched): Overlay {
  const serverAt = (host: string | undefined): WatchedServer | undefined =>
    watched.servers.find((server) => serverHost(sidOf(server, watched)) === host);

  return {
    content(content, { sid }) {
      const server = serverWith(sid, watched);
      return server ? figureOf(server, content) : content;
    },
    notes(host, notes, { width }) {
      const server = serverAt(host);
      return server ? notesOf(server, width) : notes;
    },
    refine: (scene) => ({
      ...scene,
      hosts: scene.hosts.map((item) => {
        const server = serverAt(item.host);
        return server ? { ...item, name: accessibleName(server) } : item;
      }),
    }),
  };
}

/** A server without a role is drawn neither as LOOKING nor as DOWN, because both are guesses. */
function figureOf({ id, state, epoch }: WatchedServer, content: FigureContent): FigureContent {
  const hidden = [
    ...content.hidden,
    "logs" as const,
    ...(epoch === null ? ["epochs" as const] : []),
  ];
  const figure: FigureContent = { ...content, sid: id ?? "?", hidden };
  if (ROLES[state]) return figure;
  if (isMode(state)) return { ...figure, look: "Plain", word: stateName(state) };
  return { ...figure, look: "Off", word: t("watch.noAnswer") };
}

function notesOf({ state, zxid, lag, address }: WatchedServer, width: number): Note[] {
  const forms = [];
  if (!isMode(state)) forms.push([textLine(stateName(state), NOTE, width)]);
  if (zxid !== null) {
    const chip = zxidChip(parseZxid(zxid));
    forms.push([inRow([textLine("zxid", FOOTER), chip], 2), chip]);
  }
  if (lag) forms.push([textLine(t("watch.behind", { count: lag }), NOTE, width)]);

  const port = address.slice(address.lastIndexOf(":"));
  const host = address.slice(0, -port.length);
  const shortHost = textLine(host, FOOTER, width - textLine(port, FOOTER).box.width);
  forms.push([textLine(address, FOOTER), inRow([shortHost, textLine(port, FOOTER)], -4)]);
  return forms.map((pieces) => ({ topic: "host", forms: pieces }));
}

function accessibleName(server: WatchedServer): string {
  const { id, state, epoch, zxid, lag, address } = server;
  const parts = [
    nameOf(server),
    !isMode(state) && t("watch.noAnswer"),
    stateName(state),
    epoch !== null && `epoch ${epoch}`,
    zxid !== null && `zxid ${formatZxid(parseZxid(zxid))}`,
    lag && t("watch.behind", { count: lag }),
    id !== null && address,
  ];
  return parts.filter(Boolean).join(t("stage.name.separator"));
}
