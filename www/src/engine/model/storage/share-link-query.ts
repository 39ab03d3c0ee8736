// The query of a shared link, which carries what the run does not: `#/lab/z1.…?title=…&view=logs`.
import { shorten } from "../shorten";

export type LinkView = {
  /** Names a view of the lab. */
  view: string;
  /** The diagram's mode, or the host whose view is shown. */
  detail: string;
  /** Names an arrangement of the servers. */
  arrangement?: string;
};

export const LINK_TITLE_MAX = 120;

/** The view comes last, because mail and chat programs may append punctuation to a link. */
export function linkQuery(title: string, { view, detail, arrangement }: LinkView): string {
  const name = detail ? `${view}-${detail}` : view;
  if (title === "" && name === "servers" && !arrangement) return "";
  const fields = { ...(title && { title }), ...(arrangement && { arrangement }), view: name };
  return `?${new URLSearchParams(fields).toString()}`;
}

/** The route that adds the run of a link to a lecture or an assignment, without some stops. */
export function addToPlaylistAddress(
  link: string,
  title: string,
  dropped: readonly number[] = [],
): string {
  const fields = { ...(dropped.length > 0 && { dropped: dropped.join("-") }) };
  const query = new URLSearchParams({ ...fields, title, view: "servers" });
  return `${link.replace("#/lab/", "#/learn/teach/add/")}?${query.toString()}`;
}

export const droppedIn = (address: string): number[] | undefined =>
  /[?&]dropped=([\d-]+)/.exec(address)?.[1]?.split("-").map(Number);

/** `text` contains a link, and possibly other text. */
export function parseLinkQuery(text: string): { title: string | null; view: LinkView | null } {
  const query = new URLSearchParams(/\/z1\.[\w\s-]*\?(\S*)/.exec(text)?.[1]);
  const [, view, detail = ""] = /^([a-z]+)(?:-(\w+))?/.exec(query.get("view") ?? "") ?? [];
  const title = shorten(query.get("title")?.trim() ?? "", LINK_TITLE_MAX);
  const arrangement = query.get("arrangement");
  const linkView = view ? { view, detail, ...(arrangement && { arrangement }) } : null;
  return { title: title || null, view: linkView };
}
