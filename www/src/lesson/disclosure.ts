// Limits the stage to the parts that a lesson has introduced, and adds a step's labels.
import type { ClientFrame, Host, ServerFrame } from "../core/types";
import { formatZxid } from "../i18n/format";
import { called, serverHost } from "../model/hosts";
import type { Picture } from "../model/picture";
import { flag } from "../pieces/chip";
import { at, type Box, isGroup, type Mark, type Piece, sized } from "../pieces/marks";
import { box } from "../pieces/outlines";
import { label, textWidth } from "../pieces/text";
import { outline } from "../stage/backdrop";
import { type CardContent, type CardStyle, serverCard } from "../stage/card";
import { centerOf, grown, moved } from "../stage/geometry";
import { placeLabel } from "../stage/placement";
import type { Item, Overlay, Scene } from "../stage/scene";
import { CARD_SLOTS } from "../stage/sizes";
import { trackBetween, trackPath } from "../stage/tracks";
import type { Part } from "./directives";
import { showsMessage } from "./pace";
import { plainCard } from "./plain-card";

export type Disclosure = {
  parts: ReadonlySet<Part>;
  /** The parts to highlight as new. */
  introduced: ReadonlySet<Part>;
  links: readonly (readonly [Host, Host])[];
  labels: ReadonlyMap<Host, string>;
};

const NO_CLIENTS: ClientFrame[] = [];
/** The flags that belong to a part. The others show injected faults, which are always visible. */
const FLAG_PARTS: Record<string, Part> = {
  deposed: "flags",
  followsDeposed: "flags",
  Discovery: "flags",
  Synchronization: "flags",
  violation: "violations",
};
const NOTE_PARTS: Record<string, Part> = { status: "status", tally: "tally", comparison: "votes" };
/** The parts of a card, and the topics of their marks. */
const CARD_TOPICS: Partial<Record<Part, string>> = { epochs: "epoch", logs: "log", votes: "vote" };

/** Returns the host that a lesson calls `S2`, `A1` or `C1`. */
export function hostNamed(name: string, { servers, clients }: Picture): Host | undefined {
  const hosts = servers.map(({ sid }) => serverHost(sid));
  return (
    hosts.find((host) => called(host, servers) === name.toUpperCase()) ??
    clients.find((client) => client.name.toUpperCase() === name.toUpperCase())?.host
  );
}

/** Removes the clients and messages that are hidden. */
export function disclose(picture: Picture, parts: ReadonlySet<Part>): Picture {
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
    broken: parts.has("violations") ? picture.broken : [],
    ensemble: ensemble && {
      ...ensemble,
      ...(!parts.has("roles") && links.length > 0 && { links }),
      ...(!parts.has("logs") && { last_committed: null }),
    },
  };
}

export const overlayOf = (disclosure: Disclosure): Overlay => ({
  card: (content, style) => cardOf(content, style, disclosure),
  refine: (scene, picture) => refine(scene, picture, disclosure),
});

function cardOf(all: CardContent, style: CardStyle, { parts, introduced }: Disclosure): Piece {
  const { deposed, ...server } = all.server;
  const hasFlags = parts.has("flags");
  const content: CardContent = {
    ...all,
    server: hasFlags && deposed ? all.server : server,
    read: all.read && { ...all.read, stale: hasFlags && all.read.stale },
    flags: all.flags.filter(({ topic }) => !FLAG_PARTS[topic] || parts.has(FLAG_PARTS[topic])),
  };
  const hides = { epoch: !parts.has("epochs"), log: !parts.has("logs"), vote: !parts.has("votes") };
  const isPlain = hides.epoch && hides.log && hides.vote;
  const card = isPlain
    ? plainCard(content, style, parts.has("roles"))
    : serverCard(content, { ...style, hides });
  const topics = [...introduced].map((part) => CARD_TOPICS[part]);
  const marks = card.marks.flatMap((mark) => withSpots(mark, topics));
  // Links end at a fixed point of the slot, which a short card must still cover.
  const anchor = CARD_SLOTS[style.size].height * 0.42;
  const isShort = hides.log && style.size !== "mini";
  const dy = isPlain ? Math.max(0, anchor - card.box.height / 2) : isShort ? anchor * 0.35 : 0;
  return { marks: [at(0, dy, marks)], box: moved(card.box, { x: 0, y: dy }) };
}

