// Plays a part of a run at a lesson's pace, with a caption for each event.
import { ClipPlayback } from "../clips/clip-playback.svelte";
import type { Cue } from "./caption-cues";
import type { Pace } from "./layout";
import { type Clip, planClip } from "./playback-pace";

export class ClipPlayer extends ClipPlayback<Clip> {
  /** The caption at the cursor. */
  readonly cue: Cue | null = $derived.by(
    () => this.clip?.cues.findLast(({ position }) => position <= this.lab.position) ?? null,
  );

  /** Prepares a recorded part of the current branch for review, without playing it. */
  load(from: number, to: number, pace: Pace, isOpened = false): void {
    const { recording } = this.lab;
    this.keep(recording && from < to ? planClip(recording.record, from, to, pace, isOpened) : null);
  }

  /** Plays to a recorded position of the current branch. Resolves to false if it is cancelled. */
  play(to: number, pace: Pace, isOpened = false): Promise<boolean> {
    this.cancel();
    const { position } = this.lab.cursor;
    if (to <= position) return Promise.resolve(true);
    this.load(position, to, pace, isOpened);
    return this.start();
  }
}
