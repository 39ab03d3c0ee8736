// Estimates reading times.
import { Importance } from "./caption-priority";
import type { Part } from "./parts";

const START_MS = 400;
const LETTER_MS = 40;
const HAN_MS = 150;

/** Returns the time to read a text, at about 250 words or 400 Chinese characters a minute. */
export function readingMs(text: string): number {
  if (text === "") return 0;
  const han = text.match(/\p{sc=Han}/gu)?.length ?? 0;
  return START_MS + han * HAN_MS + (text.length - han) * LETTER_MS;
}

/** The share of the reading time that playback waits. The caption also stays while messages move. */
const PAUSE_SHARE: Record<Importance, number> = {
  [Importance.Detail]: 0.1,
  [Importance.Minor]: 0.1,
  [Importance.Normal]: 0.45,
  [Importance.Major]: 0.65,
  [Importance.Critical]: 1,
};

/** Returns how long playback at 1× waits at a caption. Minor steps pass almost without a pause. */
export function captionPauseMs(text: string, importance: Importance): number {
  return Math.round(readingMs(text) * PAUSE_SHARE[importance]);
}

/** A name is recognized at a glance, like a word of this length, and so is a list of names. */
const NAME = "abc";
const BEAT_SHARE = 0.85;
const BEAT_MIN_MS = 1_050;

/** Returns how long the caption of a beat stays at 1×, including the travel of its causes. */
export function beatMs(parts: readonly Part[]): number {
  const text = parts.map((part) => (typeof part === "string" ? part : NAME)).join("");
  const withoutLists = text.replaceAll(new RegExp(`(${NAME}(, |、))+`, "g"), "");
  return Math.max(BEAT_MIN_MS, readingMs(withoutLists) * BEAT_SHARE);
}
