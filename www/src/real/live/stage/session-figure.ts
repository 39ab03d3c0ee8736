// What the stage says about the session of a real client.
import type { ClientFrame } from "../../../engine/types";
import { t } from "../../../i18n/t.svelte";
import { type TextStyle, textWidth } from "../../../stage/pieces/text";
import { textLine } from "../../../stage/ensemble/figure-rows";
import type { Note } from "../../../stage/ensemble/notes";
import type { Status } from "../status-types";

/** The stage draws no session id. It is in the client's details, and in its accessible name. */
export type SessionLabels = { kind: string; session: string; detail: string };

const KIND: TextStyle = { size: 12.5, weight: 700, fill: "text" };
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

export function sessionNotes({ kind, detail }: SessionLabels, width: number): Note[] {
  const lines = [textLine(kind, KIND, width)];
  if (detail) lines.push(textLine(detail, DETAIL, width));
  return lines.map((line) => ({ topic: "host", forms: [line] }));
}
