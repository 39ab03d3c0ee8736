// Avoids computing or drawing the same thing again.
import { currentLanguage } from "../i18n/t.svelte";
import { oncePer } from "./once-per";

/** A memo table that forgets its oldest entry when it is full. */
export class Cache<Value> {
  readonly #values = new Map<string, Value>();
  readonly #capacity: number;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(key: string, compute: () => Value): Value {
    if (this.#values.has(key)) return this.#values.get(key) as Value;
    const value = compute();
    if (this.#values.size >= this.#capacity) {
      this.#values.delete(this.#values.keys().next().value ?? "");
    }
    this.#values.set(key, value);
    return value;
  }
}

/** Returns a function that gives each owner its own cache. */
export function cachePer<Value>(capacity: number): (owner: object) => Cache<Value> {
  return oncePer(() => new Cache<Value>(capacity));
}

/** Caches a drawing function whose arguments are plain data. An equal drawing is not rendered again. */
export function memoized<Args extends unknown[], Value>(
  draw: (...args: Args) => Value,
  capacity = 32,
): (...args: Args) => Value {
  const cache = new Cache<Value>(capacity);
  return (...args) => cache.get(JSON.stringify([currentLanguage(), args]), () => draw(...args));
}

/** Compares plain data and maps and sets of it. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a instanceof Map) return b instanceof Map && isEqual([...a], [...b]);
  if (a instanceof Set) return b instanceof Set && isEqual([...a], [...b]);
  if (!(a instanceof Object && b instanceof Object)) return false;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => isEqual(Reflect.get(a, key), Reflect.get(b, key)))
  );
}

/** Returns a function that returns its argument, or its last result if the two are equal. */
export function deduplicator<Value>(): (value: Value) => Value {
  let last: Value;
  return (value) => (isEqual(last, value) ? last : (last = value));
}
