// The front door's arrangement of the stage, its large pawn, and its count of stored copies.
import type { Host } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { colorOf } from "../../engine/model/picture/value-colors";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { flag } from "../../stage/pieces/chip";
import { client as pawn, clientLook } from "../../stage/pieces/client";
import type { Piece, Point, Size } from "../../stage/pieces/marks";
import { ackDots } from "../../stage/pieces/slot";
import { Cache } from "../../ui/cache";
import { wallMarks } from "../../stage/pieces/partition";
import type { Level } from "../../stage/ensemble/detail-levels";
import { between, centered, centerOf, distance, union } from "../../stage/ensemble/geometry";
import type { Cell, Layout } from "../../stage/ensemble/layout";
import { type Facing, movedCell, stackedCell } from "../../stage/ensemble/layout/cell";
import { crownTop, METRICS } from "../../stage/ensemble/layout/sizes";
import type { Item, Overlay, Scene } from "../../stage/ensemble/scene-items";
import { type Partition, sidesOf } from "../../stage/ensemble/sides";

/** The centers of the controls and hints that stand on the stage. */
export type Places = { swatches: Point; crash: Point; cut: Point; cutLine: [Point, Point] };

const WIDE: Size = { width: 900, height: 330 };
const TALL: Size = { width: 340, height: 480 };
const PAWN_SCALE = 1.5;
const WALL = { length: 190, width: 18 };
const RIGHT: Facing = { side: "right", flow: "down" };
const ABOVE: Facing = { side: "across", flow: "up" };
const BELOW: Facing = { side: "across", flow: "down" };

const isWide = ({ width, height }: Size): boolean => width > 1.25 * height;

type Plan = Places & { servers: [Point, Facing][]; client: Point };

function planOf(area: Size): Plan {
  const from = (x: number, y: number): Point => ({ x: area.width / 2 + x, y: area.height / 2 + y });
  if (isWide(area)) {
    return {
      servers: [
        [from(180, -82), RIGHT],
        [from(180, 92), RIGHT],
        [from(-70, 0), BELOW],
      ],
      client: from(-330, 0),
      swatches: from(-330, 100),
      crash: from(315, 92),
      cut: from(25, -132),
      cutLine: [from(35, -105), from(85, 10)],
    };
  }
  return {
    servers: [
      [from(-88, -92), ABOVE],
      [from(88, -92), ABOVE],
      [from(-10, 62), RIGHT],
    ],
    client: from(-128, 182),
    swatches: from(55, 188),
    crash: from(60, -185),
    // On the left, the client's link to S1 would run through the hint.
    cut: from(110, 18),
    cutLine: [from(100, -16), from(0, -30)],
  };
}

export const placesOf: (area: Size) => Places = planOf;

const layouts = new Cache<Layout>(8);

function layOut({ width, height }: Size): Layout {
  return layouts.get(`${width} ${height}`, () => {
    const wide = isWide({ width, height });
    const plan = wide ? WIDE : TALL;
    const zoom = Math.min(width / plan.width, height / plan.height);
    const area = { width: width / zoom, height: height / zoom };
    const { servers, client, swatches } = planOf(area);
    const metrics = wide
      ? { ...METRICS.medium, piece: 112, zone: 132 }
      : { ...METRICS.small, piece: 94, zone: 112 };
    const slots = {
      width: wide ? 180 : 142,
      column: metrics.line,
      notes: metrics.line * (wide ? 2 : 1),
    };
    const cellAt = ([anchor, facing]: [Point, Facing]): Cell => {
      const reach = facing === ABOVE ? crownTop(metrics) : metrics.zone / 2;
      const room = facing === RIGHT ? area.width - anchor.x - metrics.zone / 2 - 6 : Infinity;
      const cell = stackedCell(
        metrics,
        facing,
        { ...slots, width: Math.min(room, slots.width) },
        reach,
      );
      // Beside a piece this large, the slots are level with it.
      const y = facing === RIGHT ? -metrics.line : 0;
      const { zone } = movedCell(cell, anchor);
      return { ...movedCell(cell, { ...anchor, y: anchor.y + y }), anchor, zone };
    };
    const zone = centered(client, { width: 76, height: 100 });
    const bare = { status: null, column: null, notes: { ...client, width: 0, height: 0 }, zone };
    return {
      ...area,
      zoom,
      shape: "ring",
      metrics,
      servers: new Map(servers.map((place, index) => [serverHost(index + 1), cellAt(place)])),
      clients: new Map([["c1", { ...cellAt([client, BELOW]), ...bare }]]),
      islands: [],
      sites: [],
      arcRoom: 0,
      key: null,
      reserved: [centered(swatches, { width: 170, height: 76 })],
    };
  });
}

