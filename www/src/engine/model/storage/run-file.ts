// Converts between files and the text of a run: docs/reference/formats.md, sections 1 and 2.
import { base64urlnopad } from "@scure/base";

const LINK_PREFIX = "#/lab/z1.";
/** The start of a `.zlab` file. No letter follows it there, unlike in a script header. */
const MAGIC = /^ZLAB(?![A-Za-z])/;
/** No script, link or `.zlab` file is larger, in bytes. */
export const FILE_SIZE_MAX = 2 ** 21;

/** `encoding` names a legacy encoding that had to be guessed. */
export type FileText = { text: string; encoding: "GBK" | "Windows-1252" | null };
export type FileError = "too-large" | "binary" | "unreadable";

/** Reads a text file in any common encoding. A `.zlab` file is returned as its link. */
export async function readTextFile(
  file: Blob,
  sizeMax = FILE_SIZE_MAX,
): Promise<FileText | { error: FileError }> {
  if (file.size > sizeMax) return { error: "too-large" };
  // Reading fails for a dropped directory.
  const buffer = await file.arrayBuffer().catch(() => null);
  if (!buffer) return { error: "unreadable" };
  const bytes = new Uint8Array(buffer);
  const raw = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  if (MAGIC.test(raw)) return { text: LINK_PREFIX + base64urlnopad.encode(bytes), encoding: null };
  const decoded = decode(bytes, raw);
  return decoded.text.includes("\0") ? { error: "binary" } : decoded;
}

/** Converts a link to its `.zlab` file. */
export function linkToFile(link: string): Blob {
  const bytes = base64urlnopad.decode(link.slice(LINK_PREFIX.length));
  return new Blob([bytes], { type: "application/octet-stream" });
}

/** `raw` has one character for each byte. Without a byte-order mark, a file starts with ASCII. */
function decode(bytes: Uint8Array, raw: string): FileText {
  const read = (label: string, fatal = false): string =>
    new TextDecoder(label, { fatal }).decode(bytes);
  if (/^(\xff\xfe|[^\0]\0)/.test(raw)) return { text: read("utf-16le"), encoding: null };
  if (/^(\xfe\xff|\0[^\0])/.test(raw)) return { text: read("utf-16be"), encoding: null };
  try {
    return { text: read("utf-8", true), encoding: null };
  } catch {
    const encoding = isProbablyGbk(raw) ? "GBK" : "Windows-1252";
    return { text: read(encoding), encoding };
  }
}

/**
 * Chinese text has runs of byte pairs above ASCII. Western text has single accented letters, or two
 * of them inside a word. Files are also read where no simulator runs, so `zablab-sim` has its own
 * copy of this rule. Both are tested against sim/tests/encodings.txt.
 */
function isProbablyGbk(raw: string): boolean {
  let votes = 0;
  for (const { 0: run, index } of raw.matchAll(/[\x80-\xff]+/g)) {
    const isInWord = /[a-z]/i.test(raw.charAt(index - 1) + raw.charAt(index + run.length));
    // The rows A1 and A3 of GBK hold full-width punctuation, which also follows words.
    const isPair = run.length === 2 && (!isInWord || /^[\xa1\xa3]/.test(run));
    votes += isPair || run.length > 3 ? 1 : -1;
  }
  return votes > 0;
}
