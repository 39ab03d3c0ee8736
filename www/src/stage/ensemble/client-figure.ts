// A client on the stage: its pawn, its lock, its last call and its watches.
import type { CallFrame, ClaimFrame, ClientFrame } from "../../engine/types";
import { t } from "../../i18n/t.svelte";
import { client as pawn, clientLook } from "../pieces/client";
import { methodOf } from "../pieces/message";
import { ellipsize, textWidth, type TextStyle } from "../pieces/text";
import type { Flag } from "./flag";
import { inColumn, inRow, textLine } from "./figure-rows";
import { noteFont } from "./layout/sizes";
import { flagNote, type Note } from "./notes";
import type { Figure, FigureStyle } from "./server-figure";

const CODE: TextStyle = { size: 12.5, weight: 700, fill: "text", mono: true };
const PLAIN: TextStyle = { size: 12.5, weight: 500, fill: "muted" };
const FLAG_TEXT: TextStyle = { size: 12, weight: 700, fill: "text" };

/** A call's text is enlarged only as far as this many of its characters still fit. */
const CALL_LENGTH = 22;

const callFont = ({ metrics, width }: FigureStyle): number => {
  const fitting = width / textWidth("x".repeat(CALL_LENGTH), { ...CODE, size: 1 });
  return Math.max(CODE.size, Math.min(noteFont(metrics), Math.floor(fitting)));
};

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

/** The client's most important state as a flag. */
function stateFlag(client: ClientFrame, clients: readonly ClientFrame[]): Flag | null {
  const claim = mainClaim(client);
  const kind = CLAIM_KINDS[claim?.resource ?? "other"];
  if (claim?.lost) {
    const [text, short] = [t(`stage.claim.lost.${kind}`), t("stage.claim.lost.short")];
    return { topic: "claim", text, shorter: [short], tone: "viewer", icon: "eye" };
  }
  if (!claim) return null;
  if (claim.held) {
    const text = t(`stage.claim.held.${kind}`);
    const short = kind === "member" ? text : t("stage.claim.held.short");
    return {
      topic: "claim",
      text,
      shorter: [short],
      tone: "ok",
      icon: kind === "lock" ? "lock" : "check",
    };
  }
  const ahead = clients.find(({ host }) => host === claim.waits_for)?.name.toUpperCase();
  const short = t("stage.claim.waiting");
  const text = ahead ? t("stage.claim.waitsFor", { client: ahead }) : short;
  return { topic: "claim", text, shorter: [short], tone: "neutral", icon: "wait" };
}

const expiredFlag = (): Flag => ({
  topic: "expired",
  text: t("stage.client.Expired"),
  shorter: [t("stage.client.expiredShort")],
  tone: "viewer",
  icon: "eye",
});

/** For `exists`, NONODE is an answer and not an error. */
export const isAbsence = ({ op, result }: CallFrame): boolean =>
  op === "exists" && result === "NONODE";

