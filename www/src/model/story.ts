// Story time: how long the page draws what the core did in simulated time.
//
// A stop is a moment that is worth showing. Between two stops the map is linear in simulated time;
// how long it takes grows with the logarithm of the gap, so that a millisecond can be seen and a
// silence of seconds does not bore. Only while a message is held time passes as on the reader's own
// clock: the silence is what the reader made, and there is to be time to end it. At a stop the picture also stands still while one reads what is
// told there, which takes no story time. Not here: that, speed, and whether anything moves
// (player.ts).

/** The shortest and the longest that a gap is drawn, in story milliseconds. */
export const GAP_MIN_MS = 240;
export const GAP_MAX_MS = 900;
/** The least after which an act is drawn: it is done where the reader is, wherever that is in a gap. */
export const LEAD_MIN_MS = 60;
const GAP_SCALE_MS = 120;
const GAP_UNIT_MS = 2;
/** After so long without anything to show, the next step is shown, so that time is seen to pass. */
export const SILENCE_US = 10_000_000;

/** How long a gap of simulated time is drawn, in story milliseconds. */
export function gapMs(gap_us: number): number {
  const ms = GAP_SCALE_MS * Math.log2(1 + gap_us / 1000 / GAP_UNIT_MS);
  return Math.min(GAP_MAX_MS, Math.max(GAP_MIN_MS, ms));
}

/** How long it is drawn while a message is held. */
const heldMs = (gap_us: number): number => Math.max(gapMs(gap_us), gap_us / 1000);

/** Gaps longer than this are drawn as long as this one, and marked as folds, unless a message is held. */
export const FOLD_US = Math.round(GAP_UNIT_MS * 1000 * (2 ** (GAP_MAX_MS / GAP_SCALE_MS) - 1));

/** A place between steps: after `position` of them, and so far on the way to the next stop. */
export type Place = { position: number; fraction: number };

/**
 * A silence that is drawn shorter than it was: the middle of where it is drawn, when it began, its length, and the step that
 * ends it.
 */
export type Fold = { story: number; from_us: number; length_us: number; until: number };

/** The index of the last element that is not greater; -1 if all are. */
export const lastNotAfter = (sorted: readonly number[], value: number): number => lastNotAfterBy(sorted, value, Number);

