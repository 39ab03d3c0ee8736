// Plans the clip that leads to a screen of a story.
import type { ActionAt, BranchRecord, Life } from "../../../engine/model/record/branch-record";
import { durationOf } from "../../clips/timing";
import type { Moment, MomentText } from "../../stories/scenario-text";
import { drawsMessage } from "../calm-picture";
import { findBeats, type Stretch } from "./find-beats";
import { offerOf } from "./offer";
import { BEATS_MAX, CLIP_MAX_MS, type StoryClip, type Surroundings, timeBeats } from "./story-clip";

export type PlannedClip = StoryClip & {
  /** The action with which the clip begins. */
  offer: ActionAt | undefined;
};

/** The clip begins at `from`, which is the step of the previous moment unless a link names another. */
export async function planStoryClip(
  record: BranchRecord,
  moments: readonly Moment[],
  index: number,
  from: number,
): Promise<PlannedClip | null> {
  const [previous, moment] = [moments[index - 1], moments[index]];
  if (!moment || from >= moment.position) return null;

  const texts = moments.map(({ text }) => text);
  const start = previous?.position === from ? previous.text : undefined;
  const isDrawnBeside = (text: MomentText | undefined, { flight }: Life): boolean =>
    text !== undefined && !flight.quiet && drawsMessage(texts, text, flight);
  const isInFlight = ({ sent, end }: Life): boolean => sent <= from && (end ?? Infinity) > from;
  const around = {
    view: moment.text.look.view,
    resting: record.around(from).filter((life) => isInFlight(life) && isDrawnBeside(start, life)),
    stays: (life: Life) => isDrawnBeside(moment.text, life),
  };

  const whole = { record, after: from, to: moment.position };
  const declared = start ? (moment.text.beats ?? []) : [];
  const clip =
    declared.length > 0
      ? timeBeats(whole, findBeats(whole, declared), around)
      : await defaultClip(whole, around);
  return { ...clip, offer: offerOf(record, clip) };
}

/** Takes as many beats as fit. */
async function defaultClip(whole: Stretch, around: Surroundings): Promise<StoryClip> {
  const { defaultBeats } = await import("./default-beats");
  for (let limit = BEATS_MAX; ; limit -= 1) {
    const clip = timeBeats(whole, defaultBeats(whole, limit), around);
    if (limit === 1 || durationOf(clip.segments) <= CLIP_MAX_MS) return clip;
  }
}
