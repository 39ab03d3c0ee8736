// The key moments of a branch, as the simulator marks them: the steps that it summarizes, and the
// quiet periods between them, in which the caption states the situation.
import type { Frame, Narration } from "../../types";
import type { Track } from "./track";

export { SETTLED_US } from "../../types";

export type KeyMoment = {
  position: number;
  at_us: number;
  /** True if a quiet period begins. */
  isQuiet: boolean;
  /** The sentences of an event's caption. If there are none, the step keeps its own caption. */
  sentences: readonly Narration[];
  /** True if it replaces the previous moment, which has the same time. */
  replaces: boolean;
};

const NONE: readonly never[] = [];

export const isSameCaption = (a: readonly Narration[], b?: readonly Narration[] | null): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

export function keyMomentOf({ position, at_us, summary, key_moment }: Frame): KeyMoment | null {
  if (!key_moment) return null;
  const { is_quiet = false, replaces = false, sentences = summary ?? NONE } = key_moment;
  return { position, at_us, isQuiet: is_quiet, sentences, replaces };
}

export function quietMoment(position: number, at_us: number): KeyMoment {
  return { position, at_us, isQuiet: true, sentences: NONE, replaces: false };
}

export const isSuperseded = (track: Track<KeyMoment>, moment: KeyMoment): boolean =>
  track.after(moment.position)?.replaces === true;
