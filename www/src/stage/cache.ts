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
  const caches = new WeakMap<object, Cache<Value>>();
  return (owner) => {
    const cache = caches.get(owner) ?? new Cache<Value>(capacity);
    caches.set(owner, cache);
    return cache;
  };
}
