// The beats of a branch, as the simulator marks them: each decision with its causes and its caption,
// and the waits between them, in which the caption states the situation.
import type { BeatKind, Frame, LineFrame, MessageId, Narration, Sid } from "../../types";
import type { Track } from "./track";

export { SETTLED_US, TOGETHER_US } from "../../types";

export type Beat = {
  /** Its last step. */
  position: number;
  at_us: number;
  kind: BeatKind;
  /** A wait has none. */
  sentences: readonly Narration[];
  causes: readonly MessageId[];
  /** The server whose count it is about. */
  counter: Sid | undefined;
  /** True if the same hosts have already decided the same. */
  isRepeated: boolean;
  /** True if it continues the previous beat, and so replaces it. */
  replaces: boolean;
  /** The line that it begins or continues. */
  line?: LineFrame | undefined;
};

const NONE: readonly never[] = [];

export const isSameCaption = (a: readonly Narration[], b?: readonly Narration[] | null): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);

export const isAction = ({ kind }: Beat): boolean => kind === "fault" || kind === "call";

/** The simulator marks the caption of a step, unless it is the last item. */
export const captionItem = (items: readonly Narration[]): Narration | undefined =>
  items.find(({ is_caption }) => is_caption) ?? items.at(-1);

export function beatOf(frame: Frame): Beat | null {
  if (!frame.beat) return null;
  const { position, at_us } = frame;
  const { kind, causes = NONE, counter, is_repeated = false, replaces = false, line } = frame.beat;
  const sentences = kind === "wait" ? NONE : (frame.beat.sentences ?? summaryOf(frame));
  return {
    position,
    at_us,
    kind,
    sentences,
    causes,
    counter,
    isRepeated: is_repeated,
    replaces,
    line,
  };
}

function summaryOf({ summary, narration }: Frame): readonly Narration[] {
  if (summary?.length) return summary;
  const own = narration.length > 1 && captionItem(narration);
  return own ? [own] : narration;
}

export function waitAt(position: number, at_us: number): Beat {
  return {
    position,
    at_us,
    kind: "wait",
    sentences: NONE,
    causes: NONE,
    counter: undefined,
    isRepeated: false,
    replaces: false,
  };
}

export const isSuperseded = (track: Track<Beat>, beat: Beat): boolean =>
  track.after(beat.position)?.replaces === true;
