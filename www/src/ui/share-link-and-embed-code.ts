import type { StageView } from "./views";

/** Some mail and chat programs truncate longer links. */
export const SAFE_LINK_LENGTH = 8000;

/** The absolute URL of a route, such as `#/lab/z1.…`. It may work only on this computer. */
export function linkTo(link: string): string {
  return window.location.href.replace(/[?#].*/, "") + (link.startsWith("#") ? link : `#${link}`);
}

/** The URL of a route for other people, or null if they could not open it. */
export const publicLink = (hash: string): string | null => (isHosted() ? linkTo(hash) : null);

/** Leaves room for the text of a story above its picture. */
export const STORY_EMBED_HEIGHT_PX = 760;

/** The HTML that embeds the run at `url` in another page. */
export function embedCode(
  url: string,
  title: string,
  language: string,
  view: StageView,
  height = 450,
): string {
  const address = new URL(url);
  address.search = `?embed&lang=${language}${view === "servers" ? "" : `&view=${view}`}`;
  const source = address.href.replaceAll("&", "&amp;");
  const name = title.replace(/[&"<>]/g, (char) => `&#${char.charCodeAt(0)};`);
  return `<iframe src="${source}" title="${name}" width="800" height="${height}" style="border:0;max-width:100%" loading="lazy"></iframe>`;
}

/** The names and addresses of this computer, as `URL` normalizes them. */
const LOOPBACK = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::(1|ffff:7f\w\w:\w+)?\])$/;

/** True if links to the page can work on other computers. */
export function isHosted(
  address = window.location.href,
  isSingleFile = window.zablabFile !== undefined,
): boolean {
  const { protocol, hostname, searchParams } = new URL(address);
  // A course site serves an uploaded file with an id or a signature in the query, which links omit.
  if (isSingleFile && [...searchParams.keys()].some((name) => name !== "lang")) return false;
  return /^https?:$/.test(protocol) && !LOOPBACK.test(hostname);
}