/** Puts a highlight under each mark that has one of the topics. */
function withSpots(mark: Mark, topics: readonly (string | undefined)[]): Mark {
  if (!isGroup(mark) || topics.length === 0) return mark;
  if (!mark.topic || !topics.includes(mark.topic.name)) {
    return { ...mark, marks: mark.marks.map((inner) => withSpots(inner, topics)) };
  }
  const d = outline(grown(mark.topic.box, 3), 12);
  return { ...mark, marks: [{ d, fill: "spot", stroke: "looking", width: 2 }, ...mark.marks] };
}

function withoutSpoilers(marks: readonly Mark[]): Mark[] {
  return marks.flatMap((mark): Mark[] => {
    if (!isGroup(mark)) return [mark];
    return mark.spoiler ? [] : [{ ...mark, marks: withoutSpoilers(mark.marks) }];
  });
}

function refine(scene: Scene, picture: Picture, disclosure: Disclosure): Scene {
  const { parts, introduced, links, labels } = disclosure;
  const { layout } = scene;
  const hosts = parts.has("flags")
    ? scene.hosts
    : scene.hosts.map((item) => ({ ...item, marks: withoutSpoilers(item.marks) }));
  const notes = scene.notes.filter(({ key }) => !NOTE_PARTS[key] || parts.has(NOTE_PARTS[key]));
  const spots: Mark[] = [
    ...notes
      .filter(({ key }) => NOTE_PARTS[key] && introduced.has(NOTE_PARTS[key]))
      .map(({ box }) => ({ d: outline(grown(box, 6), 14), fill: "spot" })),
    ...links
      .flatMap(([from, to]) => trackBetween(layout, from, to) ?? [])
      .map((track) => ({ d: trackPath(track), stroke: "spot", width: 36 })),
  ];
  const pin = (key: string, host: Host, pieces: Piece[]): void => {
    const item = hosts.find((one) => one.host === host);
    if (!item) return;
    const taken = [...hosts, ...notes].flatMap(({ boxes }) => boxes);
    for (const obstacles of [[...taken, layout.key], taken, item.boxes]) {
      for (const piece of pieces) {
        const points = pointsAround(item.box, piece.box, layout.width);
        const placed = placeLabel(layout, [piece], points, obstacles);
        if (placed) return void notes.push(noteOf(`${key} ${host}`, placed.piece, placed.box));
      }
    }
  };
  for (const server of picture.servers) {
    for (const [key, forms] of diskFacts(server, parts)) {
      const pieces = forms.map((text) => flag(text, "neutral"));
      pin(key, serverHost(server.sid), layout.cardSize === "mini" ? pieces.slice(-1) : pieces);
    }
  }
  for (const [host, text] of labels) pin("label", host, [callout(text, 15), callout(text, 12)]);
  return { ...scene, hosts, notes, spots, tally: parts.has("tally") ? scene.tally : null };
}

const noteOf = (key: string, { marks }: Piece, box: Box): Item => ({
  key,
  origin: box,
  marks,
  box,
  boxes: [box],
});

/** The state that cards have no row for, in a long and a short form. */
function diskFacts({ up }: ServerFrame, parts: ReadonlySet<Part>): [Part, string[]][] {
  if (!up) return [];
  const range = `${formatZxid(up.min_committed_log)}–${formatZxid(up.max_committed_log)}`;
  const facts: [Part, string[]][] = [["accepted-epoch", [`acceptedEpoch ${up.epochs.accepted}`]]];
  if (up.role === "Leading") facts.push(["committed-log", [`committedLog ${range}`]]);
  return facts.filter(([part]) => parts.has(part));
}

/** The centers for a label under, above and beside a box, in order of preference. */
function pointsAround(
  around: Box,
  { width, height }: Box,
  room: number,
): { x: number; y: number }[] {
  const { x, y } = centerOf(around);
  const inside = Math.min(Math.max(x, width / 2 + 3), room - width / 2 - 3);
  const [dx, dy] = [(around.width + width) / 2 + 6, (around.height + height) / 2 + 4];
  return [
    { x: inside, y: y + dy },
    { x: inside, y: y + dy + 24 },
    { x: inside, y: y - dy - 13 },
    { x: x + dx, y },
    { x: x - dx, y },
  ];
}

function callout(text: string, size: number): Piece {
  const style = { size, weight: 700, fill: "text" };
  const [width, height] = [Math.ceil(textWidth(text, style) + size * 1.2), size + 10];
  return sized(width, height, [
    { d: box(0, 0, width, height, 8), fill: "spot", stroke: "text", width: 1.2 },
    label(text, width / 2, height / 2, style, "middle"),
  ]);
}
