/** Layout units per playback millisecond. */
const SCALES = [0.0015, 0.004, 0.012, 0.03, 0.06, 0.1, 0.16, 0.24, 0.36, 0.54];
/** The scales of a window that follows the cursor. */
export const DEFAULT_SCALES = { normal: 0.24, dense: 0.16, compared: 0.1, tiny: 0.06 };
/** A smaller change of scale would look like none. */
const STEP_MIN = 1.2;
/** The wheel distance for one zoom level, in pixels. */
const WHEEL_STEP = 60;

export type ZoomOptions = {
  /** The scale until the user zooms. */
  defaultScale: () => number;
  /** The scale at which the whole run fits. Zooming out ends there. */
  wholeScale?: () => number;
  /** False if the plain wheel is needed for scrolling. Ctrl with the wheel always zooms. */
  wheelZooms: (event: WheelEvent) => boolean;
};

/** The time scale of the diagram. */
export class Zoom {
  readonly #options: ZoomOptions;
  /** 0 stands for the whole run, however long it grows. */
  #chosen = $state<number | null>(null);
  #wheel = 0;

  readonly #smallest: number = $derived.by(() => this.#options.wholeScale?.() ?? SCALES[0] ?? 0);
  readonly scale: number = $derived.by(() =>
    Math.max(this.#smallest, this.#chosen ?? this.#options.defaultScale()),
  );

  constructor(options: ZoomOptions) {
    this.#options = options;
  }

  /** True if the diagram is zoomed out as far as it goes. */
  get showsWhole(): boolean {
    return this.scale === this.#smallest;
  }

  /** Stops following the default scale. */
  keep(): void {
    this.#chosen = this.showsWhole ? 0 : this.scale;
  }

  canChange(by: 1 | -1): boolean {
    return this.#next(by) !== undefined;
  }

  change(by: 1 | -1): void {
    this.#chosen = this.#next(by) ?? this.#chosen;
  }

  handleWheel(event: WheelEvent): void {
    if (!event.ctrlKey && !this.#options.wheelZooms(event)) return;
    event.preventDefault();
    this.#wheel += event.deltaY;
    if (Math.abs(this.#wheel) < WHEEL_STEP && !event.ctrlKey) return;
    this.change(this.#wheel > 0 ? -1 : 1);
    this.#wheel = 0;
  }

  #next(by: 1 | -1): number | undefined {
    if (by > 0) return SCALES.find((scale) => scale >= this.scale * STEP_MIN);
    if (this.showsWhole) return undefined;
    const smaller = SCALES.findLast((scale) => scale * STEP_MIN <= this.scale) ?? 0;
    return smaller >= this.#smallest * STEP_MIN ? smaller : 0;
  }
}
