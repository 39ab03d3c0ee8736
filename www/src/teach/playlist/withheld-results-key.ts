// The key to an assignment's withheld results. The playlist contains only its digest. The key stops
// a student from using the marking page to check answers. It is not encryption.
import { checksum } from "../../engine/model/storage/checksum";
import type { Playlist } from "./playlist-format";
import { readStored, writeStored } from "./cross-tab-storage.svelte";

/** Each role has its own keys, so that a teacher's preview shows what a student sees. */
export type Role = "teacher" | "student";

/** Leaves out the characters that look alike. */
const ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";
const KEY_LENGTH = 8;
/** The digest is part of an assignment's id, so codes do not fit a playlist without this prefix. */
const DIGEST_PREFIX = "2.";

const storageKey = (role: Role, digest: string): string => `zablab.results-key.${role}.${digest}`;
const digestOf = (key: string): string => DIGEST_PREFIX + checksum(key).toString(36);

/** Release 23c4f9b2 promised that a class of ten can be marked without the key. */
export const isReleasedDigest = (digest: string): boolean => !digest.startsWith(DIGEST_PREFIX);

/** Stores a new key for the teacher, and returns its digest. */
export function createKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(KEY_LENGTH));
  const key = Array.from(bytes, (byte) => ALPHABET[byte % ALPHABET.length]).join("");
  writeStored(storageKey("teacher", digestOf(key)), key);
  return digestOf(key);
}

export const storedKey = (role: Role, digest: string): string | null =>
  readStored(storageKey(role, digest));

/** Stores the key with this digest, or returns false. `typed` may list the keys of all versions. */
export function enterKey(role: Role, digest: string, typed: string): boolean {
  const text = typed.normalize("NFKC").toUpperCase();
  const candidates = [text.replace(/\W/g, ""), ...text.split(/\W+/)];
  const expected = isReleasedDigest(digest) ? DIGEST_PREFIX + digest : digest;
  const key = candidates.find((one) => digestOf(one) === expected);
  if (key === undefined) return false;
  writeStored(storageKey(role, digest), key);
  return true;
}

/**
 * Returns the digest of the key that is needed to edit or present the students' copy of an
 * assignment. Its exercises are the same for everyone, so either would show their answers.
 */
export function missingKey({ use, withheld, items }: Playlist): string | undefined {
  if (use !== "assignment" || withheld === undefined || isReleasedDigest(withheld))
    return undefined;
  const hasExercises = items.some(({ is }) => is === "run");
  return hasExercises && storedKey("teacher", withheld) === null ? withheld : undefined;
}
