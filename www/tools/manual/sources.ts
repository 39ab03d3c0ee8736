// Collects the manual's pages: docs/, its example files, and other Markdown that these link to.
import { posix } from "node:path";

import { type Group, HOME } from "../../src/manual/docs/page.ts";
import { labRouteOf } from "./lab-routes.ts";
import {
  chineseOf,
  englishOf,
  flatten,
  isFile,
  listFiles,
  type Markdown,
  parse,
  readText,
  targetOf,
  textOf,
} from "./markdown.ts";

export const CONTENTS = "docs/README.md";

/** The pages by their path. Translations have entries of their own. */
export type Sources = ReadonlyMap<string, Markdown>;

export const isExample = (path: string): boolean =>
  path.startsWith("docs/examples/") && !/\.(md|gz|zrec|class|jar)$/.test(path) && isFile(path);

/** Returns the part of a page's route that follows `#/learn/manual/`. */
export const idOf = (path: string): string =>
  englishOf(path) === CONTENTS ? HOME : englishOf(path).replace(/^docs\/|\.md$/g, "");

/** Returns the path of the page that shows a file or directory. */
export const pageAt = (sources: Sources, path: string): string | undefined =>
  [posix.join(path, "README.md"), path].find((candidate) => sources.has(candidate));

const titleOf = (page: Markdown | undefined): string =>
  [...(page?.headings.values() ?? [])][0]?.text ?? "";

const escapeMarkdown = (text: string): string => text.replace(/[\\`*_[\]<]/g, "\\$&");

function directoryPage(sources: Sources, directory: string, files: string[]): Markdown {
  const items = files
    .filter((path) => path.startsWith(`${directory}/`) && path === englishOf(path))
    .map((path) => {
      const label = isExample(path) ? posix.relative(directory, path) : titleOf(sources.get(path));
      return `- [${escapeMarkdown(label)}](<${posix.relative(posix.dirname(directory), path)}>)`;
    });
  return parse(`# ${escapeMarkdown(directory)}\n\n${items.join("\n")}`);
}

/** The renderer replaces the link with the file's text. */
function examplePage(path: string): Markdown {
  const name = posix.basename(path);
  return parse(`# ${escapeMarkdown(name)}\n\n[file](<${name}>)`);
}

export function collectSources(): Sources {
  const sources = new Map<string, Markdown>();
  function add(path: string): void {
    if (!sources.has(path) && isFile(path))
      sources.set(path, isExample(path) ? examplePage(path) : parse(readText(path)));
  }
  const files = listFiles("docs").filter((path) => path.endsWith(".md") || isExample(path));
  for (const path of [...files, "CHANGELOG.md"]) add(path);
  // The loop also visits the pages that it adds.
  for (const [from, { tokens }] of sources) {
    for (const token of tokens) {
      const target = token.type === "link" && targetOf(from, token.href);
      if (!target || labRouteOf(target) || pageAt(sources, target.path)) continue;
      const { path } = target;
      if (files.some((file) => file.startsWith(`${path}/`)))
        sources.set(path, directoryPage(sources, path, files));
      else if (path.endsWith(".md") && !/^(www\/src|\.\.)\//.test(path))
        [englishOf(path), chineseOf(path)].forEach(add);
    }
  }
  return sources;
}

/**
 * Each heading with a list is a group, and the first link of each item is one of its pages.
 * A `##` heading without a list is a part, which consists of `###` groups.
 */
export function contentsOf(sources: Sources, path: string): Group[] {
  const groups: Group[] = [];
  const listed = new Set([HOME]);
  for (const token of sources.get(path)?.tokens ?? []) {
    const group = groups.at(-1);
    if (token.type === "heading" && token.depth > 1) {
      const next: Group = { title: textOf(token.tokens), pages: [] };
      if (token.depth === 3 && group?.pages.length === 0) next.part = group.title;
      groups.push(next);
    }

    if (!group || token.type !== "list_item") continue;
    const link = flatten(token.tokens).find((inner) => inner.type === "link");
    const target = link && targetOf(path, link.href);
    const page = target && pageAt(sources, target.path);
    if (!page || listed.has(idOf(page))) continue;
    listed.add(idOf(page));
    group.pages.push({ id: idOf(page), title: textOf(link.tokens) });
  }
  return groups.filter(({ pages }) => pages.length > 0);
}
