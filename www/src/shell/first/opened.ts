// What a reader has kept or been sent, as a run: docs/develop/formats.md, sections 1 and 2.

const LINK = /#\/lab\/z1\.[\w-]+/;
const PREFIX = "#/lab/z1.";
const MAGIC = "ZLAB";
const SCRIPT = /^\uFEFF?zablab script\b/;
/** No run is longer. */
const LONGEST = 2 ** 21;

/** A run as the core reads it: a link has all of it, a script has to be played. */
export type Kept = { link: string } | { script: string };

/** The run in a text, such as the address that somebody has sent; null if there is none. */
export const runIn = (text: string): Kept | null => {
  if (SCRIPT.test(text)) return { script: text.replace(/^\uFEFF/, "") };
  const [link] = LINK.exec(text) ?? [];
  return link === undefined ? null : { link };
};

/** The run in a file: a `.zlab` file has the bytes of a link, and any other one may hold its text. */
export const runOf = async (file: Blob): Promise<Kept | null> => {
  if (file.size > LONGEST) return null;
  const bytes = new Uint8Array(await file.arrayBuffer());
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  if (!text.startsWith(MAGIC)) return runIn(new TextDecoder().decode(bytes));
  return { link: `${PREFIX}${btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}` };
};

/** The other way: the `.zlab` file that has the bytes of a link. */
export const fileOf = (link: string): Blob => {
  const text = atob(link.slice(PREFIX.length).replaceAll("-", "+").replaceAll("_", "/"));
  return new Blob([Uint8Array.from(text, (byte) => byte.charCodeAt(0))], { type: "application/octet-stream" });
};
