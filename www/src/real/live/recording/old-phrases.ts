// Translates the phrases of explore's report in recordings of version 0.4.0 and earlier, which have
// them only in English. Later recordings have them as data, so this list does not grow.
import type { Marker } from "../../../engine/types";
import { tUntyped } from "../../../i18n/t.svelte";
import type { PhraseKey } from "./marker-phrase";

/** Longer phrases come first. The groups `message` and `other` are phrases themselves. */
export const PHRASES: readonly [PhraseKey, RegExp][] = [
  ["recording.phrase.loseRequest", /^(?<message>.+) is lost before it reaches the server$/],
  ["recording.phrase.loseReply", /^(?<message>.+) is executed, but its reply is lost$/],
  [
    "recording.phrase.kill",
    /^(?<message>.+) is executed, but the leader crashes before the reply$/,
  ],
  [
    "recording.phrase.disconnect",
    /^session (?<host>\w+) is disconnected just before (?<message>.+)$/,
  ],
  ["recording.phrase.expire", /^session (?<host>\w+) expires just before (?<message>.+)$/],
  [
    "recording.phrase.isolate",
    /^session (?<host>\w+) is cut off just before (?<message>.+), until it has expired$/,
  ],
  [
    "recording.phrase.outage",
    /^all servers stop just before (?<message>.+), for more than a session timeout$/,
  ],
  [
    "recording.phrase.lag",
    /^the server of session (?<host>\w+) lags behind from (?<message>.+) on$/,
  ],
  ["recording.phrase.delayUntil", /^(?<message>.+) is delayed until (?<other>.+)$/],
  [
    "recording.phrase.delay",
    /^(?<message>.+) is delayed while the other sessions (?:continue|go on)$/,
  ],
  ["recording.phrase.arrived", /^(?<message>.+) arrives$/],
  ["recording.phrase.caughtUp", /^server (?<sid>\d+) catches up$/],
  ["recording.phrase.applied", /^(?<message>.+) on server (?<sid>\d+)$/],
  ["recording.phrase.reply", /^the reply to (?<message>.+)$/],
  ["recording.phrase.notificationAfter", /^(?<host>[A-Z]+)'s notification after (?<message>.+)$/],
  ["recording.phrase.notification", /^(?<host>[A-Z]+)'s notification$/],
  [
    "recording.phrase.nthRequest",
    /^(?<host>[A-Z]+)'s (?<n>\d+)(?:st|nd|rd|th) (?<op>\w+(?: \/.*)?)$/,
  ],
  ["recording.phrase.nthAnyRequest", /^the (?<n>\d+)(?:st|nd|rd|th) (?<op>\w+ \/.*)$/],
  ["recording.phrase.anyRequest", /^the (?<op>\w+ \/.*)$/],
  ["recording.phrase.request", /^(?<host>[A-Z]+)'s (?<op>\w+(?: \/.*)?)$/],
];
/** A fault contains a message, which contains a request. */
const DEPTH_MAX = 3;

/** Returns undefined for any other text, such as a test's own mark. */
export function translateOldText({ kind, text }: Marker): string | undefined {
  if (kind === "mark") return translatePhrase(text);
  return text
    .split(" → ")
    .map((label) => translatePhrase(label) ?? label)
    .join(" → ");
}

function translatePhrase(text: string, depth = 1): string | undefined {
  const phrase = PHRASES.find(([, pattern]) => pattern.test(text));
  if (!phrase || depth > DEPTH_MAX) return undefined;
  const [key, pattern] = phrase;
  const args: Record<string, string> = {};
  for (const [name, part] of Object.entries(pattern.exec(text)?.groups ?? {})) {
    const value = name === "message" || name === "other" ? translatePhrase(part, depth + 1) : part;
    if (value === undefined) return undefined;
    args[name] = value;
  }
  return tUntyped(key, args);
}
