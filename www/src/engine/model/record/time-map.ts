// Maps simulated time to display time, which is the coordinate of the timeline and of the diagram,
// in ms of stepwise playback at speed 1. A stop is a step that is worth showing. Between two stops
// the mapping is linear, and the length of a gap grows with its logarithm, so that both a
// millisecond and a long silence can be followed. While a message is held, time passes in real
// time, so that the user can release it.
import { lastNotAfter } from "./track";

/** The bounds of a gap between two stops, in display ms. */
export const GAP_MIN_MS = 240;
export const GAP_MAX_MS = 900;
/** The minimum gap before an action, which can happen anywhere within a gap. */
export const LEAD_MIN_MS = 60;
const GAP_SCALE_MS = 120;
const GAP_UNIT_MS = 2;
/** After this long without a stop, the next step becomes one, so that the clock keeps moving. */
export const SILENCE_US = 10_000_000;

/** After this many silences in a row, each further one takes less display time than the last. */
export const SILENCES_MAX = 6;

/** The display time that a gap of simulated time takes. */
export function gapMs(gap_us: number): number {
  const ms = GAP_SCALE_MS * Math.log2(1 + gap_us / 1000 / GAP_UNIT_MS);
  return Math.min(GAP_MAX_MS, Math.max(GAP_MIN_MS, ms));
}

/** The same while a message is held. */
const heldMs = (gap_us: number): number => Math.max(gapMs(gap_us), gap_us / 1000);

/** The display time before a stop. `silences` is its number in a row of silences, or 0. */
function widthOf(gap_us: number, silences: number, held: boolean): number {
  // A held message may still time out.
  if (held) return heldMs(gap_us);
  if (silences <= 1) return gapMs(gap_us);
  // Otherwise an idle hour would crowd everything else out of the timeline.
  return GAP_MIN_MS * Math.min(1, SILENCES_MAX / silences);
}

/** Longer gaps are shortened to this length and marked as folds, unless a message is held. */
export const FOLD_US = Math.round(GAP_UNIT_MS * 1000 * (2 ** (GAP_MAX_MS / GAP_SCALE_MS) - 1));

/** A position, and the fraction of the time from it to the next stop. */
export type Place = { position: number; fraction: number };

/**
 * A shortened silence: the display time of its middle, its simulated start and length, and the
 * position that ends it.
 */
export type Fold = { display_ms: number; from_us: number; length_us: number; until: number };

/** Like `lastNotAfter`, for elements that are sorted by a key. */
export function lastNotAfterBy<T>(
  sorted: readonly T[],
  value: number,
  key: (one: T) => number,
): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key(sorted[middle] as T) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The mapping between the steps of one branch and display time. */
export class TimeMap {
  /** The simulated time of every step, by position. */
  #times: number[];
  /** The positions of the stops, and their display times. */
  #stops: number[];
  #displayTimes: number[];
  /** For a stop that exists only because of a long silence, its number in its row. Otherwise 0. */
  #silences: number[];
  #folds: Fold[] = [];

  constructor() {
    this.#times = [];
    this.#stops = [];
    this.#displayTimes = [];
    this.#silences = [];
  }

  /** The number of positions, including the start. */
  get length(): number {
    return this.#times.length;
  }

  /**
   * Adds the next step. `lead` overrides its distance from the last stop, so that an action appears
   * where the user performed it. `held` is true if a message was held until this step.
   */
  append(time_us: number, shown: boolean, lead: number | null = null, held = false): void {
    const position = this.#times.length;
    this.#times.push(time_us);
    const last = this.#stops.length - 1;
    const stop = this.#stops[last];
    if (stop === undefined) {
      this.#push(0, 0, 0);
      return;
    }
    const gap = time_us - this.timeAt(stop);
    const silent = !shown && gap >= SILENCE_US;
    if (!shown && !silent) return;
    const silences = silent ? this.silentTail + 1 : 0;
    const width = lead === null ? widthOf(gap, silences, held) : Math.max(LEAD_MIN_MS, lead);
    this.#push(position, (this.#displayTimes[last] ?? 0) + width, silences);
  }

  /** Makes the last step a stop, so that the messages in flight are seen to arrive. */
  close(): void {
    const last = this.#stops.length - 1;
    const position = this.#times.length - 1;
    const stop = this.#stops[last];
    if (stop === undefined || stop === position) return;
    this.#push(
      position,
      (this.#displayTimes[last] ?? 0) + gapMs(this.timeAt(position) - this.timeAt(stop)),
      0,
    );
  }

