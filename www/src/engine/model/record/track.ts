// The history of one value along a branch.

/** Returns the index of the last element that is at most `value`, or -1. `sorted` is ascending. */
export function lastNotAfter(sorted: ArrayLike<number>, value: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((sorted[middle] ?? Infinity) <= value) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The states of a value, each with the position at which it took effect. */
export class Track<T> {
  #positions: number[] = [];
  #states: T[] = [];

  push(position: number, state: T): void {
    this.#positions.push(position);
    this.#states.push(state);
  }

  /** The state after `position` steps, or undefined before the first state. */
  at(position: number): T | undefined {
    return this.#states[lastNotAfter(this.#positions, position)];
  }

  /** The first state that takes effect after `position`. */
  after(position: number): T | undefined {
    return this.#states[lastNotAfter(this.#positions, position) + 1];
  }

  /** The position of the last change up to `position`, or -1 if there is none. */
  changed(position: number): number {
    return this.#positions[lastNotAfter(this.#positions, position)] ?? -1;
  }

  /** The number of changes up to `position`. */
  count(position: number): number {
    return lastNotAfter(this.#positions, position) + 1;
  }

  /** The last `count` states up to `position`, oldest first. */
  newest(position: number, count: number): T[] {
    const end = lastNotAfter(this.#positions, position) + 1;
    return this.#states.slice(Math.max(0, end - count), end);
  }

  /** The states in a range of positions, beginning with the one in effect at `from`. */
  between(from: number, to: number): { position: number; state: T }[] {
    const found = [];
    const first = Math.max(0, lastNotAfter(this.#positions, from));
    for (let index = first; index < this.#states.length; index += 1) {
      const position = this.#positions[index];
      const state = this.#states[index];
      if (position === undefined || state === undefined || position > to) break;
      found.push({ position, state });
    }
    return found;
  }

  /** Discards the changes after `position`. */
  truncate(position: number): void {
    const keep = lastNotAfter(this.#positions, position) + 1;
    this.#positions.length = keep;
    this.#states.length = keep;
  }

  /** Returns a copy without the changes after `position`. */
  fork(position: number): Track<T> {
    const keep = lastNotAfter(this.#positions, position) + 1;
    const track = new Track<T>();
    track.#positions = this.#positions.slice(0, keep);
    track.#states = this.#states.slice(0, keep);
    return track;
  }
}

/** One track per key, such as a server id. */
export class TrackMap<K, T> {
  readonly #tracks = new Map<K, Track<T>>();

  keys(): K[] {
    return [...this.#tracks.keys()];
  }

  get(key: K): Track<T> | undefined {
    return this.#tracks.get(key);
  }

  /** Returns a key's track, and creates it if necessary. */
  of(key: K): Track<T> {
    const track = this.#tracks.get(key) ?? new Track<T>();
    this.#tracks.set(key, track);
    return track;
  }

  /** The state of every key that has a non-null one at a position. */
  valuesAt(position: number): Map<K, NonNullable<T>> {
    const values = new Map<K, NonNullable<T>>();
    for (const [key, track] of this.#tracks) {
      const value = track.at(position);
      if (value !== undefined && value !== null) values.set(key, value);
    }
    return values;
  }

  truncate(position: number): void {
    for (const track of this.#tracks.values()) track.truncate(position);
  }

  fork(position: number): TrackMap<K, T> {
    const copy = new TrackMap<K, T>();
    for (const [key, track] of this.#tracks) copy.#tracks.set(key, track.fork(position));
    return copy;
  }
}
