import type { StageView } from "./views";

/** Some mail and chat programs truncate longer links. */
export const SAFE_LINK_LENGTH = 8000;

/** The absolute URL of a run's link (`#/lab/z1.…`). */
export function linkTo(link: string): string {
  const { origin, pathname } = window.location;
  return `${origin}${pathname}${link.startsWith("#") ? link : `#${link}`}`;
}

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

/** True for a loopback host: links to it do not work on other computers. */
export function isLoopback(host: string): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(host);
}