/** The same among things that are sorted by a key. */
export function lastNotAfterBy<T>(sorted: readonly T[], value: number, key: (one: T) => number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (key(sorted[middle] as T) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The map between the steps of one branch and story time. It only grows, or is cut back. */
export class Story {
  /** Simulated time of every step, by position. */
  #times: number[];
  /** Positions of the stops, and the story times at which they are. */
  #stops: number[];
  #story: number[];
  /** Whether a stop is one only because nothing happened for so long. */
  #silent: boolean[];
  #folds: Fold[] = [];

  constructor() {
    this.#times = [];
    this.#stops = [];
    this.#story = [];
    this.#silent = [];
  }

  /** How many steps it knows, the start included. */
  get length(): number {
    return this.#times.length;
  }

  /**
   * The next step. `lead` says how long after the last stop it shall be drawn, if not by the gap:
   * an act is drawn at the moment at which the reader did it. `held` says that messages were held
   * until then.
   */
  append(time_us: number, shown: boolean, lead: number | null = null, held = false): void {
    const position = this.#times.length;
    this.#times.push(time_us);
    const last = this.#stops.length - 1;
    const stop = this.#stops[last];
    if (stop === undefined) {
      this.#push(0, 0, false);
      return;
    }
    const gap = time_us - this.#time(stop);
    const silent = !shown && gap >= SILENCE_US;
    if (!shown && !silent) return;
    // A silence that goes on is one silence, but none in which something held may still be lost.
    const known = held ? heldMs(gap) : silent && this.#silent[last] === true ? GAP_MIN_MS : gapMs(gap);
    const width = lead === null ? known : Math.max(LEAD_MIN_MS, lead);
    this.#push(position, (this.#story[last] ?? 0) + width, silent);
  }

  /** Nothing follows the last step: it is a stop, so that what is under way is seen to arrive. */
  close(): void {
    const last = this.#stops.length - 1;
    const position = this.#times.length - 1;
    const stop = this.#stops[last];
    if (stop === undefined || stop === position) return;
    this.#push(position, (this.#story[last] ?? 0) + gapMs(this.#time(position) - this.#time(stop)), false);
  }

  /** Forgets every step after a position. */
  cut(position: number): void {
    if (position >= this.#times.length - 1) return;
    this.#times.length = position + 1;
    const keep = lastNotAfter(this.#stops, position) + 1;
    this.#stops.length = keep;
    this.#story.length = keep;
    this.#silent.length = keep;
    this.#foldAll();
  }

  /** A copy of it up to a position. */
  fork(position: number): Story {
    const story = new Story();
    const keep = lastNotAfter(this.#stops, position) + 1;
    story.#times = this.#times.slice(0, position + 1);
    story.#stops = this.#stops.slice(0, keep);
    story.#story = this.#story.slice(0, keep);
    story.#silent = this.#silent.slice(0, keep);
    story.#foldAll();
    return story;
  }

  /** The story time of a step. Steps after the last stop are at it, until there is another one. */
  at(position: number): number {
    const index = lastNotAfter(this.#stops, position);
    const stop = this.#stops[index];
    if (stop === undefined) return 0;
    const from = this.#story[index] ?? 0;
    const next = this.#stops[index + 1];
    if (stop === position || next === undefined) return from;
    const start = this.#time(stop);
    const gap = this.#time(next) - start;
    const to = this.#story[index + 1] ?? from;
    return gap === 0 ? from : from + (to - from) * ((this.#time(position) - start) / gap);
  }

  /** The story time of a place. */
  of(place: Place): number {
    const from = this.at(place.position);
    const next = this.#stops[lastNotAfter(this.#stops, place.position) + 1];
    return next === undefined ? from : from + place.fraction * (this.at(next) - from);
  }

  /** The place at a story time: the other way round. */
  place(story: number): Place {
    const index = Math.max(0, lastNotAfter(this.#story, story));
    const stop = this.#stops[index];
    if (stop === undefined) return { position: 0, fraction: 0 };
    const from = this.#story[index] ?? 0;
    const next = this.#stops[index + 1];
    if (next === undefined || story <= from) return { position: stop, fraction: 0 };
    const to = this.#story[index + 1] ?? from;
    let low = stop;
    let high = next - 1;
    while (low < high) {
      const middle = (low + high + 1) >>> 1;
      if (this.at(middle) <= story) low = middle;
      else high = middle - 1;
    }
    const start = this.at(low);
    // Rounding must not reach the next stop before its time.
    const fraction = Math.min(Math.max(0, (story - start) / (to - start)), 1 - Number.EPSILON);
    return { position: low, fraction };
  }

  /** Simulated time at a place, in whole microseconds. */
  time(place: Place): number {
    const from = this.#time(place.position);
    const next = this.#stops[lastNotAfter(this.#stops, place.position) + 1];
    if (next === undefined) return from;
    return Math.round(from + place.fraction * (this.#time(next) - from));
  }

  /** The last stop: up to here it can be played. */
  get end(): { position: number; story: number } {
    const last = this.#stops.length - 1;
    return { position: this.#stops[last] ?? 0, story: this.#story[last] ?? 0 };
  }

  /** Simulated time of the last known step. */
  get lastTime(): number {
    return this.#times[this.#times.length - 1] ?? 0;
  }

  /** How many stops there are, and how many of the last ones are there only for the silence. */
  get stopCount(): number {
    return this.#stops.length;
  }

  get silentTail(): number {
    let count = 0;
    while (this.#silent[this.#silent.length - 1 - count] === true) count += 1;
    return count;
  }

  /** The position of the first stop after a position. */
  stopAfter(position: number): number | null {
    return this.#stops[lastNotAfter(this.#stops, position) + 1] ?? null;
  }

  /** The position of the last stop at or before a position. */
  stopAt(position: number): number {
    return this.#stops[lastNotAfter(this.#stops, position)] ?? 0;
  }

  /** The silences that are drawn shorter, up to a story time; of the last one only what is before it. */
  folds(until: number): Fold[] {
    let count = this.#folds.length;
    while (count > 0 && (this.#folds[count - 1]?.story ?? 0) > until) count -= 1;
    const last = this.#folds[count - 1];
    if (!last) return [];
    const length_us = Math.min(last.length_us, this.time(this.place(until)) - last.from_us);
    return [...this.#folds.slice(0, count - 1), { ...last, length_us }];
  }

  #push(position: number, story: number, silent: boolean): void {
    this.#stops.push(position);
    this.#story.push(story);
    this.#silent.push(silent);
    this.#fold(this.#stops.length - 1);
  }

  /** Marks the gap before a stop if it is drawn shorter; after a silent stop it is the same silence. */
  #fold(index: number): void {
    const from = this.#stops[index - 1];
    const to = this.#stops[index];
    if (from === undefined || to === undefined) return;
    const length_us = this.#time(to) - this.#time(from);
    const width = (this.#story[index] ?? 0) - (this.#story[index - 1] ?? 0);
    const before = this.#silent[index - 1] === true && this.#folds.at(-1)?.until === from ? this.#folds.pop() : undefined;
    if (before) {
      this.#folds.push({ ...before, story: before.story + width / 2, length_us: before.length_us + length_us, until: to });
    } else if (length_us > FOLD_US && width < GAP_MAX_MS + 1) {
      this.#folds.push({ story: (this.#story[index] ?? 0) - width / 2, from_us: this.#time(from), length_us, until: to });
    }
  }

  #foldAll(): void {
    this.#folds = [];
    for (let index = 1; index < this.#stops.length; index += 1) this.#fold(index);
  }

  #time(position: number): number {
    return this.#times[position] ?? 0;
  }
}
