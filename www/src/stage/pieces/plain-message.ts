// A message on the front door, centered on the origin: a vote, a write, its acknowledgment, or a mere dot.
import type { MessageFrame, ServerFrame } from "../../engine/types";
import { formatZxid } from "../../i18n/format";
import { t } from "../../i18n/t.svelte";
import { serverHost } from "../../engine/model/hosts";
import { icon } from "./icons";
import type { Mark, Piece } from "./marks";
import { box, disc } from "./outlines";
import { ellipsize, label, textWidth } from "./text";
import { familyInk } from "./message-token";
import { writeToken } from "./value";
import { ballot } from "./vote";

const WRITES: Readonly<Record<string, Parameters<typeof writeToken>[1]>> = {
  set: "solid",
  create: "solid",
  REQUEST: "solid",
  SNAPSHOT: "solid",
  PROPOSAL: "proposed",
  COMMIT: "committed",
  INFORM: "committed",
};

/** The value that a message writes, proposes or commits. The sender's log has that of a zxid. */
export function writtenValue(
  message: MessageFrame,
  servers: readonly ServerFrame[],
): string | undefined {
  const { kind, value, zxid, from } = message;
  if (kind === "REQUEST") return value;
  if (!Object.hasOwn(WRITES, kind) || !zxid || value !== undefined)
    return message.reply ? undefined : value;
  const log = servers.find(({ sid }) => serverHost(sid) === from)?.log;
  return log?.findLast((entry) => formatZxid(entry.zxid) === formatZxid(zxid))?.value;
}

const round = (radius: number, marks: Mark[]): Piece => ({
  marks,
  box: { x: -radius, y: -radius, width: 2 * radius, height: 2 * radius },
});

export function plainMessage(message: MessageFrame, servers: readonly ServerFrame[]): Piece {
  const { kind, family, letters, value } = message;
  if (message.ballot !== null) return ballot(`S${message.ballot}`);
  const state = Object.hasOwn(WRITES, kind) ? WRITES[kind] : undefined;
  if (state)
    return writeToken(writtenValue(message, servers), state, state === "committed" ? 11 : 15);
  const ink = `m-${familyInk(family)}`;
  if (kind === "ACK" && family === "broadcast")
    return round(10, [
      { d: disc(9), fill: "surface", stroke: "text", width: 1.5 },
      icon("disk", 0, 0, "text"),
    ]);
  if (kind !== "reply") return round(7, [{ d: disc(6), fill: ink }]);
  const style = { size: 13, weight: 700, fill: "text" };
  const answer =
    letters === "ERR" ? t("stage.message.error") : value === undefined ? "OK" : `"${value}"`;
  const text = ellipsize(answer, 100, style);
  const width = textWidth(text, style) + 20;
  return {
    marks: [
      { d: box(-width / 2, -12, width, 24, 12), fill: "surface", stroke: ink, width: 1.8 },
      label(text, 0, 0, style, "middle"),
    ],
    box: { x: -width / 2 - 1, y: -13, width: width + 2, height: 26 },
  };
}
