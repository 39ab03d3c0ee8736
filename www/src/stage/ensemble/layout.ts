// Chooses the size of the figures and the zoom, and places servers and clients. The result depends
// only on the size of the stage and on which hosts exist, never on their state.
import type { Host } from "../../engine/types";
import type { Box, Point, Size } from "../pieces/marks";
import { arrangeBands, arrangeRing, type Arrangement } from "./server-positions";
import { Cache } from "./cache";
import { pawnOf, placeClients, type ClientInput } from "./client-layout";
import { centered, centerOf, isClear, moved, union } from "./geometry";
import {
  CLIENT_SLOTS,
  detailsOf,
  extentOf,
  FIGURE_GAPS,
  FIGURE_SIZES,
  LOG_ROW_HEIGHT,
  PAXOS_METRICS,
  PEER_EXTRA,
  SERVER_METRICS,
  zoneOf,
  type ClientSize,
  type Facing,
  type FigureMetrics,
  type FigureSize,
} from "./sizes";

/** The widths to keep free at the top left, the top right and the bottom left. */
export type Corners = readonly [number, number, number?];

export type LayoutInput = Size & {
  /** In drawing order. */
  servers: readonly Host[];
  clients: readonly ClientInput[];
  /** For Paxos: the number of processes in each role, and whether one has several roles. */
  paxos: { groups: number[]; peers: boolean } | null;
  /** The number of servers in each site, followed by the number of those without one. */
  sites?: number[];
  corners: Corners;
  present: boolean;
  /** The height that each server's details need in addition to their usual rows. */
  extraHeight?: number | undefined;
  /** True if the servers have no log beside them. */
  omitsLogs?: boolean | undefined;
  /** The space for color buttons under the first clients, as many as the stage's width allows. */
  buttons?: Size | undefined;
};

/** The functions that lay out sites. */
export type SiteLayout = {
  arrange: (counts: number[], area: Box, figure: Size, gap: Size) => Arrangement;
  /** Returns the areas that the names and latencies of these regions need. */
  labelAreas: (regions: readonly Box[]) => Box[];
};

/** `anchor` is the center of the piece, where its links end. `zone` holds the piece and its ring. */
export type Slot = { box: Box; anchor: Point; zone: Box };
export type ServerSlot = Slot & { facing: Facing; details: Box };
/** `home` is the server that the client stands next to, and `buttons` the place of its color buttons. */
export type ClientSlot = Slot & { home: Host | null; buttons?: Box };

/** All coordinates are in layout units: the input size divided by `zoom`. */
export type Layout = Size & {
  zoom: number;
  size: FigureSize;
  metrics: FigureMetrics;
  clientSize: ClientSize;
  servers: ReadonlyMap<Host, ServerSlot>;
  clients: ReadonlyMap<Host, ClientSlot>;
  /** The area of each entry of `LayoutInput.sites`. */
  regions: Box[];
  /** The strip along the bottom for the key and the status. */
  key: Box;
  /** The areas that nothing else may cover. */
  reserved: Box[];
};

