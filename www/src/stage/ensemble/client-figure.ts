// A client on the stage: its pawn, its lock, its last call and its watches. The origin is the
// center of the pawn.
import type { CallFrame, ClaimFrame, ClientFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { flag } from "../pieces/chip";
import { client as pawn, clientLook } from "../pieces/client";
import { explained, type Piece } from "../pieces/marks";
import { methodOf } from "../pieces/message";
import { ellipsize, textWidth, type TextStyle } from "../pieces/text";
import type { Flag } from "./flags";
import { type Figure, textLine } from "./figure-rows";
import { CLIENT_SLOTS, type ClientSize } from "./sizes";

const CODE: TextStyle = { size: 12.5, weight: 700, fill: "text", mono: true };
const PLAIN: TextStyle = { size: 12.5, weight: 500, fill: "muted" };
const FLAG_TEXT: TextStyle = { size: 12, weight: 700, fill: "text" };

/** The claim to show: a lost one, else a held one, else the first. */
export const mainClaim = ({ claims }: ClientFrame): ClaimFrame | undefined =>
  claims.find(({ lost }) => lost) ?? claims.find(({ held }) => held) ?? claims[0];

/** The last word of the keys of a claim's texts. */
const CLAIM_KINDS = {
  lock: "lock",
  master: "master",
  registration: "member",
  lease: "other",
  other: "other",
} as const;

/** The client's most important state as a flag, with a shorter text for small clients. */
function stateFlag(
  client: ClientFrame,
  clients: readonly ClientFrame[],
): (Flag & { short: string }) | null {
  const claim = mainClaim(client);
  const kind = CLAIM_KINDS[claim?.resource ?? "other"];
  if (claim?.lost) {
    const [text, short] = [t(`stage.claim.lost.${kind}`), t("stage.claim.lost.short")];
    return { topic: "claim", text, short, tone: "viewer", icon: "eye" };
  }
  if (client.expired_unaware) {
    const text = t("stage.client.Expired");
    return {
      topic: "expired",
      text,
      short: t("stage.client.expiredShort"),
      tone: "viewer",
      icon: "eye",
    };
  }
  if (!claim) return null;
  if (claim.held) {
    const text = t(`stage.claim.held.${kind}`);
    const short = kind === "member" ? text : t("stage.claim.held.short");
    return { topic: "claim", text, short, tone: "ok", icon: kind === "lock" ? "lock" : "check" };
  }
  const ahead = clients.find(({ host }) => host === claim.waits_for)?.name.toUpperCase();
  const short = t("stage.claim.waiting");
  const text = ahead ? t("stage.claim.waitsFor", { client: ahead }) : short;
  return { topic: "claim", text, short, tone: "neutral", icon: "wait" };
}

/** For `exists`, NONODE is an answer and not an error. */
export const isAbsence = ({ op, result }: CallFrame): boolean =>
  op === "exists" && result === "NONODE";

/** The result of a call, or the state of a client that is not connected. */
function outcome(
  client: ClientFrame,
  call: CallFrame | undefined,
  size: ClientSize,
): [string, TextStyle] | null {
  // That error says more than "not connected", which the hollow pawn shows too.
  const hasLostCall = client.state === "Disconnected" && call?.result === "CONNECTIONLOSS";
  if (client.state !== "Connected" && !(hasLostCall && size === "full"))
    return [t(`stage.client.${client.state}`), PLAIN];
  if (!call) return null;
  if (call.result === null)
    return [t(size === "full" ? "stage.call.pending" : "stage.call.pendingShort"), PLAIN];
  if (isAbsence(call)) return [t("stage.read.absent"), { ...PLAIN, weight: 700 }];
  if (call.result !== "OK") return [call.result, { ...CODE, fill: "danger" }];
  // A result may be outdated by now, so it must not look like a current value.
  // A small client has no line for the call, so its result names the operation.
  if (call.found === null)
    return [size === "full" ? "OK" : `${methodOf(call)} OK`, { ...PLAIN, weight: 700 }];
  const found = call.op === "get" ? `"${call.found}"` : call.found || "[]";
  return [found, { ...CODE, fill: "muted" }];
}

/** A long path keeps its parent and its sequence number, or else its end. */
export function fitPath(path: string, room: number, style: TextStyle): string {
  const parent = path.slice(0, path.lastIndexOf("/") + 1);
  const sequence = /\d{10}$/.exec(path)?.[0];
  const elided = parent.length > 1 ? `${parent}…${sequence ? Number(sequence) : ""}` : path;
  const forms = [path, `…/${path.slice(parent.length)}`, elided];
  return forms.find((text) => textWidth(text, style) <= room) ?? ellipsize(path, room, style, true);
}

const withPath = (verb: string, path: string, room: number, style: TextStyle): string =>
  `${verb} ${fitPath(path, room - 4 - textWidth(`${verb} `, style), style)}`;

/** The value is shown only if the path leaves room for some of it. */
function callText(frame: CallFrame, room: number): string {
  const [op, { path, value }] = [methodOf(frame), frame];
  const call = path ? withPath(op, path, room, CODE) : op;
  const left = room - 4 - textWidth(`${call} ""`, CODE);
  const fits = value && left >= Math.min(36, textWidth(value, CODE));
  return fits ? `${call} "${ellipsize(value, left, CODE)}"` : call;
}

/** `running` is false once the client has crashed. `gap` stays free between the pawn and the text. */
export function clientFigure(
  client: ClientFrame,
  clients: readonly ClientFrame[],
  running: boolean | undefined,
  size: ClientSize,
  gap = 0,
): Figure {
  const { width: room, height, scale, radius } = CLIENT_SLOTS[size];
  const name = client.name.toUpperCase();
  const isLong = textWidth(name, { size: 13, weight: 800 }) > 32 && size !== "tiny";
  const { marks } = pawn({
    name: isLong ? name.charAt(0) : name,
    ...clientLook(client, running),
    scale,
  });
  const boxes = [{ x: -radius, y: -radius, width: 2 * radius, height: 2 * radius }];
  const state = stateFlag(client, clients);
  if (size === "tiny") {
    const sign =
      state && explained(state.topic, radius - 20, -radius, flag("", state.tone, state.icon));
    return {
      marks: sign ? [...marks, { ...sign, spoiler: state.tone === "viewer" }] : marks,
      boxes,
    };
  }

  let y = radius + gap;
  const addLine = (topic: string, piece: Piece | undefined, spoiler = false): void => {
    if (!piece || y + piece.box.height > height + gap - radius + 1) return;
    const x = -piece.box.width / 2;
    marks.push({ ...explained(topic, x, y, piece), spoiler });
    boxes.push({ ...piece.box, x, y });
    y += piece.box.height;
  };
  const fitting = (forms: Piece[]): Piece | undefined => forms.find(({ box }) => box.width <= room);
  if (state) {
    const { topic, text, short, tone, icon } = state;
    const forms = [flag(text, tone, icon), flag(text, tone), flag(short, tone, icon)];
    addLine(topic, fitting(forms), tone === "viewer");
  }
  if (client.expired_unaware && state?.topic !== "expired")
    addLine("expired", fitting([flag(t("stage.client.Expired"), "viewer")]), true);
  if (isLong) addLine("host", textLine(name, FLAG_TEXT, room));
  if (running === false) {
    addLine("host", textLine(t("stage.client.crashed"), PLAIN, room));
    return { marks, boxes };
  }

  const last = client.done.at(-1);
  // "Not connected" replaces the result, so a call that has succeeded would look pending.
  const hidesLast = client.state !== "Connected" && last?.result === "OK";
  const call = client.pending[0] ?? (hidesLast ? undefined : last);
  const claim = mainClaim(client);
  if (claim && client.state === "Connected" && !client.pending[0]) {
    addLine("claim", textLine(claim.path, { ...CODE, weight: 500, fill: "muted" }, room));
  } else {
    if (call && size === "full") addLine("call", textLine(callText(call, room), CODE, room));
    const result = outcome(client, call, size);
    if (result) addLine("call", textLine(...result, room));
  }
  const [watch, ...more] = client.watches;
  if (watch && !client.expired_unaware) {
    const style = { ...FLAG_TEXT, weight: 600, fill: "m-client" };
    const count = more.length > 0 ? ` +${more.length}` : "";
    const text = withPath(
      t("stage.client.watches"),
      watch.path,
      room - textWidth(count, style),
      style,
    );
    addLine("watch", textLine(text + count, style, room));
  }
  return { marks, boxes };
}
