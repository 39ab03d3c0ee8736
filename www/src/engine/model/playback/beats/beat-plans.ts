// The plans that play beats: those of a whole run, of an excerpt, and of one line again.
import { isAction } from "../../record/beats";
import type { BranchRecord } from "../../record/branch-record";
import type { Line } from "../../record/lines";
import type { Place } from "../../record/time-map";
import { QUIET_US } from "../playback-speed";
import type { Playback } from "../playback.svelte";
import type { Plan } from "../segment-player";
import { idle, playSteps } from "../step-plans";
import { BeatShow } from "./beat-show";
import { type Excerpt, excerptOf, flowingExcerpt } from "./excerpt";
import { drawnProgress } from "./message-progress";
import { nextStretches } from "./next-stretches";
import { BEAT_BY_BEAT, type BeatPace, FLOW } from "./pace";
import { planAction } from "./plan-beat";
import type { Instant } from "./stretch";

const instantOf = ({ position, cursor, timeMap }: Playback): Instant => ({
  position,
  at_us: timeMap?.time(cursor) ?? 0,
});

/** Begins at the cursor, with the messages where they are. */
function showFrom(
  playback: Playback,
  record: BranchRecord,
  pace: BeatPace | undefined,
  move: (place: Place) => boolean,
): BeatShow {
  playback.motion ??= {
    progress: drawnProgress(playback.picture?.flights ?? []),
    tokens: new Set(),
  };
  const moveTo = ({ position, at_us }: Instant): boolean =>
    move({ position, fraction: playback.timeMap?.fractionAt(position, at_us) ?? 0 });
  return new BeatShow(record, playback, { at: instantOf(playback), pace, moveTo });
}

/** Plays a run as its options ask: step by step, beat by beat, or flowing. */
export function playRun(playback: Playback, isUnread: boolean): Plan {
  if (!playback.hasBeats) return playSteps(playback, isUnread);
  return playBeats(playback, playback.flows ? FLOW : BEAT_BY_BEAT, isUnread);
}

/** Plays until nothing is left to show. With `isUnread`, an action at the cursor is the first beat. */
function* playBeats(playback: Playback, beatPace: BeatPace, isUnread: boolean): Plan {
  const { record, position } = playback;
  if (!record) return;
  const style = { beatPace, isInteractive: true };
  const show = showFrom(playback, record, beatPace, (place) => playback.advanceTo(place));
  const nextFrom = (from: Instant): ReturnType<typeof nextStretches> =>
    nextStretches({ record, ...playback.outlook }, from, style);

  const beat = record.beat(position);
  if (isUnread && beat?.position === position && isAction(beat))
    yield* show.play(planAction(record, beat, style));

  for (let next = nextFrom(show.at); next !== "calm"; next = nextFrom(show.at)) {
    if (next === "unknown") {
      yield* playback.awaitSteps(show.at.at_us + QUIET_US);
    } else {
      playback.playsIdleTime = false;
      yield* show.play(next);
    }
  }
  yield* show.finish();
  yield* idle(playback, () => typeof nextFrom(instantOf(playback)) === "string");
}

/** Plays an excerpt on from the cursor. `onmove` is called after each move. */
export function* playExcerpt(playback: Playback, excerpt: Excerpt, onmove?: () => void): Plan {
  const { record } = playback;
  if (!record) return;
  playback.narrate("phase");
  const show = showFrom(playback, record, excerpt.beatPace, (place) => {
    playback.show(place);
    onmove?.();
    return true;
  });
  yield* show.playExcerpt(excerpt);
  playback.caption = null;
}

/** Lets the run flow from the cursor to a position, and then calls `onarrive`. */
export function flowTo(playback: Playback, to: number, onarrive: () => void): void {
  const { record, position } = playback;
  if (!record) return;
  playback.play();
  playback.runErrand({
    *plan() {
      playback.narrate("line");
      const show = showFrom(playback, record, FLOW, (place) => (playback.show(place), true));
      yield* show.playExcerpt(flowingExcerpt(record, position, to));
      onarrive();
    },
  });
}

/** Plays a line's phase beat by beat, and then returns to the cursor. */
export function replayLine(playback: Playback, line: Line): void {
  const { record } = playback;
  if (!record) return;
  const excerpt = excerptOf(record, line);
  // A second click must not make the first one's phase the place to return to.
  const home = playback.home ?? {
    cursor: playback.cursor,
    narrates: playback.narrates,
    wasResting: playback.resting,
  };

  playback.pause();
  playback.move({ branch: playback.branch, position: excerpt.from, fraction: 0 });
  playback.play();
  playback.runErrand({
    home: { ...home, line: line.since },
    *plan() {
      yield* playExcerpt(playback, excerpt);
      playback.move(home.cursor);
      if (home.wasResting) playback.rest();
      else playback.pause();
      playback.narrate(home.narrates);
    },
  });
}
