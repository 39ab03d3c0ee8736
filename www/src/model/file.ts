// Reads a run from a file or from pasted text: docs/develop/formats.md, sections 1 and 2.

const LINK = /#\/lab\/z1\.[\w-]+/;
const LINK_PREFIX = "#/lab/z1.";
const MAGIC = "ZLAB";
const HEADER = /^zablab script\b/;
const BLANK_OR_COMMENT = /^\s*(#|$)/;
/** No valid run is larger, in bytes. */
export const FILE_SIZE_MAX = 2 ** 21;

export type FileError = "empty" | "too-large" | "no-header" | "binary";

/** The text of a run: a link (`isLink`) for `openLink`, or a script for `openPlayed`. */
export type RunText = { text: string; isLink: boolean };

/** Finds a script or a link in a text. */
export function findRun(source: string): RunText | null {
  const lines = source.replace(/^\uFEFF/, "").split("\n");
  const first = lines.findIndex((line) => !BLANK_OR_COMMENT.test(line));
  if (HEADER.test(lines[first]?.trimStart() ?? "")) {
    // The header must be the first line. Moving it there keeps all later line numbers.
    const [header = ""] = lines.splice(first, 1);
    return { text: [header.trimStart(), ...lines].join("\n"), isLink: false };
  }
  const [link] = LINK.exec(source) ?? [];
  return link === undefined ? null : { text: link, isLink: true };
}

/** Reads a `.zlab` file, a script, or a text file that contains a link. */
export async function readRunFile(file: Blob): Promise<RunText | { error: FileError }> {
  if (file.size > FILE_SIZE_MAX) return { error: "too-large" };
  const bytes = new Uint8Array(await file.arrayBuffer());
  if (String.fromCharCode(...bytes.subarray(0, MAGIC.length)) === MAGIC) {
    const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    const payload = base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
    return { text: LINK_PREFIX + payload, isLink: true };
  }
  const text = decode(bytes);
  if (text.trim() === "") return { error: "empty" };
  return findRun(text) ?? { error: text.includes("\0") ? "binary" : "no-header" };
}

/** Converts a link to its `.zlab` file. */
export function linkToFile(link: string): Blob {
  const text = atob(link.slice(LINK_PREFIX.length).replaceAll("-", "+").replaceAll("_", "/"));
  const bytes = Uint8Array.from(text, (byte) => byte.charCodeAt(0));
  return new Blob([bytes], { type: "application/octet-stream" });
}

/** Decodes UTF-16 or UTF-8, and falls back to Latin-1. A script starts with an ASCII character. */
function decode(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) {
    return new TextDecoder("utf-16le").decode(bytes);
  }
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) {
    return new TextDecoder("utf-16be").decode(bytes);
  }
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}
