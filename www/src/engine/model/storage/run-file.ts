// Converts between files and the text of a run: docs/reference/formats.md, sections 1 and 2.
import { base64urlnopad } from "@scure/base";

const LINK_PREFIX = "#/lab/z1.";
/** The start of a `.zlab` file. No letter follows it there, unlike in a script header. */
const MAGIC = /^ZLAB(?![A-Za-z])/;
/** Enough bytes for `MAGIC`, and for a byte-order mark. */
const HEAD_SIZE = 5;
/** No script, link or `.zlab` file is larger, in bytes. */
export const FILE_SIZE_MAX = 2 ** 21;

/**
 * A file that is not Unicode has `legacyBytes`. Only its ASCII characters, such as those of a link or
 * a code, are then right in `text`.
 */
export type FileText = { text: string; legacyBytes?: Uint8Array };
export type FileError = "too-large" | "binary" | "unreadable";

/** Reads a text file in UTF-8 or UTF-16. A `.zlab` file is returned as its link. */
export async function readTextFile(
  file: Blob,
  sizeMax = FILE_SIZE_MAX,
): Promise<FileText | { error: FileError }> {
  if (file.size > sizeMax) return { error: "too-large" };
  // Reading fails for a dropped directory.
  const buffer = await file.arrayBuffer().catch(() => null);
  if (!buffer) return { error: "unreadable" };
  const bytes = new Uint8Array(buffer);
  const head = String.fromCharCode(...bytes.subarray(0, HEAD_SIZE));
  if (MAGIC.test(head)) return { text: LINK_PREFIX + base64urlnopad.encode(bytes) };
  const decoded = decode(bytes, head);
  return decoded.text.includes("\0") ? { error: "binary" } : decoded;
}

/** Converts a link to its `.zlab` file. */
export function linkToFile(link: string): Blob {
  const bytes = base64urlnopad.decode(link.slice(LINK_PREFIX.length));
  return new Blob([bytes], { type: "application/octet-stream" });
}

/** `head` has one character for each byte. Without a byte-order mark, a file starts with ASCII. */
function decode(bytes: Uint8Array, head: string): FileText {
  const read = (label: string, fatal = false): string =>
    new TextDecoder(label, { fatal }).decode(bytes);
  if (/^(\xff\xfe|[^\0]\0)/.test(head)) return { text: read("utf-16le") };
  if (/^(\xfe\xff|\0[^\0])/.test(head)) return { text: read("utf-16be") };
  try {
    return { text: read("utf-8", true) };
  } catch {
    return { text: read("utf-8"), legacyBytes: bytes };
  }
}
