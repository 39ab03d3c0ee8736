// Plans the clip that leads to a screen of a story.
import { NO_PATH } from "../../../engine/model/commands/selection-state.svelte";
import type { BranchRecord, Life } from "../../../engine/model/record/branch-record";
import { durationOf } from "../../clips/timing";
import type { Moment, MomentText } from "../../stories/scenario-text";
import { drawsMessage, hiddenParts, introducedHosts } from "../calm-picture";
import { logEndsOf } from "../log-ends";
import { findBeats, type Stretch } from "./find-beats";
import {
  BEATS_MAX,
  CLIP_MAX_MS,
  type StoryClip,
  type Surroundings,
  timeBeats,
  type TimedClip,
} from "./story-clip";

/** The clip begins at `from`, which is the step of the previous moment unless a link names another. */
export async function planStoryClip(
  record: BranchRecord,
  moments: readonly Moment[],
  index: number,
  from: number,
): Promise<StoryClip | null> {
  const [previous, moment] = [moments[index - 1], moments[index]];
  if (!moment || from >= moment.position) return null;

  const texts = moments.map(({ text }) => text);
  const start = previous?.position === from ? previous.text : undefined;
  const isDrawnBeside = (text: MomentText | undefined, { flight }: Life): boolean =>
    text !== undefined && !flight.quiet && drawsMessage(texts, text, flight);
  const isInFlight = ({ sent, end }: Life): boolean => sent <= from && (end ?? Infinity) > from;
  const { look, drawing } = moment.text;
  const around = {
    view: look.view,
    resting: record.around(from).filter((life) => isInFlight(life) && isDrawnBeside(start, life)),
    stays: (life: Life) => isDrawnBeside(moment.text, life),
    counter: look.evidence?.kind === "comparison" ? null : (look.evidence?.server ?? null),
    drawn: {
      hidden: hiddenParts({ moments: texts, look }, moment.text, true, true),
      isIntroduced: introducedHosts(texts, moment.text),
      path: look.path === NO_PATH ? null : look.path,
    },
    showsTime: drawing?.is === "chart",
  };

  const whole = { record, after: from, to: moment.position };
  const declared = start ? (moment.text.beats ?? []) : [];
  const clip =
    declared.length > 0
      ? timeBeats(whole, findBeats(whole, declared), around)
      : await defaultClip(whole, around);
  const earlierRows = { entries: previous?.text.entries ?? [], until: firstLogChange(whole) };
  return { ...clip, earlierRows };
}

/** Returns the end of the stretch if no log changes. */
function firstLogChange({ record, after, to }: Stretch): number {
  const endsAt = (position: number): string =>
    logEndsOf(record.sids.flatMap((sid) => record.server(sid, position) ?? []));
  const before = endsAt(after);
  let position = after;
  while (position < to && endsAt(position) === before) position += 1;
  return position;
}

/** Takes as many beats as fit. */
async function defaultClip(whole: Stretch, around: Surroundings): Promise<TimedClip> {
  const { defaultBeats } = await import("./default-beats");
  for (let limit = BEATS_MAX; ; limit -= 1) {
    const clip = timeBeats(whole, defaultBeats(whole, limit), around);
    if (limit === 1 || durationOf(clip.segments) <= CLIP_MAX_MS) return clip;
  }
}
