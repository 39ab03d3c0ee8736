// The page's only animation loop. It requests frames only while they are needed.

/** Calls `draw` with the milliseconds since its last call, until it returns false. */
export class AnimationLoop {
  readonly #draw: (dt_ms: number) => boolean;
  #handle: number | null = null;
  #last: number | null = null;

  constructor(draw: (dt_ms: number) => boolean) {
    this.#draw = draw;
  }

  /** Starts the loop, unless it is running. */
  run(): void {
    if (this.#handle !== null || typeof requestAnimationFrame === "undefined") return;
    this.#handle = requestAnimationFrame((now) => this.#tick(now));
  }

  stop(): void {
    if (this.#handle !== null) cancelAnimationFrame(this.#handle);
    this.#handle = null;
    this.#last = null;
  }

  #tick(now: number): void {
    const dt = this.#last === null ? 0 : now - this.#last;
    this.#handle = null;
    this.#last = now;
    if (this.#draw(dt)) this.run();
    else this.#last = null;
  }
}
