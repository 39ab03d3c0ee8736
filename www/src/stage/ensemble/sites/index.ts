// Draws sites as regions with their names and latencies. Only runs with sites load this module.
import type { SiteFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { called, serverHost } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import { explained, sized, type Box, type Mark, type Piece, type Point } from "../../pieces/marks";
import { box as outline } from "../../pieces/outlines";
import { ellipsize, label, textWidth } from "../../pieces/text";
import { formatDuration } from "../flags";
import {
  between,
  centerOf,
  distance,
  freeSpots,
  grown,
  lengthInside,
  linePath,
  type Segment,
} from "../geometry";
import type { Layout } from "../layout";
import { linkChip } from "../links";
import { NO_LINES, placeLabel, type Placed } from "../label-placement";
import type { Item, SiteDrawing } from "../scene-items";
import type { SiteHints, SiteSupport } from "../scene";
import { arrangeSites, HEADER } from "./arrange";

const NAME = { size: 14, weight: 700, fill: "text" };
const NAME_INSET = 12;
/** The width of each name in a latency label that has to name its sites. */
const SHORT_NAME = 56;
/** Positions along a connector, from the middle outwards. */
const SHARES = [0.5, 0.35, 0.65, 0.22, 0.78];
/** Positions of a connector within the range in which two regions face each other. */
const OFFSETS = [0.5, 0.3, 0.7, 0.12, 0.88];

/** Returns the shortest line between two regions. */
function connector(a: Box, b: Box, offset: number): Segment {
  const ends = (from: number, length: number, other: number, otherLength: number): number[] => {
    const low = Math.max(from, other);
    const high = Math.min(from + length, other + otherLength);
    if (low <= high) return [low + offset * (high - low), low + offset * (high - low)];
    return from < other ? [high, low] : [low, high];
  };
  const [x0 = 0, x1 = 0] = ends(a.x, a.width, b.x, b.width);
  const [y0 = 0, y1 = 0] = ends(a.y, a.height, b.y, b.height);
  return [
    { x: x0, y: y0 },
    { x: x1, y: y1 },
  ];
}

function header(site: SiteFrame, region: Box, sites: SiteFrame[], picture: Picture): Item {
  const box = { ...region, height: HEADER - 2 };
  const name = ellipsize(site.name, box.width - 2 * NAME_INSET, NAME);
  // The plate keeps the name legible where a link passes behind it.
  const plate = { d: outline(NAME_INSET - 3, 4, textWidth(name, NAME) + 6, 18, 6), fill: "bg" };
  const piece = sized(box.width, box.height, [plate, label(name, NAME_INSET, 13, NAME)]);
  const latencies = sites.flatMap((other, index) => {
    const time = formatDuration(site.latencies_us[index] ?? 0);
    return other === site ? [] : t("stage.name.latency", { site: other.name, time });
  });
  const servers = site.servers.map((sid) => called(serverHost(sid), picture.servers));
  return {
    key: `site ${site.name}`,
    name: [t("stage.name.site", { site: site.name, servers }), ...latencies].join(
      t("stage.name.separator"),
    ),
    origin: box,
    marks: [explained("site", 0, 0, piece)],
    box,
    boxes: [box],
    selects: { kind: "site", name: site.name },
  };
}

function nearMiddle(layout: Layout, piece: Piece, obstacles: Box[]): Placed | null {
  const away = (box: Box): number =>
    distance(centerOf(box), { x: layout.width / 2, y: layout.height / 2 });
  const [box] = freeSpots(piece.box, layout, obstacles, 4).sort((a, b) => away(a) - away(b));
  return box ? { piece, box } : null;
}

/** `obstacles` are the occupied areas. */
function drawSites(
  layout: Layout,
  picture: Picture,
  obstacles: Box[],
  { boundaries, links }: SiteHints,
): SiteDrawing {
  const sites = picture.faults?.sites ?? [];
  const regions = sites.flatMap((site, index) => {
    const box = layout.regions[index];
    return box ? [{ site, name: site.name, box }] : [];
  });
  const notes = regions.map(({ site, box }) => header(site, box, sites, picture));
  const marks = regions.map(({ box: { x, y, width, height } }): Mark => ({
    d: outline(x, y, width, height, 16),
    fill: "bg",
    stroke: "peg",
    width: 1.2,
  }));

  regions.forEach((first, firstIndex) => {
    regions.slice(firstIndex + 1).forEach((second) => {
      const time = formatDuration(first.site.latencies_us[regions.indexOf(second)] ?? 0);
      const taken = [...obstacles, ...notes.map(({ box }) => box)];
      const others = layout.regions.filter((box) => box !== first.box && box !== second.box);
      const lines = OFFSETS.map((offset) => connector(first.box, second.box, offset)).filter(
        (line) => others.every((box) => lengthInside(...line, grown(box, 8)) === 0),
      );
      const points = (line: Segment): Point[] => SHARES.map((share) => between(...line, share));
      const choices = [
        { avoided: [...taken, ...boundaries], crossed: links },
        { avoided: taken, crossed: links },
        { avoided: [...taken, ...boundaries], crossed: NO_LINES },
        { avoided: taken, crossed: NO_LINES },
      ];
      const chip = linkChip(time, null);
      const onLine = choices
        .flatMap((choice) => lines.map((line) => ({ line, ...choice })))
        .map(({ line, avoided, crossed }) => ({
          line,
          placed: placeLabel(layout, [chip], points(line), avoided, crossed),
        }))
        .find(({ placed }) => placed);
      // With more sites, the latencies of those that are not neighbors are only in the details.
      const names = [first, second].map(({ name }) => ellipsize(name, SHORT_NAME, NAME));
      const named = linkChip(`${names.join(" – ")} ${time}`, null);
      const placed =
        onLine?.placed ??
        (sites.length <= 3 ? nearMiddle(layout, named, [...taken, ...layout.regions]) : null);
      if (!placed) return;
      if (onLine) {
        const d = linePath([onLine.line[0], centerOf(placed.box), onLine.line[1]]);
        marks.push({ d, stroke: "line", width: 1.5, dash: "1 5", cap: "round" });
      }
      const { piece, box } = placed;
      const key = `latency ${firstIndex} ${regions.indexOf(second)}`;
      notes.push({
        key,
        origin: box,
        marks: [explained("latency", 0, 0, piece)],
        box,
        boxes: [box],
      });
    });
  });
  return { regions, marks, notes };
}

/** Returns the areas that clients should leave to names and latencies. */
function labelAreas(regions: readonly Box[]): Box[] {
  return regions.flatMap((region, index) => [
    { ...region, height: HEADER },
    ...regions.slice(index + 1).map((other) => {
      const { x, y } = between(...connector(region, other, 0.5), 0.5);
      return { x: x - 29, y: y - 11, width: 58, height: 22 };
    }),
  ]);
}

export const siteSupport: SiteSupport = { arrange: arrangeSites, labelAreas, draw: drawSites };
