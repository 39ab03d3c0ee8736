// Pins the reasons for the next events to their hosts: a leader's ACKs, what a timer is about to do,
// the ephemeral znodes that depend on a session, and the synchronization that a server needs.
import type { ClientFrame, Host, ServerFrame, SyncForecast, ZnodeFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import type { Tree } from "../../engine/model/record/data-history";
import { type Deadline, imminentDeadlines } from "../../engine/model/picture/timer-deadlines";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import { flag, syncChip } from "../pieces/chip";
import { at, explained, type Piece, sized } from "../pieces/marks";
import { box, disc } from "../pieces/outlines";
import { deadlineEffect, deadlineInk, TIME_SLOT } from "../pieces/timer-ring";
import { ackDots } from "../pieces/slot";
import { label, textWidth } from "../pieces/text";
import { cachePer } from "./cache";
import { fitPath } from "./client-figure";
import { between, centerOf, distance, linePath } from "./geometry";
import type { Scene } from "./scene-items";
import { slotOf } from "./layout";
import { noteOf, placeBeside } from "./flag-placement";

const TEXT = { size: 12, weight: 700, fill: "text" };

export function pinReasons(scene: Scene, picture: Picture, isViewpoint: boolean): void {
  const { hidden } = scene;
  if (hidden.includes("reasons")) return;
  for (const deadline of imminentDeadlines(picture)) pinEffect(scene, deadline);
  if (!hidden.includes("tally") && !hidden.includes("acks"))
    for (const server of picture.servers) pinAcks(scene, server);
  if (!hidden.includes("timers") && !isViewpoint)
    for (const client of picture.clients) pinEphemerals(scene, client, picture.data.committed);
  if (!hidden.includes("names"))
    for (const forecast of picture.ensemble?.sync_forecasts ?? []) pinForecast(scene, forecast);
}

/** `ink` is the color of a line from the note to the host's ring. */
function pin(scene: Scene, host: Host, topic: string, forms: Piece[], ink: string): void {
  const placed = placeBeside(scene, host, forms);
  const slot = slotOf(scene.layout, host);
  if (!placed || !slot) return;
  const spoiler = topic === "forecast";
  const marks = [{ ...explained(topic, 0, 0, placed.piece), spoiler }];
  scene.notes.push({ ...noteOf(`${host} ${topic}`, placed), host, marks });
  const radius = slot.zone.width / 2 - 3;
  const end = centerOf(placed.box);
  const start = between(slot.anchor, end, radius / distance(slot.anchor, end));
  const line = { d: linePath([start, end]), stroke: ink, width: 2.5 };
  scene.spots.push(line);
  if (topic !== "ephemeral") return;
  // The ring is empty while no leader times the session.
  scene.spots.push({
    d: disc(radius),
    dx: slot.anchor.x,
    dy: slot.anchor.y,
    stroke: "groove",
    width: 2.5,
  });
  scene.highlights.push({ d: disc(4.5), dx: start.x, dy: start.y, fill: ink });
}

/** The top left corner is left free for TimerLayer.svelte, which draws the time. */
function pinEffect(scene: Scene, deadline: Deadline): void {
  const text = deadlineEffect(deadline);
  const stroke = deadlineInk(deadline);
  const form = (x: number, y: number): Piece => {
    const width = Math.max(TIME_SLOT.width, x + textWidth(text, TEXT) + 6);
    const height = y + TIME_SLOT.height;
    return sized(width, height, [
      { d: box(0, 0, width, height, 6), fill: "spot", stroke, width: 1.4 },
      label(text, x, y + TIME_SLOT.height / 2, TEXT),
    ]);
  };
  pin(scene, deadline.host, "ring", [form(6, 15), form(TIME_SLOT.width, 0)], stroke);
}

function pinAcks(scene: Scene, { sid, up }: ServerFrame): void {
  const progress = up?.tray;
  if (progress?.of !== "acks" || !progress.zxid) return;
  const { have, need, zxid } = progress;
  const count = t("stage.acks", { have, need });
  const text = scene.hidden.includes("logs") ? count : `${formatZxid(zxid)} · ${count}`;
  const card = (caption: string): Piece => {
    const dots = ackDots(progress, caption);
    const width = dots.box.width + 12;
    const height = dots.box.height + 6;
    return sized(width, height, [
      { d: box(0, 0, width, height, 9), fill: "surface", stroke: "m-broadcast", width: 1.4 },
      at(6, 4, dots.marks),
    ]);
  };
  const cards = scene.layout.size === "micro" ? [] : [card(text), card(count)];
  pin(scene, serverHost(sid), "tally", [...cards, flag(count, "neutral")], "m-broadcast");
}

const ephemerals = cachePer<ZnodeFrame[]>(1);

function pinEphemerals(scene: Scene, { host, session }: ClientFrame, tree: Tree): void {
  // Most trees have none, and searching a large one after every commit would be slow.
  if (!scene.servers.some(({ up }) => up?.sessions.some((one) => one.ephemerals > 0))) return;
  const [first, ...more] = ephemerals(tree)
    .get("", () => tree.all().filter(({ owner }) => owner))
    .filter((znode) => znode.owner === host && (!session || znode.ephemeral_owner === session));
  if (!first) return;
  const count = more.length > 0 ? ` +${more.length}` : "";
  const style = { ...TEXT, mono: true };
  const tag = (room: number, word: string): Piece => {
    const path = fitPath(first.path, room, style) + count;
    const width = Math.max(textWidth(path, style), textWidth(word, TEXT)) + 14;
    const height = word ? 35 : 20;
    return sized(width, height, [
      { d: box(0, 0, width, height, 6), fill: "surface", stroke: "m-client", width: 2 },
      label(path, 7, 10, style),
      label(word, 7, 25, { ...TEXT, weight: 500, fill: "muted" }),
    ]);
  };
  const forms = [tag(100, t("stage.ephemeral")), tag(60, "")];
  pin(scene, host, "ephemeral", forms, "m-client");
}

function pinForecast(scene: Scene, forecast: SyncForecast): void {
  const forms = [t("stage.needs"), ""].map((word) => syncChip(word, forecast));
  pin(scene, serverHost(forecast.learner), "forecast", forms, "text");
  const item = scene.hosts.find(({ host }) => host === serverHost(forecast.learner));
  if (item) item.nameSuffix = `${t("stage.name.separator")}${t("stage.needs")} ${forecast.mode}`;
}
