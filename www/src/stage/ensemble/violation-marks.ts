// Marks the evidence for an ending that breaks a guarantee: the values and log entries that conflict,
// and the reply that a client should not have received.
import type { ClientFrame, HarmKind, Sid } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { serverHost } from "../../engine/model/hosts";
import type { Picture } from "../../engine/model/picture/picture";
import type { Mark } from "../pieces/marks";
import { disc } from "../pieces/outlines";
import type { Flag } from "./flag";
import { grown, outline } from "./geometry";
import { topicBoxes } from "./hit-test";
import type { Layout } from "./layout";
import type { Item } from "./scene-items";

/** These only locate where two logs differ, so the write there may well deserve its OK. */
const ABOUT_DIVERGENCE = ["Z3", "Z13", "Z15"];

/** The tooltip topic of the part of a server that is wrong, by the kind of the ending. */
const WRONG_PARTS: Partial<Record<HarmKind, string>> = {
  "write-lost": "value",
  "commit-lost": "value",
  "uncommitted-write": "value",
  "split-brain": "value",
  "stale-data": "value",
  diverged: "value",
  "epoch-reused": "epoch",
  "unsafe-election": "vote",
};
const LINE = { stroke: "danger", width: 3 };

/** `zxid` has the form of `formatZxid`. */
export type WrongEntry = { sid: Sid; zxid: string };

/** The entries that the picture's ending is about. A lesson can hide that ending. */
export function wrongEntries({ ending, facts }: Pick<Picture, "ending" | "facts">): WrongEntry[] {
  if (!ending?.breaks_guarantee) return [];
  return facts.wrong_entries.map(({ sid, zxid }) => ({ sid, zxid: formatZxid(zxid) }));
}

export function violationMarks(items: readonly Item[], layout: Layout, picture: Picture): Mark[] {
  const { ending } = picture;
  if (!ending?.breaks_guarantee) return [];
  const hosts = new Set(ending.servers.map(serverHost));
  const entries = wrongEntries(picture);

  const marks = items.flatMap(({ key, marks, origin }): Mark[] => {
    const isWrong = (topic: string): boolean =>
      (hosts.has(key) && topic === WRONG_PARTS[ending.kind]) ||
      entries.some(({ sid, zxid }) => serverHost(sid) === key && topic.startsWith(`tile ${zxid} `));
    const outlines = topicBoxes(marks, origin)
      .filter(({ topic }) => isWrong(topic))
      .map(({ box }) => ({ d: outline(grown(box, 1), 7), ...LINE }));
    const ring = { d: disc(layout.metrics.piece * 0.54), dx: origin.x, dy: origin.y, ...LINE };
    return hosts.has(key) ? [ring, ...outlines] : outlines;
  });
  return [{ marks, spoiler: true }];
}

export function brokenReplyFlags({ done }: ClientFrame, { broken, ending }: Picture): Flag[] {
  if (!ending?.breaks_guarantee || !ending.record) return [];
  const isDivergence = broken.every(({ invariant }) => ABOUT_DIVERGENCE.includes(invariant));
  if (isDivergence && ending.kind !== "write-lost") return [];

  const record = formatZxid(ending.record);
  const gotOk = done.some(
    ({ result, found, zxid }) =>
      result === "OK" && found === null && zxid && formatZxid(zxid) === record,
  );
  const text = gotOk && t("stage.flag.brokenReply", { zxid: record });
  return text
    ? [{ topic: "violation", text, shorter: ["OK"], tone: "violation", icon: "alert" }]
    : [];
}
