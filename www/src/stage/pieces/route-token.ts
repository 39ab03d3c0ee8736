// The smallest form of a message that still names both of its hosts, centered on the origin.
import type { Host, MessageFrame, ServerFrame } from "../../engine/types";
import { called } from "../../engine/model/hosts";
import { icon } from "./icons";
import type { Mark, Piece } from "./marks";
import { familyInk, type TokenState } from "./message-token";
import { box } from "./outlines";
import { familyOf } from "./paxos-messages";
import { proposerLook } from "./proposer-colors";
import { label, textWidth } from "./text";

const HEIGHT = 17;
const PADDING = 3;
const ICON_WIDTH = 12;

/** "3→1". A server has its id alone, as on its piece. */
export function routeToken(
  message: MessageFrame,
  servers: readonly ServerFrame[],
  state: TokenState,
): Piece {
  const nameOf = (host: Host): string => called(host, servers).replace(/^S(?=\d)/, "");
  const family = state === "dropped" ? "lost" : familyInk(familyOf(message));
  const proposer = state === "dropped" ? undefined : message.paxos?.ballot?.proposer;
  const fill = proposer ? proposerLook(proposer).fill : `m-${family}`;
  const style = { size: 12, weight: 700, fill: proposer ? "cell-ink" : `i-${family}` };

  const text = `${nameOf(message.from)}→${nameOf(message.to)}`;
  const width = Math.ceil(
    textWidth(text, style) + 2 * PADDING + (state === "flight" ? 0 : ICON_WIDTH),
  );
  const [x, y] = [-width / 2, -HEIGHT / 2];
  const marks: Mark[] = [
    { d: box(x, y, width, HEIGHT, 6), fill, stroke: proposer ? "cell-ink" : "edge", width: 1 },
    label(text, x + PADDING, 0, style),
  ];
  if (state !== "flight")
    marks.push(icon(state === "held" ? "pause" : "cross", -x - ICON_WIDTH / 2 - 1, 0, style.fill));
  return { marks, box: { x, y, width, height: HEIGHT } };
}
