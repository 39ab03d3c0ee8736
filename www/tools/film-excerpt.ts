// Plays an excerpt with the page's player of beats, without a lab or a clock.
import { type Picture, pictureAt } from "../src/engine/model/picture/picture";
import { BeatPlayer } from "../src/engine/model/playback/beats/beat-player.svelte";
import type { Excerpt } from "../src/engine/model/playback/beats/excerpt";
import { nextSegmentsIn } from "../src/engine/model/playback/beats/next-segments";
import { planOpening } from "../src/engine/model/playback/beats/plan-beat";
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
      { heartbeats: false, reducedMotion: false, narrates: "phase", caption: player.caption },
    ) as Picture;
  const player: BeatPlayer = new BeatPlayer({
    moveTo: (instant) => {
      at = instant;
      return true;
    },
    readingMs: () => readingTime(picture()),
  });
  player.start(at, new Map());
  player.add(planOpening(record, excerpt));

  const captions: string[] = [];
  for (let ms = 0; ; ms += FRAME_MS) {
    if (player.isEmpty) player.add(nextSegmentsIn(record, excerpt, player.end ?? at));
    if (player.isEmpty && player.isRead) return { captions, ms };

    const before = player.caption;
    player.advance(record, FRAME_MS);
    if (player.caption === before) continue;
    // The decision is added to the caption of its causes.
    const { text } = captionOf(picture());
    const isCounting = before?.interlude?.is === "fastForward" && player.isPassing;
    if (isCounting || text.startsWith(captions.at(-1) ?? "")) captions.pop();
    captions.push(text);
  }
}
