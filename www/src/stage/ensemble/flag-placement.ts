// Pins flags and labels next to a host.
import type { Host } from "../../engine/types";
import { serverHost } from "../../engine/model/hosts";
import { flag, FLAG_HEIGHT } from "../pieces/chip";
import { explained, type Box, type Piece, type Point, type Size } from "../pieces/marks";
import { clientAreas } from "./client-layout";
import type { Flag } from "./flags";
import { between, centerOf, distance, moved } from "./geometry";
import { hostAreas, slotOf, type Layout, type Slot } from "./layout";
import {
  coversLine,
  hasClearPointer,
  type Lines,
  nearestFreeBox,
  NO_LINES,
  placeLabel,
  type Placed,
  withPointer,
} from "./label-placement";
import { linesOf } from "./links";
import { crownBox } from "./sizes";
import type { Item, Scene } from "./scene-items";

const GAP = 3;
const PITCH = FLAG_HEIGHT + GAP;
/** A label that stands this close beside another piece could belong to either. */
const AMBIGUOUS = 64;
/** How far from its host a label may stand to keep off a link. */
const REACH = 50;

/** The centers for a label beside, below and above a piece, and then beyond its whole figure. */
function pointsAround(
  layout: Layout,
  { anchor, zone, box }: Slot,
  { width, height }: Size,
): Point[] {
  const sides = anchor.x < layout.width / 2 - 1 ? [-1, 1] : [1, -1];
  const inside = Math.min(Math.max(anchor.x, width / 2 + GAP), layout.width - width / 2 - GAP);
  const beside = (area: Box, dy: number): Point[] =>
    sides.map((side) => ({
      x: centerOf(area).x + side * ((area.width + width) / 2 + GAP),
      y: anchor.y + dy,
    }));
  const beyond = (area: Box, dy: number): Point[] =>
    [1, -1].map((side) => ({
      x: inside,
      y: centerOf(area).y + side * ((area.height + height) / 2 + GAP + dy),
    }));
  return [
    ...[0, PITCH, -PITCH].flatMap((dy) => beside(zone, dy)),
    ...beyond(zone, 0),
    ...beyond(zone, crownBox(layout.metrics).height),
    ...[-1, 1].flatMap((side) => beside(zone, (side * (zone.height + height)) / 2.5)),
    ...[0, PITCH].flatMap((dy) => [...beyond(box, dy), ...beside(box, dy)]),
  ];
}

/** Finds a free place for the largest form that has one, if possible away from other hosts and links. */
export function placeBeside(scene: Scene, host: Host, forms: readonly Piece[]): Placed | null {
  const { layout, notes, links, arrows, partition } = scene;
  const slot = slotOf(layout, host);
  if (!slot) return null;
  const areas = hostAreas(layout).flatMap((area) => (area === slot.box ? clientAreas(slot) : area));
  const taken = [...layout.reserved, ...areas, ...notes.flatMap(({ boxes }) => boxes)];
  const crowns = scene.servers.flatMap(({ sid, up }) => {
    const anchor = up?.role === "Leading" && slotOf(layout, serverHost(sid))?.anchor;
    return anchor && !scene.hidden.includes("roles")
      ? [moved(crownBox(layout.metrics), anchor)]
      : [];
  });
  // Links that only carry a message do not count, so that labels stay in place.
  const lasting = links.filter((link) => link.connected || link.blocked.includes(true));
  const linkLines = linesOf({ layout, links: lasting, arrows: [] });
  const allLines = {
    ...linkLines,
    lines: [
      ...linkLines.lines,
      ...arrows.map(({ points }) => points),
      ...(partition?.boundaries ?? []),
    ],
  };
  const others = [...layout.servers.values(), ...layout.clients.values()]
    .filter((other) => other !== slot)
    .map(({ zone }) => ({ ...zone, x: zone.x - AMBIGUOUS, width: zone.width + 2 * AMBIGUOUS }));

  const place = (choices: readonly [Box[], Lines][]): Placed | null => {
    for (const form of forms) {
      const points = pointsAround(layout, slot, form.box);
      for (const [obstacles, lines] of choices) {
        const placed = placeLabel(layout, [form], points, obstacles, lines);
        if (placed) return placed;
      }
    }
    return null;
  };

  // A smaller form, or a place further away, is better than a covered link.
  const withCrowns = [...taken, ...crowns];
  const apart = [...withCrowns, ...others];
  return (
    place([
      [apart, allLines],
      [apart, linkLines],
      [withCrowns, allLines],
      [withCrowns, linkLines],
      [taken, linkLines],
    ]) ??
    placeAside(layout, slot, forms, withCrowns, linkLines) ??
    place([
      [withCrowns, NO_LINES],
      [taken, NO_LINES],
    ])
  );
}

/** Places a label near a host, with a pointer to its ring. */
function placeAside(
  layout: Layout,
  { anchor, zone }: Slot,
  forms: readonly Piece[],
  obstacles: readonly Box[],
  lines: Lines,
): Placed | null {
  const onRing = (box: Box): Point => {
    const center = centerOf(box);
    return between(anchor, center, (zone.width / 2 - GAP) / distance(anchor, center));
  };
  const accepts = (box: Box): boolean =>
    !coversLine(box, lines) && hasClearPointer(box, onRing(box), obstacles);
  for (const piece of forms) {
    const near = { target: anchor, reach: (zone.width + piece.box.width) / 2 + REACH };
    const box = nearestFreeBox(layout, piece.box, near, obstacles, accepts);
    if (box) return { piece: withPointer(piece, box, onRing(box)), box };
  }
  return null;
}

export const noteOf = (key: string, { piece, box }: Placed): Item => ({
  key,
  origin: box,
  marks: piece.marks,
  box,
  boxes: [box],
});

/** Adds a host's flags to the scene. One without room becomes an icon in a corner of the piece. */
export function pinFlags(scene: Scene, host: Host, flags: readonly Flag[]): void {
  const zone = slotOf(scene.layout, host)?.zone;
  if (!zone) return;
  const right = zone.x + zone.width - FLAG_HEIGHT;
  const bottom = zone.y + zone.height - FLAG_HEIGHT;
  const corners = [
    { x: right, y: zone.y },
    { x: zone.x, y: zone.y },
    { x: right, y: bottom },
  ];
  for (const { topic, text, shorter = [], tone, icon } of flags) {
    const forms = [text, ...shorter].map((form) => flag(form, tone, icon));
    const placed = placeBeside(scene, host, forms);
    const piece = placed?.piece ?? flag("", tone, icon);
    const corner = placed?.box ?? corners.shift();
    if (!corner) continue;
    const box = { ...piece.box, x: corner.x, y: corner.y };
    const marks = [
      { ...explained(topic, 0, 0, piece), spoiler: tone === "viewer" || tone === "violation" },
    ];
    scene.notes.push({
      key: `${host} ${topic}`,
      host,
      origin: box,
      marks,
      box,
      boxes: placed ? [box] : [],
    });
  }
}
