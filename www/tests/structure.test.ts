// Enforces the dependency order of the directories in src, and that components stay out of each other's markup.
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { fileURLToPath } from "node:url";

import { expect, test } from "vitest";

/** A directory imports only from itself and from directories that come earlier. */
const ORDER = [
  "engine",
  "engine/model",
  "i18n",
  "ui",
  "stage/pieces",
  "stage",
  "stage/tooltips",
  "stage/ensemble",
  "stage/logs",
  "stage/znodes",
  "stage/quorum",
  "stage/diagram",
  "lab/actions",
  "lab/toy",
  "lab/timeline",
  "lab/rules",
  "lab/transcript",
  "lab/band",
  "lab/inspector",
  "lab/console",
  "lab/export",
  "lab/what-if",
  "lab/bugs",
  "lab/exercise",
  "lab/editor",
  "lab/without",
  "lab/workbench",
  "course/stories",
  "course/clips",
  "course/lesson",
  "course/outline",
  "course/challenge",
  "course/drills",
  "course/problem",
  "course/review",
  "course/map",
  "course/story-player",
  "manual",
  "teach/embed",
  "teach/slides",
  "teach/playlist",
  "teach/assignment",
  "teach/ready",
  "teach/editor",
  "teach/present",
  "teach/marking",
  "teach",
  "real/live",
  "real/logs",
  "app",
  "main.ts",
];

const SRC = fileURLToPath(new URL("../src/", import.meta.url));

const sources = new Map(
  readdirSync(SRC, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => /\.(ts|svelte|css)$/.test(path) && !path.startsWith("engine/wasm/"))
    .map((path) => [path, readFileSync(SRC + path, "utf8")]),
);

const directoryOf = (path: string): string => {
  const nested = path.split("/", 2).join("/");
  return ORDER.includes(nested) ? nested : (path.split("/")[0] ?? "");
};

/** The source files that a file imports: statically, dynamically, or only for their types. */
function importsOf(path: string): string[] {
  const specifiers = sources.get(path)?.matchAll(/(?:from|import)\s*\(?\s*"(\.[^"]*)"/g) ?? [];
  return [...specifiers].flatMap(([, specifier = ""]) => {
    const target = posix.join(posix.dirname(path), specifier);
    return (
      [target, `${target}.ts`, `${target}/index.ts`].find((candidate) => sources.has(candidate)) ??
      []
    );
  });
}

test("every directory has a place in the order", () => {
  expect(new Set([...sources.keys()].map(directoryOf))).toEqual(new Set(ORDER));
});

test("there are at most ten top-level directories, each in one place of the order", () => {
  const tops = ORDER.filter((name) => name !== "main.ts").map((name) => name.split("/")[0]);
  expect(tops.filter((name, index) => name !== tops[index - 1])).toEqual([...new Set(tops)]);
  expect(new Set(tops).size).toBeLessThanOrEqual(10);
});

test("imports follow the order of the directories", () => {
  const rank = (path: string): number => ORDER.indexOf(directoryOf(path));
  const violations = [...sources.keys()].flatMap((path) =>
    importsOf(path)
      .filter((target) => rank(target) > rank(path))
      .map((target) => `${path} imports ${target}`),
  );
  expect(violations).toEqual([]);
});

test("no files import each other in a cycle", () => {
  const cycles: string[] = [];
  const finished = new Set<string>();
  function visit(path: string, stack: string[]): void {
    if (stack.includes(path)) cycles.push([...stack.slice(stack.indexOf(path)), path].join(" -> "));
    if (stack.includes(path) || finished.has(path)) return;
    // A recursive component imports itself.
    for (const target of importsOf(path)) if (target !== path) visit(target, [...stack, path]);
    finished.add(path);
  }
  for (const path of sources.keys()) visit(path, []);
  expect(cycles).toEqual([]);
});

test("no component searches the whole document for a class, id or data attribute", () => {
  const search = /document\s*\.(getElement|querySelector(All)?(<\w+>)?\(\s*["`][^"`]*([.#]|data-))/;
  const offenders = [...sources].filter(([path, text]) => path !== "main.ts" && search.test(text));
  expect(offenders.map(([path]) => path)).toEqual([]);
});

test("selectors name only classes of their own directory, or shared ones", () => {
  const selectors =
    /:global\((.*)\)|(?:querySelector(?:All)?|closest|matches)(?:<\w+>)?\(\s*["`]([^"`]*)/g;
  const shared = sources.get("ui/styles/base.css") ?? "";
  const isDefined = (name: string, directory: string): boolean =>
    new RegExp(`\\.${name}\\b`).test(shared) ||
    [...sources].some(
      ([path, text]) =>
        directoryOf(path) === directory &&
        new RegExp(`class=("[^"]*|\\{[^}]*)\\b${name}\\b`).test(text),
    );
  const violations = [...sources].flatMap(([path, text]) =>
    [...text.matchAll(selectors)]
      .flatMap(([, style, script]) => [
        ...(style ?? script ?? "").replace(/\$\{.*?\}/g, "").matchAll(/\.([a-z][\w-]*)/g),
      ])
      .filter(([, name = ""]) => !isDefined(name, directoryOf(path)))
      .map(([selector]) => `${path}: ${selector}`),
  );
  expect(violations).toEqual([]);
});
