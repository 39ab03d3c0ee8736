// The plain text of each section of the manual.
import { CONTENTS, PAGES } from "manual:index";

import { keepOffline } from "../../ui/keep-offline";
import { HOME, type Page, routeOfPage } from "../docs/page";
import type { SearchDocument } from "./search-document";

/** All other pages are about Zablab's own source, tests and history. */
const USER_PAGE = /^(README$|tutorials\/|guide\/|reference\/(?!(lessons|formats|invariants)$))/;
const FIRST_CELL_OR_HEADING = /<tr>\s*<td.*?<\/td>|<h\d.*?<\/h\d>/gs;

const ENTITIES: Record<string, string> = { amp: "&", lt: "<", gt: ">", quot: '"', nbsp: " " };

/** Folded parts are left out, because they hold the solutions of exercises. So are example files. */
const plainText = (html: string): string =>
  html
    .replace(/<(h\d|details|figure(?= data-file))\b.*?<\/\1>/gs, "")
    .replace(/<\/t[dh]>\s*(?=<t[dh])/g, " · ")
    .replace(/<\/figcaption>|<br>/g, "\n")
    .replace(/<[^>]+>/g, "")
    .replace(/&(#?)(\w+);/g, (all, isNumeric: string, name: string) =>
      isNumeric ? String.fromCodePoint(Number(`0${name}`)) : (ENTITIES[name] ?? all),
    )
    .replace(/\s*\n\s*/g, "\n")
    .trim();

const codeSpansIn = (html: string): string[] =>
  (html.match(/<code\b.*?<\/code>/g) ?? []).map(plainText);

function sectionsOf(id: string, page: Page): SearchDocument[] {
  const sections = page.en.map((english, index) => {
    const chinese = page["zh-CN"]?.[index];
    const text = plainText(english.html);
    return {
      route: routeOfPage(id, index === 0 ? "" : english.anchor),
      title: { en: english.title, "zh-CN": (chinese ?? english).title },
      text: { en: text, "zh-CN": chinese ? plainText(chinese.html) : text },
      codeSpans: codeSpansIn(english.html),
      definedNames: (english.html.match(FIRST_CELL_OR_HEADING) ?? []).flatMap(codeSpansIn),
    };
  });
  // The contents have a Chinese title for a page that is only in English.
  const listed = CONTENTS["zh-CN"].flatMap(({ pages }) => pages).find((entry) => entry.id === id);
  const [first] = sections;
  if (first && listed && !page["zh-CN"]) first.title["zh-CN"] = listed.title;
  const kind = USER_PAGE.test(id) ? "manual" : "developer";
  return sections.map((section) => ({
    ...section,
    kind,
    group: id,
    parent: (first ?? section).title,
  }));
}

/** Returns nothing if the manual cannot be downloaded, so that the course can be searched offline. */
export async function loadManualSections(): Promise<SearchDocument[]> {
  keepOffline("manual");
  const pages = [...PAGES]
    .filter(([id]) => id !== HOME && !id.startsWith("examples"))
    .map(async ([id, load]) => sectionsOf(id, (await load()).default));
  return (await Promise.all(pages).catch(() => [])).flat();
}
