// Plays a part of a run, by its own timing or in the simulator's beats, and keeps it for review.
// While attached, it drives the lab's playback.
import type { LabWith } from "../../engine/model/api";
import { playExcerpt } from "../../engine/model/playback/beats/beat-plans";
import type { Excerpt } from "../../engine/model/playback/beats/excerpt";
import type { Playback } from "../../engine/model/playback/playback.svelte";
import type { Plan } from "../../engine/model/playback/segment-player";
import type { BranchRecord } from "../../engine/model/record/branch-record";
import type { Cursor } from "../../engine/model/record/cursor";
import type { Place, TimeMap } from "../../engine/model/record/time-map";
import { durationOf, instantAt, timeAt, type Timing } from "./timing";

export const isTimed = <Clip extends Timing | Excerpt>(clip: Clip): clip is Extract<Clip, Timing> =>
  "segments" in clip;

export class ClipPlayback<Clip extends Timing | Excerpt> {
  protected readonly lab: LabWith<"player" | "select">;
  readonly #onplay: () => void;
  /** The clip, and the lab's record and edit count when it was planned. */
  #loaded = $state.raw<{ clip: Clip; record: BranchRecord; edits: number } | null>(null);
  /** Ends the clip's first playback. */
  #resolve = $state.raw<((hasArrived: boolean) => void) | null>(null);
  #isReviewing = $state(false);
  #skipsFrom_us = $state<number | null>(null);
  #now = $state(0);
  /** The cursor as the player left it. */
  #cursor = $state.raw<Cursor | null>(null);
  /** Restores the place and the clip that an aside has replaced. */
  #return: (() => void) | null = null;

  /** `onplay` is called if the user presses Play while there is nothing to play. */
  constructor(lab: LabWith<"player" | "select">, onplay: () => void) {
    this.lab = lab;
    this.#onplay = onplay;
  }

