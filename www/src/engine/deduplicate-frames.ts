// Deduplicates the parts of frames, to save memory. A frame has a server's whole state even if only
// a timer changed. Frames are never modified, so sharing is safe.

type Parts = Record<string | number, unknown>;

/** A fixed-size cache of recent values and their hashes, indexed by the first bits of the hash. */
const CACHE_BITS = 15;
const recent = new Array<unknown>(2 ** CACHE_BITS);
const recentHashes = new Int32Array(2 ** CACHE_BITS);

/** In V8, `JSON.parse` already shares the strings up to this length. */
const INTERNED_LENGTH = 10;

/** The hash of the last part that `findEqual` saw. Returning it too would allocate an object. */
let lastHash = 0;

const mix = (hash: number, more: number): number =>
  Math.imul(hash ^ (hash >>> 15) ^ more, 0x9e3779b1);

const skipped = new WeakSet<object>();

/** Makes `shareOnce` leave these frames as they are. */
export function skipSharing(frames: readonly object[]): void {
  for (const frame of frames) skipped.add(frame);
}

/** Deduplicates frames before a record needs them. */
export function shareAhead(frames: readonly object[]): void {
  for (const frame of frames) shareParts(frame);
  skipSharing(frames);
}

/** Deduplicates a frame, unless it is to be skipped. */
export function shareOnce(frame: object): void {
  if (!skipped.delete(frame)) shareParts(frame);
}

/** Empties the cache, which also holds parts that no frame has kept. */
export function forgetRecentParts(): void {
  recent.fill(undefined);
}

/** Replaces the parts of a JSON array or object with equal cached ones. Returns its hash. */
export function shareParts(value: object): number {
  return Array.isArray(value) ? shareElements(value) : shareFields(value as Parts);
}

// Arrays and objects have a loop each, because browsers optimize an access for one kind of key.

function shareElements(array: unknown[]): number {
  let hash = 2;
  for (let index = 0; index < array.length; index += 1) {
    const cached = findEqual(array[index]);
    if (cached !== undefined) array[index] = cached;
    hash = mix(hash, lastHash);
  }
  return hash;
}

function shareFields(fields: Parts): number {
  let hash = 3;
  for (const key in fields) {
    const cached = findEqual(fields[key]);
    if (cached !== undefined) fields[key] = cached;
    hash = mix(hash + key.length, lastHash);
  }
  return hash;
}

/** Returns a cached value that equals a part, or else caches the part. Sets `lastHash`. */
function findEqual(part: unknown): unknown {
  if (typeof part === "string") {
    lastHash = hashOfText(part);
    if (part.length <= INTERNED_LENGTH) return undefined;
  } else if (isObject(part)) {
    lastHash = mix(shareParts(part), 0);
  } else {
    lastHash = Number(part) | 0;
    return undefined;
  }

  const slot = lastHash >>> (32 - CACHE_BITS);
  if (recentHashes[slot] === lastHash && isShallowEqual(part, recent[slot])) return recent[slot];
  recent[slot] = part;
  recentHashes[slot] = lastHash;
  return undefined;
}

function hashOfText(text: string): number {
  let hash = 1;
  for (let index = 0; index < text.length; index += 1) hash = mix(hash, text.charCodeAt(index));
  return hash;
}

const isObject = (value: unknown): value is Parts => typeof value === "object" && value !== null;

/** A shallow comparison suffices, because the parts are already shared. */
function isShallowEqual(one: unknown, other: unknown): boolean {
  if (!isObject(one) || !isObject(other)) return one === other;
  if (Array.isArray(one)) return Array.isArray(other) && hasSameElements(one, other);
  if (Array.isArray(other)) return false;

  const keys = Object.keys(other);
  const values = Object.values(other);
  let index = 0;
  for (const key in one) {
    if (key !== keys[index] || one[key] !== values[index]) return false;
    index += 1;
  }
  return index === keys.length;
}

function hasSameElements(one: unknown[], other: unknown[]): boolean {
  if (one.length !== other.length) return false;
  for (let index = 0; index < one.length; index += 1) {
    if (one[index] !== other[index]) return false;
  }
  return true;
}
