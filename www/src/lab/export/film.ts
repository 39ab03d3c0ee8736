// Plays the chosen stops of a run into a list of stills, without moving the lab's cursor.
import { type Drawn, type Picture, pictureAt } from "../../engine/model/picture/picture";
import { BeatShow, type BeatStage } from "../../engine/model/playback/beats/beat-show";
import { excerptOf, flowingExcerpt } from "../../engine/model/playback/beats/excerpt";
import { FLOW } from "../../engine/model/playback/beats/pace";
import type { Instant } from "../../engine/model/playback/beats/stretch";
import { SegmentPlayer } from "../../engine/model/playback/segment-player";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import { readingMs } from "../../i18n/reading-time";
import type { Stop } from "../transcript/stops";

export type Still = { picture: Picture; caption: string; ms: number };

const FRAME_MS = 100;
/** The least time for which the result of a line stays. */
const RESULT_MS = 1_200;
const DRAWN: Drawn = { heartbeats: false, reducedMotion: false, hasTranscript: true };

/** A line is shown from the start of its phase. The way to a dropped stop is cut out. */
export function filmOf(
  record: BranchRecord,
  branch: number,
  stops: readonly Stop[],
  dropped: readonly number[],
): Still[] {
  const isKept = (stop: Stop): boolean => !dropped.includes(stop.position);
  const stills: Still[] = [];
  const stage: BeatStage = { caption: null, motion: null, isPassing: false, readingMs: () => 0 };

  function add({ position, at_us }: Instant, caption: string, ms: number): void {
    const fraction = record.timeMap(false).fractionAt(position, at_us);
    const drawn: Drawn = {
      ...DRAWN,
      narrates: "line",
      caption: stage.caption,
      motion: stage.motion,
    };
    const picture = pictureAt(record, { branch, position, fraction }, drawn);
    if (picture) stills.push({ picture, caption, ms });
  }

  const instantOf = ({ position }: Stop): Instant => ({ position, at_us: record.timeAt(position) });

  const phases = stops
    .map((stop) => ({ stop, start: stop.line ? excerptOf(record, stop.line).from : stop.position }))
    .sort((a, b) => a.start - b.start);

  /** Of the phases that are in progress, the one that has begun last is the one that moves. */
  function captionAt({ position }: Instant, passed: Stop): string {
    const { stop = passed } =
      phases.findLast(({ stop, start }) => start <= position && stop.position > passed.position) ??
      {};
    return isKept(stop) ? stop.title : "";
  }

  function flow(from: Stop, to: Stop): void {
    let at = instantOf(from);
    const moveTo = (instant: Instant): boolean => ((at = instant), true);
    const show = new BeatShow(record, stage, { at, pace: FLOW, moveTo });
    const excerpt = flowingExcerpt(record, from.position, to.position);
    const player = new SegmentPlayer(() => show.playExcerpt(excerpt));
    while (player.advance(FRAME_MS)) add(at, captionAt(at, from), FRAME_MS);
  }

  for (const [index, stop] of stops.entries()) {
    if (!isKept(stop)) continue;
    const before = stops[index - 1];
    if (before && !isKept(before)) stage.motion = null;
    if (before) flow(before, stop);
    stage.caption = null;

    const shownMs =
      FRAME_MS * (stills.length - 1 - stills.findLastIndex((one) => one.caption !== stop.title));
    add(instantOf(stop), stop.title, Math.max(RESULT_MS, readingMs(stop.title) - shownMs));
  }
  return stills;
}
