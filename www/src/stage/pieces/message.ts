// A message as a pill with its name and payload, centered on the origin.
import type { CallFrame, MessageFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { flag, zxidChip } from "./chip";
import { familyOf, paxosPill } from "./paxos-messages";
import { icon } from "./icons";
import { at, sized, type Ink, type Mark, type Piece } from "./marks";
import { box } from "./outlines";
import { ellipsize, label, textWidth, type TextStyle } from "./text";
import { familyInk, token, type TokenState } from "./message-token";
import { voteCard } from "./vote";

/** From largest to smallest. A name is never abbreviated, so a `token` has no text. */
export const MESSAGE_FORMS = ["full", "name", "slim", "token"] as const;
export type MessageForm = (typeof MESSAGE_FORMS)[number];

export type MessageOptions = {
  form?: MessageForm;
  /** The direction of travel in degrees. Without it, no arrow is drawn. */
  angle?: number;
  state?: TokenState;
  small?: boolean;
};

/** The methods of the client API whose names differ from the operations' in scripts. */
const METHODS: { readonly [op: string]: string } = {
  get: "getData",
  set: "setData",
  children: "getChildren",
};

/** The names of client requests in the ZooKeeper API. */
const API_NAMES: { readonly [kind: string]: string } = {
  ...METHODS,
  close: "closeSession",
  reply: "Reply",
  "watch event": "WatchedEvent",
};

export const messageName = ({ kind }: Pick<MessageFrame, "kind">): string =>
  API_NAMES[kind] ?? kind;

export const methodOf = ({ op }: CallFrame): string => METHODS[op] ?? op;

/** A field of a packet, to be shown as it is. Whatever has a meaning for the page is typed. */
export const fieldOf = ({ fields }: Pick<MessageFrame, "fields">, name: string): string =>
  fields.find((field) => field.name === name)?.value ?? "";

const PAYLOAD_WIDTH = 116;

function textPiece(text: string, style: TextStyle): Piece {
  return sized(textWidth(text, style), 0, [label(text, 0, 0, style)]);
}

function payloadOf(message: MessageFrame, fill: Ink, size: number): Piece[] {
  const style = { size, weight: 700, fill, mono: true };
  const code = (text: string, keepEnd = false): Piece[] =>
    text ? [textPiece(ellipsize(text, PAYLOAD_WIDTH, style, keepEnd), style)] : [];
  if (message.vote) return [voteCard(message.vote, { height: 20, size: 12, named: false })];
  const word = (text: string): Piece[] => [textPiece(text, { size, weight: 600, fill })];
  if (message.acknowledges) return word(t("stage.message.ackFor", { name: message.acknowledges }));
  if (message.kind === "connectResponse" && message.letters === "ERR")
    return word(t("stage.message.rejected"));
  if (message.family !== "client") return message.zxid ? [zxidChip(message.zxid, size)] : [];
  if (message.kind !== "reply") return code(message.path ?? "", true);
  if (message.letters === "ERR") return code(fieldOf(message, "err"));
  return code(message.value === undefined ? "OK" : `"${message.value}"`);
}

export function messagePill(message: MessageFrame, options: MessageOptions = {}): Piece {
  if (message.paxos) return paxosPill(message, options);

  const { form = "full", angle, state = "flight", small = false } = options;
  const family = familyOf(message);
  const hollow = message.reply && family === "client" && state !== "dropped";
  if (form === "token") return token(family, hollow, state);

  const ink = state === "dropped" ? "lost" : familyInk(family);
  const fill = hollow ? "text" : `i-${ink}`;
  const isSlim = form === "slim" && state === "flight";
  const [height, size, gap] = isSlim ? [18, 12, 3] : small ? [26, 12, 5] : [31, 13, 6];
  const parts = [textPiece(messageName(message), { size, weight: isSlim ? 700 : 800, fill })];
  if (form === "full") parts.push(...payloadOf(message, fill, size));
  if (state === "held")
    parts.push(flag(form === "full" ? t("stage.message.held") : "", "fault", "pause"));
  // A cross would read as the value X.
  if (state === "dropped") parts.push(flag(t("stage.message.lost"), "fault"));
  if (angle !== undefined && form !== "slim") {
    const arrow = sized(11, 0, [icon("arrow", 5.5, 0, fill, angle)]);
    if (Math.abs(angle) > 90) parts.unshift(arrow);
    else parts.push(arrow);
  }

  const padding = gap + 3;
  const width = Math.ceil(
    parts.reduce((sum, part) => sum + part.box.width + gap, 2 * padding - gap),
  );
  const d = box(-width / 2, -height / 2, width, height, height);
  const marks: Mark[] = [
    { d, fill: `lip-m-${ink}`, dy: 3 },
    hollow ? { d, fill: "surface", stroke: `m-${ink}`, width: 2 } : { d, fill: `m-${ink}` },
  ];
  let x = padding - width / 2;
  for (const part of parts) {
    marks.push(at(x, -part.box.height / 2, part.marks));
    x += part.box.width + gap;
  }
  return { marks, box: { x: -width / 2, y: -height / 2, width, height: height + 3 } };
}
