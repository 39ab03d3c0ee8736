// What an author's `@beat` line selects. The format is described in docs/develop/lessons.md.
import type { Language } from "../../i18n/language";
import type { RichPart } from "../../i18n/parts";

export const BEAT_VIEWS = ["servers", "logs", "data"] as const;
export type BeatView = (typeof BEAT_VIEWS)[number];

/** Hosts have the names that the picture gives them. An empty list accepts any host. */
export type MessageSelector = {
  is: "messages";
  name: string;
  from: string[];
  to: string[];
  /** True if messages count that are held, blocked or lost, or are still in flight at the end. */
  isSent: boolean;
  /** True if a link may carry several of them. */
  isAll: boolean;
  zxid?: string;
  /** The candidate of a vote. */
  candidate?: string;
  /** An event that the delivery causes. */
  causing?: string;
};

/** `name` is the keyword of an action, or the key of a sentence without its variants. */
export type EventSelector = { is: "event"; name: string; hosts: string[] };

export type Selection = {
  subject: MessageSelector | EventSelector | { is: "remainder" };
  /** The effect up to which the beat continues. */
  then?: EventSelector;
  view?: BeatView;
};

export type DeclaredBeat = Selection & {
  caption: Record<Language, RichPart[]>;
  /** The protocol's terms in the English caption. */
  terms: string[];
};
