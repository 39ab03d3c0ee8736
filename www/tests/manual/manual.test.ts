// The manual as the page shows it.
import { CONTENTS, PAGES } from "manual:index";
import { expect, test } from "vitest";

import { manualPathOf } from "../../src/app/learn-route";
import { dataLines } from "../../src/manual/data-lines";
import { locate, MOVES } from "../../src/manual/docs/locate";
import { routeOfPage, translateAnchor } from "../../src/manual/docs/page";
import { findScenario } from "../../src/manual/scenarios";
import { isFile, listFiles, parse, readText } from "../../tools/manual/markdown";
import { render } from "../../tools/manual/render";

const pages = new Map(
  await Promise.all([...PAGES].map(async ([id, load]) => [id, (await load()).default] as const)),
);
const htmlOf = (id: string): string =>
  Object.values(pages.get(id) ?? {})
    .flat()
    .map(({ html }) => html)
    .join("");

const hasSection = (id: string, anchor = ""): boolean =>
  pages.has(id) && (!anchor || htmlOf(id).includes(`data-anchor="${anchor}"`));

function exists(path: string): boolean {
  const place = locate(manualPathOf(path));
  return place !== null && hasSection(place.id, place.anchor);
}

const capturesOf = (text: string, pattern: RegExp): string[] =>
  Array.from(text.matchAll(pattern), ([, capture = ""]) => capture);

test("the contents list every page, in the same order in both languages", () => {
  const [english = [], chinese] = Object.values(CONTENTS).map((groups) =>
    groups.flatMap(({ pages }) => pages.map(({ id }) => id)),
  );
  expect(chinese).toEqual(english);
  const expected = capturesOf(listFiles("docs").join("\n"), /^docs\/(\w+\/[\w-]+)\.md$/gm);
  expect(expected.filter((id) => !english.includes(id))).toEqual([]);
});

test("the contents are divided into a guide and a reference", () => {
  expect(CONTENTS.en.flatMap(({ part }) => part ?? [])).toEqual(["Guide", "Reference"]);
});

test("links in the manual, and from the lab to the manual, lead somewhere", () => {
  const html = [...pages.keys()].map(htmlOf).join("");
  const lab = [...listFiles("www/src"), ...listFiles("lessons")].filter((path) =>
    /\.(svelte|ts|md)$/.test(path),
  );
  const paths = capturesOf(
    html + lab.map(readText).join(""),
    /(?:"#\/learn\/|\(page:)(manual\/[^"){]+)[")]/g,
  );
  expect(paths).toContain("manual/guide/installing");
  expect(paths.filter((path) => !exists(path))).toEqual([]);
  expect(
    capturesOf(html, /href="#\/scenario\/([\w-]+)/g).filter((id) => !findScenario(id)),
  ).toEqual([]);
});

test("the pages that comments and messages name exist", () => {
  const sources = listFiles(".").filter((path) => /(?<!\.test)\.(rs|ts|js|svelte|py)$/.test(path));
  const named = sources.flatMap((path) => capturesOf(readText(path), /\b(docs\/[\w/-]+\.md)/g));

  expect(named).toContain("docs/reference/monitoring.md");
  expect(named.filter((path) => !isFile(path))).toEqual([]);
});

test("routes name a page and a section, also those of the released exercises", () => {
  for (const step of [
    "",
    "setup",
    "write",
    "test",
    "run",
    "recording",
    "fix",
    "counter",
    "master",
    "more",
  ])
    expect(exists(`testing/${step}`), step).toBe(true);
  for (const path of ["reference/security/tls", "reference/security.md#tls"])
    expect(locate(path)).toEqual({ id: "reference/security", anchor: "tls" });
  for (const path of ["nothing", "%", "constructor"]) expect(locate(path)).toBeNull();
  const page = pages.get("reference/client-exercises") ?? { en: [] };
  expect(translateAnchor(page, page.en, "1-准备环境")).toBe("1-install-the-tools");
});

test.each(listFiles("tests/released").filter((path) => path.endsWith("/manual-addresses.txt")))(
  "every address in %s leads to a section",
  (file) => {
    const routes = dataLines(readText(file)).flatMap((line) => {
      const [id = "", ...anchors] = line.split(" ");
      return ["", ...anchors].map((anchor) => routeOfPage(id, anchor));
    });
    const lost = routes.filter((route) => !exists(route.replace("#/learn/", "")));

    expect(routes.filter((route) => route.endsWith("/security/sasl"))).toHaveLength(1);
    expect(lost.map(decodeURI), "add these to src/manual/docs/moves.txt").toEqual([]);
  },
);

test("a move leads to a current section, and hides none", () => {
  for (const [from, to] of MOVES) {
    const [id = "", anchor] = from.split("#");
    expect(hasSection(id, anchor), `${from} still exists`).toBe(false);
    expect(hasSection(to.id, to.anchor), `the target of ${from}`).toBe(true);
  }
});

test.each([
  ["run/security/sasl", "reference/security", "sasl"],
  ["run/monitoring.md", "reference/monitoring", ""],
  ["run/operations.md#a-port-is-in-use", "reference/recovery", "a-port-is-in-use"],
  ["learn/console/", "guide/editor", "use-the-console"],
  ["learn/client-exercises/1-准备环境", "reference/client-exercises", "1-准备环境"],
])("the released address %s leads to %s#%s", (path, id, anchor) => {
  expect(locate(encodeURI(path))).toEqual({ id, anchor });
});

test.each([
  ["[x](../lessons/course/write-path#slow-follower)", "", '"#/lesson/write-path/slow-follower"'],
  ["[x](../lessons/challenges/half-quorum/en.md)", "", '"#/challenge/half-quorum"'],
  ["[x](../Cargo.toml#L3)", "https://example.org/r", '"https://example.org/r/Cargo.toml#L3"'],
  ["[x](../Cargo.toml)", "", "<p>x <small>(Cargo.toml)</small></p>"],
  ["~~~console\n>>> a\n~~~", "", "<b data-command>a</b>"],
  ["log.<zxid>", "", "log.&#60;zxid&#62;"],
  ["~~~console\n$ a \\\n  b\nc\n~~~", "", "<b data-command>a \\\n  b</b>\nc"],
])("%j with the source URL %j renders as %j", (text, sourceUrl, html) => {
  const sources = new Map([["docs/a.md", parse(`# Title\n\n${text}`)]]);
  expect(render("docs/a.md", { sources, sourceUrl, pictureUrl: String })[0]?.html).toContain(html);
});
