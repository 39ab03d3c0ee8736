// Plays an excerpt with the page's player, without a lab or a clock.
import { type Picture, pictureAt } from "../src/engine/model/picture/picture";
import { BeatShow, type BeatStage } from "../src/engine/model/playback/beats/beat-show";
import type { Excerpt } from "../src/engine/model/playback/beats/excerpt";
import { SegmentPlayer } from "../src/engine/model/playback/segment-player";
import type { BranchRecord } from "../src/engine/model/record/branch-record";
import { START } from "../src/engine/model/record/cursor";
import { captionOf, readingTime } from "../src/i18n/caption";

const FRAME_MS = 50;

/** The captions of a clip in the current language, and its duration at speed 1. */
export type Film = { captions: string[]; ms: number };

export function filmExcerpt(record: BranchRecord, excerpt: Excerpt): Film {
  let at = { position: excerpt.from, at_us: record.timeAt(excerpt.from) };
  const picture = (): Picture =>
    pictureAt(
      record,
      { ...START, position: at.position },
      { heartbeats: false, reducedMotion: false, narrates: "phase", caption: stage.caption },
    ) as Picture;
  const stage: BeatStage = {
    caption: null,
    motion: null,
    isPassing: false,
    readingMs: () => readingTime(picture()),
  };
  const moveTo = (instant: typeof at): boolean => Boolean((at = instant));
  const show = new BeatShow(record, stage, { at, pace: excerpt.beatPace, moveTo });
  const player = new SegmentPlayer(() => show.playExcerpt(excerpt));

  const captions: string[] = [];
  for (let ms = 0; ; ms += FRAME_MS) {
    const before = stage.caption;
    const isPlaying = player.advance(FRAME_MS);
    if (stage.caption !== before) {
      // The decision is added to the caption of its causes.
      const { text } = captionOf(picture());
      if (text.startsWith(captions.at(-1) ?? "")) captions.pop();
      captions.push(text);
    }
    if (!isPlaying) return { captions, ms };
  }
}
