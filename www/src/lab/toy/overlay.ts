// The front door's arrangement of the stage, its large pawn, and its count of stored copies.
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { colorOf } from "../../engine/model/picture/value-colors";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { flag } from "../../stage/pieces/chip";
import { client as pawn, clientLook } from "../../stage/pieces/client";
import type { Piece, Point, Size } from "../../stage/pieces/marks";
import { ackDots } from "../../stage/pieces/slot";
import { Cache } from "../../stage/ensemble/cache";
import { centered, centerOf } from "../../stage/ensemble/geometry";
import { serverSlot, type Layout } from "../../stage/ensemble/layout";
import type { Level } from "../../stage/ensemble/detail-levels";
import { noteOf } from "../../stage/ensemble/flag-placement";
import type { Item, Scene } from "../../stage/ensemble/scene-items";
import type { Overlay } from "../../stage/ensemble/scene";
import { type Facing, SERVER_METRICS } from "../../stage/ensemble/sizes";

/** The centers of the controls and hints that stand on the stage. */
export type Places = { swatches: Point; crash: Point; cut: Point; cutLine: [Point, Point] };

const WIDE: Size = { width: 900, height: 330 };
const TALL: Size = { width: 340, height: 480 };
const PAWN_SCALE = 1.5;

const isWide = ({ width, height }: Size): boolean => width > 1.25 * height;

type Plan = Places & { servers: [Point, Facing][]; client: Point };

function planOf(area: Size): Plan {
  const from = (x: number, y: number): Point => ({ x: area.width / 2 + x, y: area.height / 2 + y });
  if (isWide(area)) {
    return {
      servers: [
        [from(180, -82), "right"],
        [from(180, 92), "right"],
        [from(-70, 0), "down"],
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
      [from(-88, -92), "up"],
      [from(88, -92), "up"],
      [from(-10, 62), "right"],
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
    const size = wide ? "full" : "mini";
    const metrics = { ...SERVER_METRICS[size], piece: wide ? 112 : 94, zone: wide ? 132 : 112 };
    const zone = centered(client, { width: 76, height: 100 });
    return {
      ...area,
      zoom,
      size,
      metrics,
      clientSize: "full",
      servers: new Map(
        servers.map(([anchor, facing], index) => [
          serverHost(index + 1),
          serverSlot(metrics, anchor, facing),
        ]),
      ),
      clients: new Map([["c1", { box: zone, zone, anchor: client, home: null }]]),
      regions: [],
      key: { x: 0, y: 0, width: 0, height: 0 },
      reserved: [centered(swatches, { width: 190, height: 90 })],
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

function removeButton(note: Item, { width }: Size): Item {
  const name = t("door.reconnect");
  const { marks, box: size } = flag(name, "fault", "cross");
  const box = centered(centerOf(note.box), size);
  box.x = Math.max(2, Math.min(box.x, width - box.width - 2));
  return { ...note, name, marks, origin: box, box, boxes: [box] };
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
  const notes = scene.notes
    .filter(({ selects }) => selects?.kind !== "way")
    .filter(({ host, key }) => level === "protocol" || host === undefined || key === `${host} ring`)
    .map((note) => (note.key === "partition" ? removeButton(note, scene.layout) : note));
  for (const server of level === "simple" ? picture.servers : []) {
    const piece = copies(server);
    const slot = scene.layout.servers.get(serverHost(server.sid));
    if (!piece || !slot) continue;
    // At the simple level, the space for the details is empty.
    const { x, y, width, height } = slot.details;
    const box = centered(
      {
        x: x + (slot.facing === "right" ? 56 : width / 2),
        y: y + (slot.facing === "down" ? 24 : height / 2),
      },
      piece.box,
    );
    notes.push(noteOf(`copies ${server.sid}`, { piece, box }));
  }
  return { ...scene, hosts, links, notes };
}

export const doorOverlay = (level: Level): Overlay => ({
  layOut,
  refine: (scene, picture) => refine(scene, picture, level),
});