  /** Discards the steps after a position. */
  truncate(position: number): void {
    if (position >= this.#times.length - 1) return;
    this.#times.length = position + 1;
    const keep = lastNotAfter(this.#stops, position) + 1;
    this.#stops.length = keep;
    this.#displayTimes.length = keep;
    this.#silences.length = keep;
    this.#foldAll();
  }

  /** Returns a copy up to a position. */
  fork(position: number): TimeMap {
    const timeMap = new TimeMap();
    const keep = lastNotAfter(this.#stops, position) + 1;
    timeMap.#times = this.#times.slice(0, position + 1);
    timeMap.#stops = this.#stops.slice(0, keep);
    timeMap.#displayTimes = this.#displayTimes.slice(0, keep);
    timeMap.#silences = this.#silences.slice(0, keep);
    timeMap.#foldAll();
    return timeMap;
  }

  /** The display time of a step. Steps after the last stop have that stop's time. */
  at(position: number): number {
    const index = lastNotAfter(this.#stops, position);
    const stop = this.#stops[index];
    if (stop === undefined) return 0;
    const from = this.#displayTimes[index] ?? 0;
    const next = this.#stops[index + 1];
    if (stop === position || next === undefined) return from;
    const start = this.timeAt(stop);
    const gap = this.timeAt(next) - start;
    const to = this.#displayTimes[index + 1] ?? from;
    return gap === 0 ? from : from + (to - from) * ((this.timeAt(position) - start) / gap);
  }

  /** The display time of a place. */
  of(place: Place): number {
    const from = this.at(place.position);
    const next = this.#stops[lastNotAfter(this.#stops, place.position) + 1];
    return next === undefined ? from : from + place.fraction * (this.at(next) - from);
  }

  /** The place at a display time: the inverse of `of`. */
  place(display_ms: number): Place {
    const index = Math.max(0, lastNotAfter(this.#displayTimes, display_ms));
    const stop = this.#stops[index];
    if (stop === undefined) return { position: 0, fraction: 0 };
    const from = this.#displayTimes[index] ?? 0;
    const next = this.#stops[index + 1];
    if (next === undefined || display_ms <= from) return { position: stop, fraction: 0 };
    const to = this.#displayTimes[index + 1] ?? from;
    let low = stop;
    let high = next - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.at(middle) <= display_ms) low = middle;
      else high = middle - 1;
    }
    const start = this.at(low);
    // Rounding must not reach the next stop early.
    const fraction = Math.min(Math.max(0, (display_ms - start) / (to - start)), 1 - Number.EPSILON);
    return { position: low, fraction };
  }

  /** The simulated time of a step, or 0 if there is no such step. */
  timeAt(position: number): number {
    return this.#times[position] ?? 0;
  }

  /** The simulated time of a place, in whole microseconds. */
  time(place: Place): number {
    const from = this.timeAt(place.position);
    const next = this.#stops[lastNotAfter(this.#stops, place.position) + 1];
    if (next === undefined) return from;
    return Math.round(from + place.fraction * (this.timeAt(next) - from));
  }

  /** The position of the last step at or before a simulated time. */
  positionAt(time_us: number): number {
    return lastNotAfter(this.#times, time_us);
  }

  /** The fraction of the place at a simulated time, limited to the time before the next step. */
  fractionAt(position: number, time_us: number): number {
    const from = this.timeAt(position);
    const span = this.timeAt(this.stopAfter(position) ?? position) - from;
    const elapsed = Math.min(time_us, this.timeAt(position + 1)) - from;
    return span === 0 ? 0 : Math.min(Math.max(0, elapsed / span), 1 - Number.EPSILON);
  }

  /** The last stop, which is as far as playback can go. */
  get end(): { position: number; display_ms: number } {
    const last = this.#stops.length - 1;
    return { position: this.#stops[last] ?? 0, display_ms: this.#displayTimes[last] ?? 0 };
  }

  /** The simulated time of the last step. */
  get lastTime(): number {
    return this.#times[this.#times.length - 1] ?? 0;
  }

  get stopCount(): number {
    return this.#stops.length;
  }

  /** The number of consecutive silent stops at the end. */
  get silentTail(): number {
    return this.#silences.at(-1) ?? 0;
  }

  /** The position of the last stop that does not merely end a silence. */
  get lastEvent(): number {
    return this.#stops.at(-1 - this.silentTail) ?? 0;
  }

  /** The position of the first stop after a position. */
  stopAfter(position: number): number | null {
    return this.#stops[lastNotAfter(this.#stops, position) + 1] ?? null;
  }

  /** The position of the last stop at or before a position. */
  stopAt(position: number): number {
    return this.#stops[lastNotAfter(this.#stops, position)] ?? 0;
  }

  /** The folds up to a display time. The last one is clipped to that time. */
  folds(until: number): Fold[] {
    let count = this.#folds.length;
    while (count > 0 && (this.#folds[count - 1]?.display_ms ?? 0) > until) count -= 1;
    const last = this.#folds[count - 1];
    if (!last) return [];
    const length_us = Math.min(last.length_us, this.time(this.place(until)) - last.from_us);
    return [...this.#folds.slice(0, count - 1), { ...last, length_us }];
  }

  #push(position: number, display_ms: number, silences: number): void {
    this.#stops.push(position);
    this.#displayTimes.push(display_ms);
    this.#silences.push(silences);
    this.#fold(this.#stops.length - 1);
  }

  /**
   * Records the gap before a stop as a fold if it is shortened. Consecutive silences form one fold.
   */
  #fold(index: number): void {
    const from = this.#stops[index - 1];
    const to = this.#stops[index];
    if (from === undefined || to === undefined) return;
    const length_us = this.timeAt(to) - this.timeAt(from);
    const width = (this.#displayTimes[index] ?? 0) - (this.#displayTimes[index - 1] ?? 0);
    const before =
      (this.#silences[index - 1] ?? 0) > 0 && this.#folds.at(-1)?.until === from
        ? this.#folds.pop()
        : undefined;
    if (before) {
      this.#folds.push({
        ...before,
        display_ms: before.display_ms + width / 2,
        length_us: before.length_us + length_us,
        until: to,
      });
    } else if (length_us > FOLD_US && width < GAP_MAX_MS + 1) {
      this.#folds.push({
        display_ms: (this.#displayTimes[index] ?? 0) - width / 2,
        from_us: this.timeAt(from),
        length_us,
        until: to,
      });
    }
  }

  #foldAll(): void {
    this.#folds = [];
    for (let index = 1; index < this.#stops.length; index += 1) this.#fold(index);
  }
}