/** One dot per server, filled once the leader knows that it has stored the write. */
function copies({ up, log }: Picture["servers"][number]): Piece | null {
  const tray = up?.tray?.of === "acks" ? up.tray : null;
  const entry = log.find(({ zxid }) => tray?.zxid && formatZxid(zxid) === formatZxid(tray.zxid));
  const color = colorOf(entry?.value);
  if (!tray || !color) return null;
  return ackDots(tray, t("door.enough", { need: tray.need, all: tray.slots.length }), color);
}

/** The pieces here never move, so a wall stands in front of each server that is cut off. */
function wallsOf({ servers }: Layout, sides: readonly Host[][]): [Point, Point][] {
  const alone = sides.filter((side) => side.length === 1).flat();
  return [...servers]
    .filter(([host]) => alone.includes(host))
    .map(([, own]) => {
      const others = [...servers.values()].filter((cell) => cell !== own);
      const facing = centerOf(union(others.map(({ zone }) => zone)));
      const middle = between(own.anchor, facing, 0.53);
      const reach = WALL.length / 2 / distance(own.anchor, facing);
      const [x, y] = [(facing.y - own.anchor.y) * reach, (own.anchor.x - facing.x) * reach];
      return [
        { x: middle.x + x, y: middle.y + y },
        { x: middle.x - x, y: middle.y - y },
      ];
    });
}

function partition(layout: Layout, { cuts }: Picture): Partition | null {
  const sides = sidesOf([...layout.servers.keys()], cuts);
  const stones = Math.ceil(WALL.length / WALL.width);
  const gaps = wallsOf(layout, sides).flatMap((wall) =>
    Array.from({ length: stones + 1 }, (_, index) =>
      centered(between(...wall, index / stones), { width: WALL.width, height: WALL.width }),
    ),
  );
  return sides.length > 1 ? { sides, gaps } : null;
}

/** The button stands at the end of the wall that is further from the links of the client. */
function removeButton(wall: [Point, Point], { width }: Size): Item {
  const name = t("door.reconnect");
  const { marks, box: size } = flag(name, "fault", "cross");
  const box = centered(wall[0].x + wall[0].y > wall[1].x + wall[1].y ? wall[0] : wall[1], size);
  box.x = Math.max(2, Math.min(box.x, width - box.width - 2));
  const selects = { kind: "partition" } as const;
  return { key: "partition", name, marks, origin: box, box, boxes: [box], selects };
}

function refine(scene: Scene, picture: Picture, level: Level): Scene {
  const [client] = picture.clients;
  const name = level === "simple" ? t("door.you") : "C1";
  const hosts = scene.hosts.map((item) => {
    if (item.host !== client?.host || !client)
      return {
        ...item,
        nameSuffix: t(picture.running.get(item.key) ? "door.name.crash" : "door.name.start"),
      };
    const { key, origin, box } = item;
    const { host } = client;
    const { marks } = pawn({ name, ...clientLook(client, true), scale: PAWN_SCALE });
    return { key, host, origin, box, boxes: [box], marks };
  });
  // The latency of S2's link is part of the set-up, and not something that the visitor did. It gets
  // no label, and does not make an unused link visible.
  const links = scene.links.filter(
    ({ connected, busy, blocked, down }) =>
      blocked.includes(true) || (!down && (connected || busy.includes(true))),
  );
  const walls = wallsOf(scene.layout, scene.partition?.sides ?? []);
  const notes = walls.slice(0, 1).map((wall) => removeButton(wall, scene.layout));
  for (const server of level === "simple" ? picture.servers : []) {
    const piece = copies(server);
    const cell = scene.layout.servers.get(serverHost(server.sid));
    if (!piece || !cell?.status || !cell.column) continue;
    // At the simple level, these two slots are empty.
    const { x, y } = centerOf(union([cell.status, cell.column]));
    const box = centered({ x: cell.align === 0 ? cell.status.x + 56 : x, y }, piece.box);
    notes.push({
      key: `copies ${server.sid}`,
      origin: box,
      marks: [{ marks: piece.marks, result: { name: "tally", box: piece.box } }],
      box,
      boxes: [box],
    });
  }
  const spots = walls.flatMap((wall) => wallMarks(wall, WALL.width));
  return { ...scene, hosts, links, notes, spots };
}

export const doorOverlay = (level: Level): Overlay => ({
  layOut,
  partition,
  notes: (_, notes) => notes.filter(({ topic }) => level === "protocol" || topic === "ring"),
  refine: (scene, picture) => refine(scene, picture, level),
});
