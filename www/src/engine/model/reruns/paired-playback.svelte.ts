// Plays two paired runs from one beat to the next.
import { type Plan, SegmentPlayer } from "../playback/segment-player";

/** The time from one beat to the next, at speed 1. */
const BEAT_MS = 2_200;
/** The share of that time for which the pictures are paused, so that the captions can be read. */
const STILL_SHARE = 0.45;
/** Longer runs play faster. */
const TOTAL_MS_MAX = 40_000;

export class PairedPlayback {
  readonly #length: number;
  readonly #beatMs: number;
  readonly #player = new SegmentPlayer(() => this.#plan());
  /** The playing time so far, in beats. */
  #elapsed = $state(0);
  #playing = $state(false);

  /** `length` is the progress at the end. */
  constructor(length: number, speed: number) {
    this.#length = length;
    this.#beatMs = Math.min(BEAT_MS, TOTAL_MS_MAX / length) / speed;
  }

  /** See `PairedRuns`. */
  get progress(): number {
    const moved = Math.max(0, (this.#elapsed % 1) - STILL_SHARE) / (1 - STILL_SHARE);
    return Math.floor(this.#elapsed) + moved;
  }

  get playing(): boolean {
    return this.#playing;
  }

  get atEnd(): boolean {
    return this.#elapsed === this.#length;
  }

  /** At the end, it starts again. */
  play(): void {
    if (this.atEnd) this.#elapsed = 0;
    this.#playing = true;
    this.#player.forgetPlan();
    this.#player.run();
  }

  pause(): void {
    this.#playing = false;
    this.#player.stop();
  }

  toggle(): void {
    if (this.#playing) this.pause();
    else this.play();
  }

  /** Pauses at a beat. */
  seek(beat: number): void {
    this.pause();
    this.#elapsed = Math.min(Math.max(0, beat), this.#length);
  }

  stepForward(): void {
    this.seek(Math.floor(this.progress) + 1);
  }

  stepBack(): void {
    this.seek(Math.ceil(this.progress) - 1);
  }

  *#plan(): Plan {
    const left = this.#length - this.#elapsed;
    yield {
      ms: left * this.#beatMs,
      show: (share) => (this.#elapsed = this.#length - (1 - share) * left),
    };
    this.pause();
  }
}
