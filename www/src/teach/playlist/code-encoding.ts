// Encodes JSON as one word that survives mail and chat programs: a prefix, a format version, and
// Base32 of length, checksum and UTF-8 text. Reading ignores case, width and all other characters.
import { base32nopad } from "@scure/base";

import { checksum } from "../../engine/model/storage/checksum";

const FORMAT = "1";
/** Five bytes of length and five of checksum, which are 16 characters. */
const HEADER_BYTES = 10;

const charsFor = (bytes: number): number => Math.ceil((bytes * 8) / 5);

export function armor(prefix: string, value: unknown): string {
  const body = new TextEncoder().encode(JSON.stringify(value));
  const header = new DataView(new ArrayBuffer(HEADER_BYTES));
  header.setUint32(1, body.length);
  header.setUint32(6, checksum(body));
  const bytes = Uint8Array.from([...new Uint8Array(header.buffer), ...body]);
  return prefix + FORMAT + base32nopad.encode(bytes).toLowerCase();
}

/** Returns the first bytes of Base32 text, or null if it is too short or has other characters. */
function bytesOf(text: string, count: number): Uint8Array | null {
  const chars = text.slice(0, charsFor(count));
  if (chars.length < charsFor(count)) return null;
  try {
    return base32nopad.decode(chars.toUpperCase());
  } catch {
    return null;
  }
}

/** Returns the value at the start of Base32 text, and the number of its characters. */
function unarmor(text: string): { value: unknown; length: number } | undefined {
  const start = bytesOf(text, HEADER_BYTES);
  if (!start) return undefined;
  const header = new DataView(start.buffer);
  const body = bytesOf(text, HEADER_BYTES + header.getUint32(1))?.subarray(HEADER_BYTES);
  if (!body || checksum(body) !== header.getUint32(6)) return undefined;
  try {
    const value: unknown = JSON.parse(new TextDecoder().decode(body));
    return { value, length: charsFor(HEADER_BYTES + body.length) };
  } catch {
    return undefined;
  }
}

/** A code and its offsets in a text. */
export type Located<T> = { start: number; end: number; value: T | "damaged" | "newer" };

/** The extent of an unreadable code: one word, and the lines onto which it seems to be wrapped. */
const UNREADABLE = /^[a-z\d]*(?:(?:[\s>=]+[a-z2-7]{20,})+(?:[\s>=]+[a-z2-7]+(?= *(?:"|\n|$)))?)?/i;

/** Returns the offset after `count` matches of a global pattern. */
export function offsetAfter(text: string, char: RegExp, count: number): number {
  for (let seen = 0; seen < count; seen += 1) char.test(text);
  return char.lastIndex;
}

/** Finds the codes with a prefix in NFKC text. `parse` returns null for a value of the wrong shape. */
export function locateArmored<T>(
  prefix: string,
  source: string,
  parse: (value: unknown) => T | null,
): Located<T>[] {
  // A browser percent-encodes the spaces and line breaks in a pasted link.
  const text = source.replace(/%[\da-f]{2}/gi, "   ");
  const heads = [...text.matchAll(new RegExp([...prefix, "(\\d)"].join("[^a-z\\d]*"), "gi"))];
  return heads.map(({ 0: head, 1: format, index: start }, at) => {
    const body = text.slice(start + head.length, heads[at + 1]?.index);
    const read =
      format === FORMAT ? unarmor(body.replace(/[^a-z\d]/gi, "").toLowerCase()) : undefined;
    const length = read
      ? offsetAfter(body, /[a-z\d]/gi, read.length)
      : (UNREADABLE.exec(body)?.[0].length ?? 0);
    const value = format === FORMAT ? (parse(read?.value) ?? "damaged") : "newer";
    return { start, end: start + head.length + length, value };
  });
}

/** `damaged` and `newer` are the line numbers of codes that cannot be read. */
export type Found<T> = { values: T[]; damaged: number[]; newer: number[] };

/** Finds the codes in any text. */
export function findArmored<T extends object>(
  source: string,
  locate: (text: string) => Located<T>[],
): Found<T> {
  const text = source.normalize("NFKC");
  const found: Found<T> = { values: [], damaged: [], newer: [] };
  let offset = 0;
  let line = 1;
  for (const { start, value } of locate(text)) {
    line += text.slice(offset, start).split(/\r\n|[\r\n]/).length - 1;
    offset = start;
    if (typeof value === "string") found[value].push(line);
    else found.values.push(value);
  }
  return found;
}
