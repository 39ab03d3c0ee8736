// A `.zlab` file holds the same bytes that a run's link encodes. See docs/develop/formats.md.

const LINK_PREFIX = "#/lab/z1.";

/** Finds a run's link in a text, ignoring the punctuation around it. */
export function findLink(text: string): string | null {
  return /#\/lab\/z1\.[\w-]+/.exec(text)?.[0] ?? null;
}

export function zlabFile(link: string): Blob {
  const binary = atob(link.slice(LINK_PREFIX.length).replaceAll("-", "+").replaceAll("_", "/"));
  return new Blob([Uint8Array.from(binary, (char) => char.charCodeAt(0))], { type: "application/octet-stream" });
}
