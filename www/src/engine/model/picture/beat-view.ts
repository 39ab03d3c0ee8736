// What a picture shows of the beat that is playing.
import type { Host, MessageFrame, MessageId, Narration, Sid } from "../../types";

/** A stretch without a decision. The `sentences` of a wait say who waits, if anybody does. */
export type Interlude =
  | { is: "wait" }
  | { is: "sessionWait"; client: Host }
  /** `since` identifies the line that counts the repetitions. */
  | { is: "fastForward"; since: number };

/** Its parts are said in this order. */
export type BeatCaption = {
  interlude?: Interlude;
  /** The causes that are traveling, or have just arrived. */
  causes?: readonly MessageFrame[];
  /** True if their senders have gone down since. */
  areSendersDown?: boolean;
  sentences: readonly Narration[];
  /** The server whose count the beat is about. */
  counter?: Sid | undefined;
};

export type BeatMotion = {
  /** How far each message has come, from 0 to 1. */
  progress: ReadonlyMap<MessageId, number>;
  /** The messages that are not in the background. Null while playback is paused. */
  tokens: ReadonlySet<MessageId> | null;
};
