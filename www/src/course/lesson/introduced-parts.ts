// Limits the stage to the parts that a lesson has introduced, and adds a step's labels.
import type { ClientFrame, Host, QuorumKind } from "../../engine/types";
import { called, serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { flag } from "../../stage/pieces/chip";
import { isGroup, type Mark, type Piece, sized } from "../../stage/pieces/marks";
import { box } from "../../stage/pieces/outlines";
import { label, textWidth } from "../../stage/pieces/text";
import type { Tally } from "../../stage/ensemble/dock/content";
import { grown, outline } from "../../stage/ensemble/geometry";
import { topicBoxes } from "../../stage/ensemble/hit-test";
import { slotOf } from "../../stage/ensemble/layout";
import type { StagePart } from "../../stage/ensemble/detail-levels";
import { noteOf, placeBeside } from "../../stage/ensemble/flag-placement";
import type { Placed } from "../../stage/ensemble/label-placement";
import type { Scene } from "../../stage/ensemble/scene-items";
import type { Overlay } from "../../stage/ensemble/scene";
import { trackBetween, trackPath } from "../../stage/ensemble/link-routes";
import { type Part, showsTimers } from "./directives";
import { isClient, showsMessage } from "./playback-pace";

export type Disclosure = {
  parts: ReadonlySet<Part>;
  /** The parts to highlight as new. */
  introduced: ReadonlySet<Part>;
  links: readonly (readonly [Host, Host])[];
  labels: ReadonlyMap<Host, string>;
};

const NO_CLIENTS: ClientFrame[] = [];
/** The part of a lesson that reveals each part of the stage. */
const REVEALED_BY: Partial<Record<StagePart, Part>> = {
  roles: "roles",
  epochs: "epochs",
  logs: "logs",
  votes: "votes",
  tally: "tally",
  acks: "broadcast",
  phases: "flags",
  beliefs: "flags",
  timers: "timers",
  status: "status",
};
/** The tooltip topics of the marks that are highlighted when their part is new. */
const TOPICS: Partial<Record<Part, string>> = { epochs: "epoch", logs: "log", votes: "vote" };

export const hiddenParts = (parts: ReadonlySet<Part>): StagePart[] => [
  ...(parts.has("plain-messages") ? ["names" as const] : []),
  ...Object.entries(REVEALED_BY).flatMap(([name, part]) =>
    (part === "timers" ? showsTimers(parts) : parts.has(part)) ? [] : (name as StagePart),
  ),
];

/** The part that shows the messages which a tally counts. */
const COUNTED: Record<QuorumKind, Part> = {
  votes: "election",
  promises: "sync",
  synced: "sync",
  acks: "broadcast",
};

/** The dock also hides a tally of messages that are not drawn. */
export function hiddenInDock(parts: ReadonlySet<Part>, tally: Tally | null): StagePart[] {
  const hidden = hiddenParts(parts);
  return !tally || parts.has(COUNTED[tally.progress.of]) ? hidden : [...hidden, "tally"];
}

/** Returns the host that a lesson calls `S2`, `A1` or `C1`. */
export function hostNamed(name: string, { servers, clients }: Picture): Host | undefined {
  const hosts = servers.map(({ sid }) => serverHost(sid));
  return (
    hosts.find((host) => called(host, servers) === name.toUpperCase()) ??
    clients.find((client) => client.name.toUpperCase() === name.toUpperCase())?.host
  );
}

/** Removes the clients, messages and deadlines that are hidden. */
export function disclose(picture: Picture, parts: ReadonlySet<Part>, timed = true): Picture {
  const { ensemble, servers } = picture;
  const running = servers.filter(({ up }) => up).map(({ sid }) => serverHost(sid));
  // Without roles, links that all end at one server would need an explanation.
  const links = running.flatMap((from) =>
    running.flatMap((to) => (from < to ? [{ from, to }] : [])),
  );

  return {
    ...picture,
    clients: parts.has("clients") ? picture.clients : NO_CLIENTS,
    flights: picture.flights.filter(({ flight }) => showsMessage(flight, parts)),
    ...(parts.has("session-timers") && {
      deadlines: picture.deadlines
        .filter(({ kind }) => kind === "session")
        .map((one) => ({ ...one, pinned: true })),
    }),
    ...(!timed && { deadlines: [] }),
    broken: parts.has("violations") ? picture.broken : [],
    ending: parts.has("violations") ? (picture.ending ?? null) : null,
    ensemble: ensemble && {
      ...ensemble,
      // Lessons ask the student for this.
      sync_forecasts: [],
      ...(!parts.has("roles") && links.length > 0 && { links }),
      ...(!parts.has("logs") && { last_committed: null }),
    },
  };
}

export const overlayOf = (disclosure: Disclosure): Overlay => ({
  refine: (scene, picture) => refine(scene, picture, disclosure),
});

function refine(scene: Scene, picture: Picture, disclosure: Disclosure): Scene {
  const { parts, introduced, links, labels } = disclosure;
  const { layout, notes } = scene;

  const topics = [...introduced].map((part) => TOPICS[part]);
  const news = scene.hosts
    .flatMap(({ marks, origin }) => topicBoxes(marks, origin))
    .filter(({ topic }) => topics.includes(topic))
    .map(({ box }): Mark => ({ d: outline(grown(box, 2), 10), stroke: "ring", width: 3 }));
  const spots = links
    .flatMap(([from, to]) => trackBetween(layout, from, to) ?? [])
    .map((track) => ({ d: trackPath(track), stroke: "spot", width: 36 }));

  const pin = (key: string, host: Host, forms: Piece[]): void => {
    // A label over a piece has one small line, so that it hides only the edge.
    const placed = placeBeside(scene, host, forms) ?? placeOver(scene, host, forms[1] ?? forms[0]);
    if (placed) notes.push(noteOf(`${key} ${host}`, placed));
  };
  for (const [host, text] of labels) pin("label", host, calloutForms(text));
  for (const { sid, up } of parts.has("accepted-epoch") ? picture.servers : []) {
    const text = `acceptedEpoch ${up?.epochs.accepted}`;
    const host = serverHost(sid);
    const piece = flag(text, "neutral");
    const above = up && placeAbove(scene, host, piece);
    if (above) notes.push(noteOf(`accepted-epoch ${host}`, above));
    else if (up) pin("accepted-epoch", host, [piece]);
  }

  const hosts = parts.has("flags")
    ? scene.hosts
    : scene.hosts.map((item) => ({
        ...item,
        marks: item.marks.filter((mark) => !(isGroup(mark) && mark.spoiler)),
      }));

  return {
    ...scene,
    hosts,
    spots: [...spots, ...scene.spots],
    highlights: [...scene.highlights, ...news],
  };
}

/** A label over the crown leaves the links to the messages. The top row has no room for it. */
function placeAbove(scene: Scene, host: Host, piece: Piece): Placed | null {
  const zone = slotOf(scene.layout, host)?.zone;
  const over = placeOver(scene, host, piece);
  if (!zone || !over || zone.y < scene.layout.height / 3) return null;
  return { piece, box: { ...over.box, y: zone.y - zone.height / 8 - over.box.height } };
}

/** A label that has no room beside its host covers a server's lower edge, or tops a client. */
function placeOver({ layout }: Scene, host: Host, piece: Piece | undefined): Placed | null {
  const zone = slotOf(layout, host)?.zone;
  if (!zone || !piece) return null;
  const { width, height } = piece.box;
  const x = Math.max(2, Math.min(zone.x + (zone.width - width) / 2, layout.width - width - 2));
  const y = isClient(host) ? Math.max(0, zone.y - height) : zone.y + zone.height - height;
  return { piece, box: { x, y, width, height } };
}

/** The forms of a lesson's label, largest first. */
function calloutForms(text: string): Piece[] {
  const forms = [callout([text], 15), callout([text], 12)];
  const [split] = [...text.matchAll(/[ ，]/g)]
    .map(({ index }) => index + 1)
    .sort((a, b) => Math.abs(a - text.length / 2) - Math.abs(b - text.length / 2));
  if (split) forms.push(callout([text.slice(0, split).trim(), text.slice(split)], 12));
  return forms;
}

function callout(lines: readonly string[], size: number): Piece {
  const style = { size, weight: 700, fill: "text" };
  const width = Math.ceil(Math.max(...lines.map((line) => textWidth(line, style))) + size * 1.2);
  const pitch = size + 2;
  const height = lines.length * pitch + 8;
  return sized(width, height, [
    { d: box(0, 0, width, height, 8), fill: "spot", stroke: "text", width: 1.2 },
    ...lines.map((line, index) =>
      label(line, width / 2, 4 + (index + 0.5) * pitch, style, "middle"),
    ),
  ]);
}
