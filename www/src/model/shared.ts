// Keeps equal parts of frames once. A frame has the whole state of a server even if only its timer has changed, and one ping
// is much like the next. Nothing in a frame is ever changed, so nobody can tell a shared part from its own.

type Parts = Record<string | number, unknown>;

/** Values that were seen lately, each at the place of its hash. A newer one takes the place, so this never grows. */
const PLACE_BITS = 15;
const recent = new Array<unknown>(2 ** PLACE_BITS);

const mix = (hash: number, more: number): number => Math.imul(hash ^ (hash >>> 15) ^ more, 0x9e3779b1);

/** Replaces whatever is inside a JSON value by an equal part of an earlier one, if that is still known. Gives its hash. */
export function shareParts(value: unknown): number {
  let hash = 1;
  if (typeof value === "string") {
    for (let at = 0; at < value.length; at += 1) hash = mix(hash, value.charCodeAt(at));
  } else if (Array.isArray(value)) {
    hash = 2;
    for (let at = 0; at < value.length; at += 1) hash = mix(hash, share(value, at));
  } else if (isObject(value)) {
    hash = 3;
    for (const key in value) hash = mix(hash + key.length, share(value, key));
  } else {
    return Number(value) | 0;
  }
  return mix(hash, 0);
}

function share(whole: object, key: string | number): number {
  const part = (whole as Parts)[key];
  const hash = shareParts(part);
  if (typeof part === "string" || isObject(part)) {
    const place = hash >>> (32 - PLACE_BITS);
    if (isAlike(part, recent[place])) (whole as Parts)[key] = recent[place];
    else recent[place] = part;
  }
  return hash;
}

const isObject = (value: unknown): value is Parts => typeof value === "object" && value !== null;

/** What is inside them is shared already, so one level is enough. */
function isAlike(one: unknown, other: unknown): boolean {
  if (!isObject(one) || !isObject(other)) return one === other;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  if (Array.isArray(one)) return one.length === other["length"] && one.every((part, at) => part === other[at]);
  const keys = Object.keys(other);
  let count = 0;
  for (const key in one) if (key !== keys[count++] || one[key] !== other[key]) return false;
  return count === keys.length;
}
