// Chooses the card size and the zoom, and places servers and clients. The result depends only on
// the size of the stage and on which hosts exist, never on their state.
import type { Host } from "../core/types";
import type { Box, Point, Size } from "../pieces/marks";
import { arrangeBands, arrangeRing, type Arrangement } from "./arrange";
import { Cache } from "./cache";
import { pawnOf, placeClients, type ClientInput } from "./client-layout";
import { centered, centerOf, isClear, leastCovering, linksBetween } from "./geometry";
import {
  CARD_GAPS,
  CARD_SIZES,
  CARD_SLOTS,
  OVERHANG,
  PAXOS_SLOTS,
  PEER_EXTRA,
  type CardSize,
  type ClientSize,
} from "./sizes";

export type LayoutInput = Size & {
  /** In drawing order. */
  servers: readonly Host[];
  clients: readonly ClientInput[];
  /** For Paxos: the number of processes in each role, and whether one has several roles. */
  paxos: { groups: number[]; peers: boolean } | null;
  /** The width to keep free in the top left corner. */
  reserve: number;
  present: boolean;
};

/** `anchor` is the point where the host's links end. */
export type Slot = { box: Box; anchor: Point };

/** All coordinates are in layout units: the input size divided by `zoom`. */
export type Layout = Size & {
  zoom: number;
  cardSize: CardSize;
  clientSize: ClientSize;
  present: boolean;
  servers: ReadonlyMap<Host, Slot>;
  clients: ReadonlyMap<Host, Slot>;
  /** The space for the "3 of 3 up" line. */
  status: Box;
  /** The space that clients leave free for the vote comparison, if there is any. */
  comparison: Box | null;
  /** The areas that nothing else may cover. */
  reserved: Box[];
};

