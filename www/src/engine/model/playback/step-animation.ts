// Animates one step forward, so that its message is seen to arrive.
import type { Cursor } from "../record/cursor";
import type { TimeMap } from "../record/time-map";
import { AnimationLoop } from "./animation-loop";

export const STEP_MS = 400;

/** `from` is in display time. */
type Step = { timeMap: TimeMap; from: number; to: Cursor; elapsed: number };

export class StepAnimation {
  readonly #move: (cursor: Cursor) => void;
  readonly #frames = new AnimationLoop((dt_ms) => this.#advance(dt_ms));
  #step: Step | null = null;

  constructor(move: (cursor: Cursor) => void) {
    this.#move = move;
  }

  start(timeMap: TimeMap, cursor: Cursor, position: number): void {
    const to = { branch: cursor.branch, position, fraction: 0 };
    this.#step = { timeMap, from: timeMap.of(cursor), to, elapsed: 0 };
    // Steps at the same instant have no time between them in which anything could move.
    if (timeMap.at(position) <= this.#step.from) this.finish();
    else this.#frames.run();
  }

  /** Takes the step at once, if one is under way. */
  finish(): void {
    const step = this.#step;
    this.cancel();
    if (step) this.#move(step.to);
  }

  cancel(): void {
    this.#step = null;
    this.#frames.stop();
  }

  #advance(dt_ms: number): boolean {
    const step = this.#step;
    if (!step) return false;
    const { timeMap, from, to } = step;
    step.elapsed += dt_ms;
    if (step.elapsed >= STEP_MS) {
      this.finish();
      return false;
    }

    const now = from + ((timeMap.at(to.position) - from) * step.elapsed) / STEP_MS;
    if (now > from) this.#move({ branch: to.branch, ...timeMap.place(now) });
    return true;
  }
}
