// Marks the evidence for an ending that breaks a guarantee: the values and log entries that conflict,
// and the reply that a client should not have received.
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Mark } from "../pieces/marks";
import { disc } from "../pieces/outlines";
import { grown, outline } from "./geometry";
import { topicBoxes } from "./hit-test";
import { pinFlags } from "./flag-placement";
import type { Scene } from "./scene-items";

/** These only locate where two logs differ, so the write there may well deserve its OK. */
const ABOUT_DIVERGENCE = ["Z3", "Z13", "Z15"];

export function markViolations(scene: Scene, { broken, ending, clients }: Picture): void {
  if (!ending?.breaks_guarantee) return;
  const hosts = new Set(ending.servers.map(serverHost));
  const records = ending.record ? [formatZxid(ending.record)] : [];
  const isMarked = (topic: string): boolean =>
    topic === "value" || records.includes(topic.split(" ")[1] ?? "");
  const line = { stroke: "danger", width: 3 };
  const marks = scene.hosts
    .filter(({ key }) => hosts.has(key))
    .flatMap(({ marks, origin }): Mark[] => [
      { d: disc(scene.layout.metrics.piece * 0.54), dx: origin.x, dy: origin.y, ...line },
      ...topicBoxes(marks, origin)
        .filter(({ topic }) => isMarked(topic))
        .map(({ box }) => ({ d: outline(grown(box, 1), 7), ...line })),
    ]);
  scene.highlights.push({ marks, spoiler: true });
  const isDivergence = broken.every(({ invariant }) => ABOUT_DIVERGENCE.includes(invariant));
  if (isDivergence && ending.kind !== "write-lost") return;
  for (const { host, done } of clients) {
    const call = done.findLast(
      ({ result, found, zxid }) =>
        result === "OK" && found === null && zxid && records.includes(formatZxid(zxid)),
    );
    if (!call?.zxid) continue;
    const text = t("stage.flag.brokenReply", { zxid: formatZxid(call.zxid) });
    pinFlags(scene, host, [
      { topic: "violation", text, shorter: ["OK"], tone: "violation", icon: "alert" },
    ]);
  }
}
