// A saved page is zablab.html with a route and a title in its head (docs/guide/sharing.md).

/** Firefox refuses URLs above 1 MiB. The rest is left for the file's path. */
export const ROUTE_LENGTH_MAX = 1_000_000;
/** The route begins within this many bytes. */
const HEAD_SIZE = 4096;
const ROUTE = /(<meta name="zablab-route" content=")([^"]*)"/;
const ARCHIVE_START = '<script type="text/plain" id="archive">';

const escapeHtml = (text: string): string =>
  text.replace(/[&"<>]/g, (char) => `&#${char.charCodeAt(0)};`);

/** Returns a copy of `page` that opens at `route`. Throws if `page` is not a whole zablab.html. */
export function withRoute(page: string, route: string, title: string): string {
  if (!ROUTE.test(page) || !page.includes("</html>")) throw new Error("invalid zablab.html");
  const name = escapeHtml(title ? `${title} · Zablab` : "Zablab");
  return page
    .replace(ROUTE, (_, start: string) => `${start}${escapeHtml(route)}"`)
    .replace(/<title>[^<]*/, () => `<title>${name}`);
}

/** Returns a copy of `page` without the teachers' part of its archive (tools/single-file/archive.ts). */
export function withoutTeachersPart(page: string): string {
  const start = page.indexOf(ARCHIVE_START) + ARCHIVE_START.length;
  const separator = page.slice(start, page.indexOf("<", start)).indexOf(".");
  return page.slice(0, start) + page.slice(start + separator + 1);
}

/** Returns the route of a saved page as a text file, and any other file unchanged. */
export async function unwrapSavedPage(file: File): Promise<File> {
  // Reading fails for a dropped directory, which the caller reports.
  const head = await file
    .slice(0, HEAD_SIZE + ROUTE_LENGTH_MAX)
    .text()
    .catch(() => "");
  const escaped = /^\s*<!doctype html>/i.test(head) ? ROUTE.exec(head)?.[2] : undefined;
  if (escaped === undefined) return file;
  const route = escaped.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(+code));
  return new File([route || "#/start"], file.name, { type: "text/plain" });
}
