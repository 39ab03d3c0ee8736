// Words the phrases of native/src/ensemble/live/client_faults/phrase.rs in the reader's language.
import type { MarkerPhrase } from "../../../engine/types";
import { type Key, t } from "../../../i18n/t.svelte";

export type PhraseKey = Extract<Key, `recording.phrase.${string}`>;

/** The kinds that have one message each, which is named after them. */
const KINDS = [
  "reply",
  "notification",
  "notificationAfter",
  "applied",
  "loseRequest",
  "loseReply",
  "kill",
  "outage",
  "disconnect",
  "expire",
  "isolate",
  "lag",
  "delay",
  "delayUntil",
  "race",
  "arrived",
  "caughtUp",
] as const;

/** Returns undefined for a user's own text, and for a kind that this version does not know. */
export function markerPhraseText(phrase: MarkerPhrase): string | undefined {
  const key = keyOf(phrase);
  const message = phrase.message ? markerPhraseText(phrase.message) : "";
  const other = phrase.other ? markerPhraseText(phrase.other) : "";
  if (!key || message === undefined || other === undefined) return undefined;

  const { host, op, n, sid } = phrase;
  return t(key, { host: host ?? "", op: op ?? "", n: n ?? 1, sid: String(sid), message, other });
}

function keyOf({ kind, host, n }: MarkerPhrase): PhraseKey | undefined {
  if (kind === "request") {
    const isFirst = (n ?? 1) === 1;
    if (host) return isFirst ? "recording.phrase.request" : "recording.phrase.nthRequest";
    return isFirst ? "recording.phrase.anyRequest" : "recording.phrase.nthAnyRequest";
  }
  const known = KINDS.find((one) => one === kind);
  return known && `recording.phrase.${known}`;
}