/** The result of a call, or the state of a client that is not connected. */
function outcome(client: ClientFrame, call: CallFrame | undefined): [string, TextStyle] | null {
  // That error says more than "not connected", which the hollow pawn shows too.
  const hasLostCall = client.state === "Disconnected" && call?.result === "CONNECTIONLOSS";
  if (client.state !== "Connected" && !hasLostCall)
    return [t(`stage.client.${client.state}`), PLAIN];
  if (!call) return null;
  if (call.result === null) return [t("stage.call.pending"), PLAIN];
  if (isAbsence(call)) return [t("stage.read.absent"), { ...PLAIN, weight: 700 }];
  if (call.result !== "OK") return [call.result, { ...CODE, fill: "danger" }];
  if (call.found === null) return ["OK", { ...PLAIN, weight: 800, fill: "ok" }];
  // A result may be outdated by now, so it must not look like a current or a written value.
  const found = call.op === "get" ? `"${call.found}"` : call.found || "[]";
  return [`→ ${found}`, { ...CODE, fill: "muted" }];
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
function callText(frame: CallFrame, room: number, style: TextStyle): string {
  const [op, { path, value }] = [methodOf(frame), frame];
  const call = path ? withPath(op, path, room, style) : op;
  const left = room - 4 - textWidth(`${call} ""`, style);
  const fits = value && left >= Math.min(36, textWidth(value, style));
  return fits ? `${call} "${ellipsize(value, left, style)}"` : call;
}

/** The last call and its result. Without room for the call, the result names the operation. */
function callNote(client: ClientFrame, figureStyle: FigureStyle): Note | null {
  const { width, align } = figureStyle;
  const size = callFont(figureStyle);
  const code = { ...CODE, size };
  const claim = mainClaim(client);
  if (claim && client.state === "Connected" && !client.pending[0]) {
    const style = { ...code, weight: 500, fill: "muted" };
    return { topic: "claim", forms: [textLine(claim.path, style, width)] };
  }

  const last = client.done.at(-1);
  // "Not connected" replaces the result, so a call that has succeeded would look pending.
  const hidesLast = client.state !== "Connected" && last?.result === "OK";
  const call = client.pending[0] ?? (hidesLast ? undefined : last);
  const said = outcome(client, call);
  if (!said) return null;
  const [words, style] = said;
  const result = textLine(words, { ...style, size }, width);
  if (!call) return { topic: "call", forms: [result] };

  const request = textLine(callText(call, width, code), code, width);
  const brief = call.result === "OK" ? [inRow([textLine(methodOf(call), code), result], 2)] : [];
  const forms = [inColumn([request, result], align), inRow([request, result], 4), ...brief];
  // Without its call, this error would be taken for the state of the new connection.
  const hasReconnected = client.state === "Connected" && call.result === "CONNECTIONLOSS";
  return { topic: "call", forms: hasReconnected ? forms : [...forms, result] };
}

function watchNote({ watches, expired_unaware }: ClientFrame, width: number): Note | null {
  const [watch, ...more] = watches;
  if (!watch || expired_unaware) return null;
  const style = { ...FLAG_TEXT, weight: 600, fill: "m-client" };
  const count = more.length > 0 ? ` +${more.length}` : "";
  const room = width - textWidth(count, style);
  const text = withPath(t("stage.client.watches"), watch.path, room, style);
  return { topic: "watch", forms: [textLine(text + count, style, width)] };
}

/** A watch that fires comes before all other notes, and replaces that of the watches. */
export function withFiredWatch(notes: readonly Note[], metrics: FigureStyle["metrics"]): Note[] {
  const fired: Flag = {
    topic: "watch",
    text: t("stage.client.watchFires"),
    tone: "client",
    icon: "bell",
  };
  return [flagNote(fired, metrics), ...notes.filter(({ topic }) => topic !== "watch")];
}

/** `running` is false once the client has crashed. */
export function clientFigure(
  client: ClientFrame,
  clients: readonly ClientFrame[],
  running: boolean | undefined,
  style: FigureStyle,
): Figure {
  const { metrics, width } = style;
  const name = client.name.toUpperCase();
  const isLong = textWidth(name, { size: 13, weight: 800 }) > Math.max(28, 32 * metrics.pawn);
  const { marks } = pawn({
    name: isLong ? name.charAt(0) : name,
    ...clientLook(client, running),
    scale: metrics.pawn,
  });

  const line = (text: string, textStyle: TextStyle): Note => ({
    topic: "host",
    forms: [textLine(text, textStyle, width)],
  });
  const flags = [stateFlag(client, clients), client.expired_unaware ? expiredFlag() : null];
  const activity =
    running === false
      ? [line(t("stage.client.crashed"), PLAIN)]
      : [callNote(client, style), watchNote(client, width)];
  return {
    piece: marks,
    status: isLong ? line(name, FLAG_TEXT) : null,
    notes: [...flags.map((one) => one && flagNote(one, metrics)), ...activity].filter(
      (one) => one !== null,
    ),
  };
}