const ZOOMS: Record<FigureSize, number[]> = {
  full: [1.3, 1.15, 1],
  compact: [1.15, 1],
  mini: [1.25, 1.1, 1],
  micro: [1.15],
};
/** A last resort for crowds and very small stages, because it makes text smaller than 12 px. */
const SHRUNK_ZOOMS = [0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/** Turns the smallest text, 12 units, into 20 px in presentation mode at 1920 by 1080. */
const PRESENT_ZOOM = 1.05;
/** The smallest gap between micro figures, as a share of the usual gap. */
const LEAST_ROOM = 0.1;
const TOP_BAR = 52;
const BOTTOM_BAR = 88;
const KEY_STRIP = 21;
const NARROW = 520;
/** On a stage this much wider than high, details above and below the pieces would flatten the ring. */
const LOW_RATIO = 2.6;
/** The margin at each side of a large ring, for clients. */
const CLIENT_MARGIN = 110;
/** The least height of a ring, as a multiple of a piece's zone. A flatter one hides its links. */
const RING_HEIGHT = 1.6;

/** The width of stage that each client with color buttons needs. */
const WIDTH_PER_BUTTONS = 480;

const isLow = ({ width, height }: Size): boolean => width >= LOW_RATIO * height;

type Attempt = { size: FigureSize; zoom: number; isLast: boolean; clientSizes: ClientSize[] };

function* attempts({ present }: LayoutInput): Generator<Attempt> {
  const least = present ? PRESENT_ZOOM : 1;
  for (const size of FIGURE_SIZES) {
    const isSmall = size === "mini" || size === "micro";
    const clientSizes: ClientSize[] = isSmall ? ["full", "small"] : ["full"];
    for (const zoom of ZOOMS[size])
      yield { size, zoom: Math.max(zoom, least), isLast: false, clientSizes };
    if (size === "compact") yield { size, zoom: least, isLast: false, clientSizes: ["small"] };
  }
  for (const zoom of [least, ...SHRUNK_ZOOMS])
    yield { size: "micro", zoom, isLast: true, clientSizes: ["small", "tiny"] };
}

const layouts = new Cache<Layout | null>(64);
const arrangements = new Cache<Arrangement>(256);

/** Returns null if the stage is too small to show anything. */
export function layOut(input: LayoutInput, sites?: SiteLayout): Layout | null {
  return layouts.get(JSON.stringify(input), () => {
    // On a narrow stage, details beside the pieces would leave little room for the links.
    const prefersSideways = (input.paxos !== null || isLow(input)) && input.width >= NARROW;
    for (const attempt of attempts(input)) {
      for (const sideways of prefersSideways ? [true, false] : [false, true]) {
        const layout = tryLayout(input, attempt, sideways, sites);
        if (layout) return layout;
      }
    }
    return null;
  });
}

export const serverSlot = (metrics: FigureMetrics, anchor: Point, facing: Facing): ServerSlot => ({
  anchor,
  facing,
  box: moved(extentOf(metrics, facing), anchor),
  zone: moved(zoneOf(metrics), anchor),
  details: moved(detailsOf(metrics, facing), anchor),
});

export function clientSlot(box: Box, size: ClientSize, home: Host | null): ClientSlot {
  const anchor = pawnOf(box, size);
  const side = 2 * CLIENT_SLOTS[size].radius;
  return { box, anchor, zone: centered(anchor, { width: side, height: side }), home };
}

/** Details face outward, away from the links. */
function slotsIn(
  boxes: Box[],
  metrics: FigureMetrics,
  sideways: boolean,
  isTopCentered: boolean,
  hasSites: boolean,
): ServerSlot[] {
  const middle = centerOf(union(boxes));
  return boxes.map((box) => {
    const { x, y } = centerOf(box);
    const outward = sideways ? x < middle.x - 1 : y < middle.y - 1;
    const facings: [Facing, Facing] = sideways ? ["right", "left"] : ["down", "up"];
    const facing = facings[!hasSites && outward ? 1 : 0];
    const extent = extentOf(metrics, facing);
    // The piece at the top of a ring stands in the middle, although its details are beside it.
    const isCentered = isTopCentered && Math.abs(x - middle.x) <= 1;
    return serverSlot(
      metrics,
      { x: isCentered ? x : box.x - extent.x, y: box.y - extent.y },
      facing,
    );
  });
}

function metricsOf(input: LayoutInput, size: FigureSize): FigureMetrics {
  const { paxos, extraHeight = 0, omitsLogs } = input;
  const metrics = (paxos ? PAXOS_METRICS : SERVER_METRICS)[size];
  const saved = omitsLogs && !paxos ? LOG_ROW_HEIGHT[size] : 0;
  const height = metrics.details.height - saved + (paxos?.peers ? PEER_EXTRA : extraHeight);
  return { ...metrics, details: { ...metrics.details, height } };
}

function tryLayout(
  input: LayoutInput,
  attempt: Attempt,
  sideways: boolean,
  sites?: SiteLayout,
): Layout | null {
  const { size, zoom, isLast } = attempt;
  const area = { width: input.width / zoom, height: input.height / zoom };
  const metrics = metricsOf(input, size);
  const [left, right, bottom = 0] = input.corners;
  const reserved = [
    { x: 0, y: 0, width: left / zoom, height: TOP_BAR / zoom },
    { x: area.width - right / zoom, y: 0, width: right / zoom, height: TOP_BAR / zoom },
    {
      x: 0,
      y: area.height - KEY_STRIP - BOTTOM_BAR / zoom,
      width: bottom / zoom,
      height: BOTTOM_BAR / zoom,
    },
  ].filter(({ width }) => width > 0);
  const isRing = !input.sites && (input.paxos?.groups.length ?? 1) === 1;
  const figure = extentOf(metrics, sideways ? "right" : "down");

  // The top figure can stand between the corners if it clears both.
  const arranged = [6, TOP_BAR / zoom + 2].flatMap((top) => {
    const { boxes, regions = [], room } = arrangeServers(input, size, figure, area, top, sites);
    if (room < (isLast ? LEAST_ROOM : 1)) return [];
    const isTopCentered = isRing && (boxes.length === 3 || (boxes.length === 5 && isLow(input)));
    const slots = slotsIn(boxes, metrics, sideways, isTopCentered, regions.length > 0);
    const heights = slots.map(({ anchor }) => anchor.y);
    const isFlat = Math.max(...heights) - Math.min(...heights) < RING_HEIGHT * metrics.zone;
    if (isRing && slots.length > 2 && isFlat && !isLast) return [];
    const used = [...regions, ...slots.map(({ box }) => box)];
    const fits = (box: Box): boolean =>
      isClear(box, reserved, 2) && box.x + box.width <= area.width;
    return used.every(fits) ? [{ slots, regions }] : [];
  })[0];
  if (!arranged) return null;
  const { slots, regions } = arranged;
  const servers = new Map(input.servers.map((host, index) => [host, slots[index] as ServerSlot]));
  const key = {
    x: 12,
    y: area.height - KEY_STRIP + 2,
    width: area.width - 24,
    height: KEY_STRIP - 3,
  };
  reserved.push(key);
  const obstacles = [...reserved, ...regions, ...(sites?.labelAreas(regions) ?? [])];

  for (const clientSize of attempt.clientSizes) {
    if (clientSize === "full" && attempt.clientSizes.length > 1 && servers.size > 5) continue;
    // Enlarging the pieces, or showing the calls of many clients, is not worth a cramped layout.
    const strict =
      zoom > PRESENT_ZOOM ||
      (clientSize === "full" && size !== "compact" && input.clients.length > 1);
    const placed = clientSlots(input, clientSize, zoom, (some, slot, taken) =>
      placeClients(
        some,
        { size: clientSize, slot },
        area,
        servers,
        [...obstacles, ...taken],
        strict,
      ),
    );
    if (!placed) continue;
    const clients = new Map(
      input.clients.map(({ host }, index) => [host, placed[index] as ClientSlot]),
    );
    return { ...area, zoom, size, metrics, clientSize, servers, clients, regions, key, reserved };
  }
  return null;
}

/** Places the clients that have color buttons first, because their slots are larger. */
function clientSlots(
  input: LayoutInput,
  size: ClientSize,
  zoom: number,
  place: (clients: readonly ClientInput[], slot: Size, taken: Box[]) => Box[] | null,
): ClientSlot[] | null {
  const usual = CLIENT_SLOTS[size];
  const count = input.buttons ? Math.max(1, Math.floor(input.width / WIDTH_PER_BUTTONS)) : 0;
  // The buttons keep their size on the screen at any zoom.
  const row = {
    width: (input.buttons?.width ?? 0) / zoom,
    height: (input.buttons?.height ?? 0) / zoom,
  };
  const larger = { width: Math.max(usual.width, row.width), height: usual.height + row.height };
  const first = place(input.clients.slice(0, count), larger, []);
  const others = first && place(input.clients.slice(count), usual, first);
  if (!first || !others) return null;
  return [...first, ...others].map((box, index) => {
    const slot = clientSlot(box, size, input.clients[index]?.home ?? null);
    const corner = { x: slot.anchor.x - row.width / 2, y: slot.zone.y + slot.zone.height };
    return index < count ? { ...slot, buttons: { ...corner, ...row } } : slot;
  });
}

function arrangeServers(
  input: LayoutInput,
  size: FigureSize,
  { width, height }: Size,
  stage: Size,
  top: number,
  sites?: SiteLayout,
): Arrangement {
  const { paxos, servers } = input;
  const figure = { width, height };
  return arrangements.get(
    JSON.stringify([paxos, input.sites, servers.length, size, figure, stage, top]),
    () => {
      const gap = FIGURE_GAPS[size];
      const side = stage.width < NARROW ? 6 : 20;
      const area = {
        x: side,
        y: top,
        width: stage.width - 2 * side,
        height: stage.height - top - KEY_STRIP,
      };
      if (sites && input.sites) return sites.arrange(input.sites, area, figure, gap);
      if (paxos && paxos.groups.length > 1) {
        const bands = arrangeBands(paxos.groups, area, figure, gap, stage.width < NARROW);
        if (bands.room >= LEAST_ROOM || size !== "micro") return bands;
      }
      // A small ensemble stays together in the middle, which leaves the edges to its clients.
      const count = servers.length;
      const span = count <= 4 ? 2 : count <= 6 ? 3 : 4;
      const largest = {
        width: Math.min(area.width, span * width + (count <= 4 ? 260 : 200)),
        // A narrow stage has no room beside the ring, so everything else goes inside it.
        height:
          stage.width < NARROW && count > 2
            ? area.height
            : Math.min(area.height, span * height + 150),
      };
      const ring = (across: number): Arrangement =>
        arrangeRing(count, centered(centerOf(area), { ...largest, width: across }), figure, gap);
      const inset = ring(Math.min(largest.width, area.width - 2 * CLIENT_MARGIN));
      return count > 3 && inset.room >= 1 ? inset : ring(largest.width);
    },
  );
}

export const slotOf = (layout: Layout, host: Host): Slot | undefined =>
  layout.servers.get(host) ?? layout.clients.get(host);

/** The areas that hosts may fill in any state. Labels avoid them, so that they can stay in place. */
export const hostAreas = ({ servers, clients }: Layout): Box[] => [
  ...[...servers.values()].flatMap(({ zone, details }) => [zone, details]),
  ...[...clients.values()].map(({ box }) => box),
];