const ZOOMS: Record<CardSize, number[]> = {
  full: [1.2, 1.1, 1],
  compact: [1.2, 1.1, 1],
  mini: [1.3, 1.15, 1],
};
/** A last resort for crowds and very small stages, because it makes text smaller than 12 px. */
const SHRUNK_ZOOMS = [0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/** Turns the smallest text, 12 units, into 20 px in presentation mode at 1920 by 1080. */
const PRESENT_ZOOM = 1.05;
const TOP_BAR = 52;
const NARROW = 520;
/** From this width, the stage always has room for the vote comparison. */
const WIDE = 720;
/** The sizes of the small forms of the panels. */
const COMPARISON: Size = { width: 264, height: 88 };
const TALLY: Size = { width: 144, height: 40 };
/** The margin at each side of a large ring, for clients. */
const CLIENT_MARGIN = 110;

type Attempt = { size: CardSize; zoom: number; minRoom: number; clientSizes: ClientSize[] };

function* attempts(present: boolean): Generator<Attempt> {
  const least = present ? PRESENT_ZOOM : 1;
  for (const size of CARD_SIZES) {
    for (const zoom of ZOOMS[size]) {
      const clientSizes: ClientSize[] = size === "mini" ? ["full", "small"] : ["full"];
      yield {
        size,
        zoom: Math.max(zoom, least),
        minRoom: size === "mini" && zoom > 1 ? 1.8 : 1,
        clientSizes,
      };
    }
    if (size === "compact") yield { size, zoom: least, minRoom: 1, clientSizes: ["small"] };
  }
  for (const zoom of [least, ...SHRUNK_ZOOMS]) {
    yield { size: "mini", zoom, minRoom: 0.36, clientSizes: ["small", "tiny"] };
  }
}

const layouts = new Cache<Layout | null>(64);
const arrangements = new Cache<Arrangement>(256);

/** Returns null if the stage is too small to show anything. */
export function layOut(input: LayoutInput): Layout | null {
  return layouts.get(JSON.stringify(input), () => {
    for (const attempt of attempts(input.present)) {
      const layout = tryLayout(input, attempt);
      if (layout) return layout;
    }
    return null;
  });
}

function tryLayout(input: LayoutInput, attempt: Attempt): Layout | null {
  const { size, zoom } = attempt;
  const area = { width: input.width / zoom, height: input.height / zoom };
  const corner = { x: 0, y: 0, width: input.reserve / zoom, height: TOP_BAR / zoom };
  const statusWidth = area.width < NARROW ? 124 : 176;
  const status = { x: area.width - statusWidth - 12, y: 11, width: statusWidth, height: 36 };
  if (status.x < corner.width) status.y = corner.height;
  const reserved = input.reserve > 0 ? [status, corner] : [status];

  // The top card can stand between the corners if it clears both.
  const below = Math.max(...reserved.map((box) => box.y + box.height)) + 2;
  const arrangement = [10, below]
    .map((top) => arrangeServers(input, size, area, top + OVERHANG))
    .find(
      ({ boxes, room }) =>
        room >= attempt.minRoom && boxes.every((box) => isClear(box, reserved, OVERHANG)),
    );
  if (!arrangement) return null;

  const cards = new Map(
    input.servers.map((host, index) => [host, arrangement.boxes[index] as Box]),
  );
  const taken = [...reserved];
  const reserve = (panel: Size): Box | null => {
    const obstacles = [...taken, ...arrangement.boxes.map(withOverhang)];
    const box = leastCovering(area, panel, obstacles, linksBetween(arrangement.boxes))?.box ?? null;
    if (box) taken.push(box);
    return box;
  };
  const compares = !input.paxos && cards.size > 1 && input.width >= WIDE;
  const comparison = compares ? reserve(COMPARISON) : null;
  const tally = reserve(TALLY);
  if (zoom >= 1 && (!tally || (compares && !comparison))) return null;

  for (const clientSize of attempt.clientSizes) {
    if (clientSize === "full" && size === "mini" && cards.size > 5) continue;
    const slots = placeClients(input.clients, clientSize, area, cards, taken);
    if (!slots) continue;
    // A card is usually shorter than its slot, so its links end above the middle.
    const anchorOf = (box: Box): Point => ({ x: centerOf(box).x, y: box.y + box.height * 0.42 });
    const clients = input.clients.map(({ host }, index): [Host, Slot] => {
      const box = slots[index] as Box;
      return [host, { box, anchor: pawnOf(box, clientSize) }];
    });
    return {
      ...area,
      zoom,
      cardSize: size,
      clientSize,
      present: input.present,
      servers: new Map([...cards].map(([host, box]) => [host, { box, anchor: anchorOf(box) }])),
      clients: new Map(clients),
      status,
      comparison,
      reserved,
    };
  }
  return null;
}

function arrangeServers(input: LayoutInput, size: CardSize, stage: Size, top: number): Arrangement {
  const { paxos, servers } = input;
  return arrangements.get(JSON.stringify([paxos, servers.length, size, stage, top]), () => {
    const card = { ...(paxos ? PAXOS_SLOTS : CARD_SLOTS)[size] };
    if (paxos?.peers) card.height += PEER_EXTRA[size];
    const gap = CARD_GAPS[size];
    const side = stage.width < NARROW ? 8 : 20;
    const area = {
      x: side,
      y: top,
      width: stage.width - 2 * side,
      height: stage.height - top - 14,
    };
    if (paxos && paxos.groups.length > 1) {
      const bands = arrangeBands(paxos.groups, area, card, gap);
      if (bands.room > 0 || size !== "mini") return bands;
    }
    // A small ensemble stays together in the middle, which leaves the edges to its clients.
    const count = servers.length;
    const [columns, rows] = count <= 4 ? [2, 2] : count <= 6 ? [3, 3] : [4, 4];
    const largest = {
      width: Math.min(
        area.width,
        columns * card.width + (count === 2 ? 300 : count === 4 ? 380 : 480),
      ),
      height: Math.min(area.height, rows * card.height + (count <= 4 ? 170 : 240)),
    };
    const ring = (width: number): Arrangement =>
      arrangeRing(count, centered(centerOf(area), { ...largest, width }), card, gap);
    const inset = ring(Math.min(largest.width, area.width - 2 * CLIENT_MARGIN));
    return count > 5 && inset.room >= 1 ? inset : ring(largest.width);
  });
}

export const slotOf = (layout: Layout, host: Host): Slot | undefined =>
  layout.servers.get(host) ?? layout.clients.get(host);

/** A card's box including the flags and the crown above it. */
export const withOverhang = (box: Box): Box => ({
  ...box,
  y: box.y - OVERHANG,
  height: box.height + OVERHANG,
});
