// What the stage says about the session of a real client.
import type { ClientFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { ellipsize, type TextStyle, textWidth } from "../../../stage/pieces/text";
import { textLine } from "../../../stage/ensemble/figure-rows";
import type { Note } from "../../../stage/ensemble/notes";
import type { Status } from "../status-types";

/** `own` is true for the page's own session. */
export type SessionLabels = { kind: string; own: boolean; session: string; detail: string };

const KIND: TextStyle = { size: 12.5, weight: 700, fill: "text" };
const SESSION: TextStyle = { size: 12, weight: 500, fill: "text", mono: true };
const DETAIL: TextStyle = { size: 12, weight: 500, fill: "muted" };
/** A longer detail has a short form, which fits the cell of a client in most layouts. */
const DETAIL_WIDTH = 144;

/** The numbers of the session's ephemeral znodes and watches, unless they are zero or unknown. */
export function presentDetail(client: ClientFrame, status: Status, isOwn: boolean): string {
  const { session, state } = client;
  if (state !== "Connected") return t("live.client.disconnected");
  const reported = status.sessions.items.find(({ id }) => id === session);
  const ephemerals = reported?.ephemerals ?? 0;
  // The status also counts the watches of the Znodes tab.
  const watches = isOwn ? client.watches.length : (reported?.watches ?? 0);
  const counts = (key: "live.ephemerals" | "live.ephemerals.short"): string =>
    [ephemerals && t(key, { count: ephemerals }), watches && t("live.watches", { count: watches })]
      .filter(Boolean)
      .join(" · ");
  const long = counts("live.ephemerals");
  return textWidth(long, DETAIL) <= DETAIL_WIDTH ? long : counts("live.ephemerals.short");
}

/** The client's pending or last call. */
export function recordedDetail({ state, expired_unaware, pending, done }: ClientFrame): string {
  if (expired_unaware) return t("stage.client.Expired");
  if (state !== "Connected") return t(`stage.client.${state}`);
  const call = pending[0] ?? done.at(-1);
  return call ? [call.op, call.path].filter(Boolean).join(" ") : "";
}

export function sessionNotes({ kind, own, session, detail }: SessionLabels, width: number): Note[] {
  const kindLine = textLine(kind, KIND, width);
  // Session ids of one server differ only at the end.
  const sessionLine = textLine(ellipsize(session, width - 4, SESSION, true), SESSION, width);
  const lines = own ? [kindLine, sessionLine] : [sessionLine, kindLine];
  if (detail) lines.push(textLine(detail, DETAIL, width));
  return lines.map((line) => ({ topic: "host", forms: [line] }));
}
