// Plays a part of a run at a lesson's pace, and keeps it for review. It replaces the lab's playback.
import type { LabWith, LabView } from "../../engine/model/api";
import type { Cursor } from "../../engine/model/record/cursor";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import type { Cue } from "./caption-cues";
import type { Pace } from "./layout";
import { type Clip, planClip, type Segment } from "./playback-pace";

type Story = NonNullable<LabView["recording"]>["story"];

/** The current segment, the position and story time at which it began, and the time spent on it. */
type Progress = { index: number; reached: number; origin: number; elapsed: number };

export class ClipPlayer {
  readonly #lab: LabWith<"player" | "select">;
  readonly #onplay: () => void;
  /** The clip, and the lab's record and edit count when it was planned. */
  #loaded = $state.raw<{ clip: Clip; record: BranchRecord; edits: number } | null>(null);
  /** Ends the clip's first playback. */
  #resolve = $state.raw<((hasArrived: boolean) => void) | null>(null);
  #isReviewing = $state(false);
  #skipsFrom_us = $state<number | null>(null);
  #progress: Progress = { index: 0, reached: 0, origin: 0, elapsed: 0 };
  /** The cursor as the player left it. Any other cursor means that the user has moved it. */
  #cursor: Cursor | null = null;

  /** `onplay` is called if the user presses Play while there is nothing to play. */
  constructor(lab: LabWith<"player" | "select">, onplay: () => void) {
    this.#lab = lab;
    this.#onplay = onplay;
  }

  /** True from `play` until the cursor arrives, even if the user pauses in between. */
  get busy(): boolean {
    return this.#resolve !== null;
  }

  /** True while the user is back inside a clip that has already ended. */
  get isReviewing(): boolean {
    return this.#isReviewing;
  }

  /** What is playing or was last played, until the run changes. */
  get clip(): Clip | null {
    if (!this.#loaded) return null;

    const { clip, record, edits } = this.#loaded;
    const lab = this.#lab;
    // The record changes before the edit is counted.
    const isRecorded = lab.recording?.record === record && record.length > clip.to;
    return isRecorded && edits === lab.editCount ? clip : null;
  }

  /** The caption at the cursor. */
  readonly cue: Cue | null = $derived.by(
    () => this.clip?.cues.findLast(({ position }) => position <= this.#lab.position) ?? null,
  );

  /** During a fast-forward, the simulated time at which it began. */
  get skipsFrom_us(): number | null {
    return this.#skipsFrom_us;
  }

  /** Takes over the lab's playback. */
  attach(): void {
    this.#lab.player.setDriver((ms) => this.#advance(ms));
  }

  detach(): void {
    this.cancel();
    this.#lab.player.setDriver(null);
  }

  /** Prepares a recorded part of the current branch for review, without playing it. */
  load(from: number, to: number, pace: Pace, isOpened = false): void {
    const { recording, editCount: edits } = this.#lab;
    const clip = recording && from < to && planClip(recording.record, from, to, pace, isOpened);
    this.#loaded = clip ? { clip, record: recording.record, edits } : null;
  }

  unload(): void {
    this.#loaded = null;
  }

  /** Plays to a recorded position of the current branch. Resolves to false if it is cancelled. */
  play(to: number, pace: Pace, isOpened = false): Promise<boolean> {
    this.cancel();
    const { position } = this.#lab.cursor;
    if (to <= position) return Promise.resolve(true);
    this.load(position, to, pace, isOpened);
    return new Promise((resolve) => {
      this.#resolve = resolve;
      this.#startAt(0);
      this.#lab.player.play();
    });
  }

  /** Plays the clip again from its start. */
  replay(): void {
    if (!this.clip) return;
    this.seek(this.clip.from);
    this.#startAt(0);
    this.#lab.player.play();
  }

  /** Pauses at a position of the clip. Its end finishes it. */
  seek(position: number): void {
    if (!this.clip) return;
    if (position >= this.clip.to) return this.finish();
    this.#isReviewing = !this.busy;
    this.#skipsFrom_us = null;
    this.#lab.player.pause();
    this.#lab.select(null);
    this.#lab.player.seekPosition(position);
  }

  /** Jumps to the end of what is playing or being reviewed. */
  finish(): void {
    if (this.clip && (this.busy || this.#isReviewing)) this.#lab.player.seekPosition(this.clip.to);
    this.#end(true);
  }

  cancel(): void {
    this.#end(false);
  }

  #end(hasArrived: boolean): void {
    const resolve = this.#resolve;
    this.#resolve = null;
    this.#isReviewing = false;
    this.#skipsFrom_us = null;
    this.#lab.player.pause();
    resolve?.(hasArrived);
  }

  #startAt(index: number): void {
    const { cursor, storyNow } = this.#lab;
    this.#progress = { index, reached: cursor.position, origin: storyNow, elapsed: 0 };
    this.#cursor = cursor;
  }

  /** Moves the cursor on by one frame of `ms`. */
  #advance(ms: number): void {
    const lab = this.#lab;
    const { clip } = this;
    if (!this.busy && !this.#isReviewing) {
      lab.player.pause();
      return this.#onplay();
    }
    if (!clip || !lab.recording) return this.cancel();

    // Playback continues from wherever the user has moved the cursor.
    if (lab.cursor !== this.#cursor) {
      this.#startAt(clip.segments.findIndex(({ position }) => position > lab.cursor.position));
    }

    const { story } = lab.recording;
    const segment = this.#spend(ms, clip, story);
    if (!segment) return this.finish();
    this.#seekWithin(segment, story);
    this.#cursor = lab.cursor;
  }

  /** Adds `ms` to the progress, and returns the segment that it reaches, unless the clip is over. */
  #spend(ms: number, { segments }: Clip, story: Story): Segment | undefined {
    const now = this.#progress;
    now.elapsed += ms;

    let segment = segments[now.index];
    while (segment && now.elapsed >= segment.travel + segment.pause) {
      now.elapsed -= segment.travel + segment.pause;
      now.origin = story.at(segment.position);
      now.reached = segment.position;
      now.index += 1;
      segment = segments[now.index];
    }
    return segment;
  }

  /** Places the cursor according to the time that has been spent on the segment. */
  #seekWithin(segment: Segment, story: Story): void {
    const lab = this.#lab;
    const { elapsed, origin, reached } = this.#progress;
    const share = elapsed / segment.travel;
    const isTravelling = share < 1;
    this.#skipsFrom_us = isTravelling ? segment.skipsFrom_us : null;
    if (!isTravelling) {
      if (lab.cursor.position !== segment.position) lab.player.seekPosition(segment.position);
      return;
    }

    const span = story.at(segment.position) - origin;
    if (span > 0) {
      const place = story.place(origin + span * share);
      // Steps at the same instant have the same story time.
      const isWithin = place.position >= reached && place.position < segment.position;
      lab.player.seekPosition(isWithin ? place.position : reached, isWithin ? place.fraction : 0);
    } else {
      // So do all steps after the last stop.
      lab.player.seekPosition(Math.floor(reached + (segment.position - reached) * share));
    }
  }
}
