// A `.zlab` file holds the same bytes that a run's link encodes. See docs/develop/formats.md.

const LINK_PREFIX = "#/lab/z1.";
const MAGIC = "ZLAB";
const MAX_BYTES = 2 ** 21;

/** Finds a run's link in a text, ignoring the punctuation around it. */
export function findLink(text: string): string | null {
  return /#\/lab\/z1\.[\w-]+/.exec(text)?.[0] ?? null;
}

export function zlabFile(link: string): Blob {
  const binary = atob(link.slice(LINK_PREFIX.length).replaceAll("-", "+").replaceAll("_", "/"));
  return new Blob([Uint8Array.from(binary, (char) => char.charCodeAt(0))], { type: "application/octet-stream" });
}

/** The link that a `.zlab` file encodes, or null for any other file. */
export async function zlabLink(file: Blob): Promise<string | null> {
  if (file.size > MAX_BYTES || (await file.slice(0, MAGIC.length).text()) !== MAGIC) return null;
  const binary = Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join("");
  return LINK_PREFIX + btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
