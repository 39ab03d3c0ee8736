// The "Add a …" recipes must name files that exist, and items that those files contain.
import { expect, test } from "vitest";

import { listFiles, readText } from "../../tools/manual/markdown";

const FILES = listFiles(".");
/** A file with its extension, or a directory. Leading directories may be left out. */
const PATH = /^[\w./-]+(\.(rs|ts|json|md|txt|svelte|py)|\/)$|^\w+(\/[\w-]+)+$/;
const PLACEHOLDER = /NAME|TOPIC/;
/** A type, a constant, or a name in snake case, perhaps with its module or type. */
const ITEM = /^(\w+::)*([A-Z]\w{3,}|[a-z]+_\w+)$/;

function filesAt(path: string): string[] {
  const segments = `/${path.replace(/\/$/, "")}/`;
  return FILES.filter((file) => `/${file}/`.includes(segments));
}

function defectsOf(recipe: string): string[] {
  const prose = recipe.replace(/^ *```[^]*?```/gm, "");
  const spans = Array.from(prose.matchAll(/`([^`]+)`/g), ([, span = ""]) => span);
  const names = spans.filter((span) => !PLACEHOLDER.test(span));

  const paths = names.filter((name) => PATH.test(name));
  const missingPaths = paths.filter((path) => filesAt(path).length === 0);

  const items = names.filter((name) => ITEM.test(name)).flatMap((name) => name.split("::"));
  const sources = paths.flatMap(filesAt).filter((file) => /\.(rs|ts|svelte)$/.test(file));
  const words = new Set(sources.flatMap((file) => `${file} ${readText(file)}`.split(/\W+/)));
  return [...missingPaths, ...items.filter((item) => !words.has(item))];
}

test("the recipes name only what exists", () => {
  const sections = readText("docs/develop/contributing.md").split(/^## /m);
  const recipes = sections.filter((section) => section.startsWith("Add "));
  expect(recipes).not.toEqual([]);
  expect(recipes.flatMap(defectsOf)).toEqual([]);
});

test("a missing file and a missing item are reported", () => {
  const recipe =
    "Add it to `NOTICES` in `explain/src/read/forms.rs`, and to `explain/src/gone.rs`.";
  expect(defectsOf(recipe)).toEqual(["explain/src/gone.rs", "NOTICES"]);
});