  /** True from `start` until the cursor arrives, even if the user pauses in between. */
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
    const { lab } = this;
    // The record changes before the edit is counted.
    const isRecorded = lab.recording?.record === record && record.length > clip.to;
    return isRecorded && edits === lab.editCount ? clip : null;
  }

  /** The time since the start of a timed clip, in ms at speed 1. */
  get now(): number {
    return this.#now;
  }

  /** During a fast-forward or an unexplained wait, the simulated time at which it began. */
  get skipsFrom_us(): number | null {
    return this.#skipsFrom_us;
  }

  /** True if something else has moved the cursor since this player did. */
  get isDisplaced(): boolean {
    const { position, fraction } = this.lab.cursor;
    return position !== this.#cursor?.position || fraction !== this.#cursor.fraction;
  }

  /** Takes over the lab's playback. */
  attach(): void {
    this.lab.player.setDriver((playback) => this.#plan(playback));
  }

  detach(): void {
    this.cancel();
    this.lab.player.setDriver(null);
  }

  /** Keeps a clip of the current branch for review, without playing it. */
  keep(clip: Clip | null): void {
    const { recording, editCount: edits } = this.lab;
    this.#loaded = clip && recording ? { clip, record: recording.record, edits } : null;
  }

  unload(): void {
    this.#loaded = null;
  }

  /** Plays the clip that is kept. Resolves to false if it is cancelled. */
  start(): Promise<boolean> {
    this.cancel();
    return new Promise((resolve) => {
      this.#resolve = resolve;
      this.#show(0);
      this.lab.player.play();
    });
  }

  /** Plays the clip again from its start. */
  replay(): void {
    if (!this.clip) return;
    this.seek(this.clip.from);
    this.#show(0);
    this.lab.player.play();
  }

  /** Reviews an earlier part of the run, and then returns to the cursor. */
  playAside(aside: Clip): void {
    const { clip, lab } = this;
    const { position } = lab;
    const restore =
      this.#return ??
      (() => {
        this.keep(clip);
        lab.player.seekPosition(position);
      });
    this.keep(aside);
    this.#isReviewing = true;
    this.#return = restore;
    this.#show(0);
    lab.player.play();
  }

  /** Pauses at a time of a timed clip. */
  pauseAt(ms: number): void {
    if (!this.clip) return;
    this.#interrupt();
    if (!this.#show(ms)) this.finish();
  }

  /** Pauses at a position of the clip. Its end finishes it. */
  seek(position: number): void {
    if (!this.clip) return;
    if (position >= this.clip.to) return this.finish();
    this.#interrupt();
    this.lab.player.seekPosition(position);
    // A timed clip must look up its time again.
    this.#cursor = isTimed(this.clip) ? null : this.lab.cursor;
  }

  /** Jumps to the end of what is playing or being reviewed. */
  finish(): void {
    if (this.clip && (this.busy || this.#isReviewing)) this.lab.player.seekPosition(this.clip.to);
    this.#end(true);
  }

  cancel(): void {
    this.#end(false);
  }

  #interrupt(): void {
    this.#isReviewing = !this.busy;
    this.#skipsFrom_us = null;
    this.lab.player.pause();
    this.lab.select(null);
  }

  #end(hasArrived: boolean): void {
    const resolve = this.#resolve;
    if (hasArrived && this.clip) this.#return?.();
    this.#return = null;
    this.#resolve = null;
    this.#isReviewing = false;
    this.#skipsFrom_us = null;
    this.lab.player.pause();
    this.lab.player.replan();
    resolve?.(hasArrived);
  }

  /** Playback continues from wherever the user has moved the cursor. */
  *#plan(playback: Playback): Plan {
    const { lab } = this;
    const clip: Timing | Excerpt | null = this.clip;
    if (!this.busy && !this.#isReviewing) {
      lab.player.pause();
      return this.#onplay();
    }
    if (!clip || !lab.recording) return this.cancel();
    if (isTimed(clip)) return yield* this.#playTimed(playback, clip, lab.recording.timeMap);
    if (lab.position > clip.to) return this.finish();

    let before_us = lab.picture?.at_us ?? 0;
    yield* playExcerpt(playback, clip, () => {
      const { interlude, sentences = [] } = playback.caption ?? {};
      const isWaiting = interlude?.is === "wait" && sentences.length === 0;
      this.#skipsFrom_us = isWaiting ? (this.#skipsFrom_us ?? before_us) : null;
      this.#cursor = lab.cursor;
      before_us = lab.picture?.at_us ?? 0;
    });
    // Unlike `finish`, this leaves the messages where they are.
    this.#end(true);
  }

  *#playTimed(playback: Playback, timing: Timing, timeMap: TimeMap): Plan {
    const from = this.isDisplaced ? timeAt(timing, timeMap, this.lab.cursor) : this.#now;
    const ms = durationOf(timing.segments) - from;
    playback.caption = null;
    playback.motion = null;
    yield { ms, show: (share) => this.#show(from + share * ms, (place) => playback.show(place)) };
    this.finish();
  }

  /** Places the cursor at a time of the clip, or at an excerpt's start. False after the end. */
  #show(ms: number, move?: (place: Place) => void): boolean {
    const { lab } = this;
    const clip: Timing | Excerpt | null = this.clip;
    if (!move) lab.player.replan();
    if (clip && !isTimed(clip)) {
      if (lab.position !== clip.from) lab.player.seekPosition(clip.from);
      this.#cursor = lab.cursor;
      return true;
    }

    const instant = clip && lab.recording && instantAt(clip, lab.recording.timeMap, ms);
    if (!instant) return false;

    const { position, fraction, skipsFrom_us } = instant;
    if (move) move({ position, fraction });
    else if (position !== lab.cursor.position || fraction !== lab.cursor.fraction)
      lab.player.seekPosition(position, fraction);
    this.#now = ms;
    this.#skipsFrom_us = skipsFrom_us;
    this.#cursor = lab.cursor;
    return true;
  }
}
