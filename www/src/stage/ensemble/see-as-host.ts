// The ensemble as one host believes it to be. It uses only that host's state and the messages that
// the host has received.
import type { ClientFrame, Host, ServerState } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { called, serverHost, sidOf } from "../../engine/model/hosts";
import type { Heard } from "../../engine/model/record/record-tracks";
import type { Picture } from "../../engine/model/picture/picture";
import { flag } from "../pieces/chip";
import { client as pawn } from "../pieces/client";
import type { Box, Mark } from "../pieces/marks";
import { messageName } from "../pieces/message";
import { disc } from "../pieces/outlines";
import { serverPiece, type ServerLook } from "../pieces/server";
import { label } from "../pieces/text";
import { textLine } from "./figure-rows";
import { cropped, grown, union } from "./geometry";
import { cellItem } from "./host-items";
import { cellOf, type Layout } from "./layout";
import { areasOf } from "./layout/cell";
import type { Item } from "./scene-items";
import { trackBetween, trackPath } from "./link-routes";

/** The picture without other hosts' facts. The host's own figure is drawn from it. */
export function ownPicture(picture: Picture, host: Host): Picture {
  const believed = (client: ClientFrame): ClientFrame => ({
    ...client,
    expired_unaware: false,
    claims: client.claims.map(({ verb, resource, path, held }) => ({ verb, resource, path, held })),
  });
  return {
    ...picture,
    servers: picture.servers.filter(({ sid }) => serverHost(sid) === host),
    clients: picture.clients.filter((client) => client.host === host).map(believed),
    // A session's deadline is on the leader, so a client cannot see its own.
    deadlines: picture.deadlines.filter((one) => one.host === host && one.kind !== "session"),
    flights: [],
    deliveredVoteAge_us: undefined,
    pulses: () => [],
    cuts: [],
    faults: null,
    ensemble: null,
    broken: [],
    ending: null,
  };
}

/** The role in which a server believes a peer to be, if it has a belief. */
export function believedLook(
  up: ServerState | null | undefined,
  sid: number,
): ServerLook | undefined {
  if (up?.leader === sid) return "Leading";
  if (up?.learners.some((learner) => learner.sid === sid)) return "Following";
  return up?.role === "Looking" ? up.tally.find(({ voter }) => voter === sid)?.state : undefined;
}

function lastWords({ message }: Heard): string {
  if (!message) return "";
  if (message.ballot !== null) return t("stage.belief.voted", { server: `S${message.ballot}` });
  // The full name does not fit below a server on a phone.
  if (message.kind === "connectResponse") return t("stage.belief.handshake");
  return [messageName(message), message.zxid && formatZxid(message.zxid)].filter(Boolean).join(" ");
}

const ageText = (age_us: number): string =>
  t("stage.belief.age", {
    time: `${age_us < 1e7 ? (age_us / 1e6).toFixed(1) : Math.floor(age_us / 1e6)} s`,
  });

/**
 * The other hosts, each with the age and content of its last message, and the believed
 * connections. A client that is unknown to the host appears only if it is `named`.
 */
export function beliefs(
  layout: Layout,
  picture: Picture,
  host: Host,
  named: ReadonlySet<Host> | undefined,
): { items: Item[]; links: Mark[] } {
  const up = picture.servers.find(({ sid }) => serverHost(sid) === host)?.up;
  const own = picture.clients.find((client) => client.host === host);
  const size = layout.metrics.piece;
  const style = { size: 12, weight: 600, fill: "muted" };
  const links: Mark[] = [];
  const items = [...layout.servers.keys(), ...layout.clients.keys()].flatMap((peer): Item[] => {
    const cell = cellOf(layout, peer);
    const sid = sidOf(peer);
    const heard = picture.heard(host, peer);
    if (peer === host || !cell || (sid === null && !heard && !named?.has(peer))) return [];
    const isOwnServer = own?.state === "Connected" && own.server === sid;
    const look = sid === null ? undefined : isOwnServer ? "Plain" : believedLook(up, sid);
    const track = look && look !== "Looking" && trackBetween(layout, host, peer);
    if (track)
      links.push({ d: trackPath(track), stroke: "line", width: 5, dash: "0.1 12", cap: "round" });

    const name =
      picture.clients.find((one) => one.host === peer)?.name.toUpperCase() ??
      called(peer, picture.servers);
    const scale = layout.metrics.pawn;
    const unknown: Mark[] = [
      { d: disc(size * 0.44), fill: "board", stroke: "line", width: 2.5, dash: "9 7" },
      label(
        `${name}?`,
        0,
        0,
        { size: Math.max(12, size * 0.26), weight: 800, fill: "muted" },
        "middle",
      ),
    ];
    const piece =
      sid === null ? heard && pawn({ name, scale }) : look && serverPiece({ id: sid, look, size });
    const texts = heard
      ? [ageText(picture.at_us - heard.at_us), lastWords(heard)]
      : [t("stage.belief.never")];
    const [status = null, ...notes] = texts.filter(Boolean).map((text, index) => ({
      topic: "belief",
      forms: [
        ...(heard && index === 0 ? [flag(text, "neutral", "clock")] : []),
        textLine(text, style, cell.notes.width, 15),
      ],
    }));
    const marks = piece ? [{ marks: piece.marks, alpha: 0.85 }] : unknown;
    // The second line takes the place of the column, which the host cannot know.
    const column = cell.status && cell.column;
    const slots = column ? { ...cell, notes: union([column, cell.notes]) } : cell;
    const role = look && look !== "Plain" ? look.toUpperCase() : "";
    return [
      {
        ...cellItem(peer, slots, { piece: marks, status, notes }),
        name: [name, role, ...texts].filter(Boolean).join(t("stage.name.separator")),
      },
    ];
  });
  return { items, links };
}

/** The pool of light around the host whose view is shown. */
export function lightAround(layout: Layout, host: Host): Box | undefined {
  const cell = cellOf(layout, host);
  if (!cell) return undefined;
  const padded = grown(union([...areasOf(cell), grown(cell.zone, cell.zone.width / 8)]), 2);
  const light = cropped(padded, layout, 1);
  if (layout.shape !== "rows") return light;

  // Rows leave little room between them, and the light must not cover their text.
  const others = [...layout.servers.values(), ...layout.clients.values()]
    .filter((other) => other !== cell)
    .map((other) => union(areasOf(other)));
  const above = others.filter(({ y }) => y < cell.anchor.y).map(({ y, height }) => y + height);
  const below = others.filter(({ y }) => y > cell.anchor.y).map(({ y }) => y);
  const top = Math.max(light.y, ...above);
  return { ...light, y: top, height: Math.min(light.y + light.height, ...below) - top };
}
