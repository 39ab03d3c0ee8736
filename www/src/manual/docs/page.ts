// The pages that the build makes from the Markdown in docs/ (tools/manual), and their routes.

/** A heading and the text up to the next one. `html` includes the heading. */
export type Section = { depth: number; title: string; anchor: string; html: string };
/** A translation has the same sections in the same order. */
export type Page = { en: Section[]; "zh-CN"?: Section[] };
export type Entry = { id: string; title: string };
/** The first group of the guide, and of the reference, has the title of that `part`. */
export type Group = { part?: string; title: string; pages: Entry[] };

export const MANUAL_ROUTE = "#/learn/manual";
/** The id of docs/README.md. Other ids are paths, such as `guide/faults`. */
export const HOME = "contents";

export const routeOfPage = (id: string, anchor = ""): string =>
  encodeURI(`${MANUAL_ROUTE}/${id}${anchor && `/${anchor}`}`);

/** Returns the anchor in `shown` of the section that has `anchor` in either language. */
export function translateAnchor(page: Page, shown: Section[], anchor: string): string {
  const indexes = [shown, ...Object.values(page)].map((sections) =>
    sections.findIndex((section) => section.anchor === anchor),
  );
  return shown[indexes.find((index) => index >= 0) ?? -1]?.anchor ?? anchor;
}
