// The links, pictures and code excerpts in all Markdown of the repository.
import { expect, test } from "vitest";

import { checkMarkdown } from "../../tools/manual/check";
import { listFiles, readText } from "../../tools/manual/markdown";

test("the repository's Markdown has no defects", () => {
  expect(checkMarkdown(listFiles("."), readText)).toEqual([]);
});

const check = (files: Record<string, string>): string[] =>
  checkMarkdown(Object.keys(files), (path) => files[path] ?? "");

test("links need a file, and an anchor as GitHub spells it", () => {
  const files = {
    "a.md": '# The `zoo.cfg` file\n## 选举：规则\n## Twice\n## Twice\n<a id="old"></a>',
    "lessons/scenarios/sync/b.txt": "start 1\nmark ready",
  };
  const defectsOf = (href: string) => check({ ...files, "README.md": `| [x](${href}) |\n| - |` });
  const script = "lessons/scenarios/sync/b.txt";
  for (const href of [
    "a.md#the-zoocfg-file",
    encodeURI("a.md#选举规则"),
    "a.md#twice-1",
    "a.md#old",
    "lessons/",
    `${script}#ready`,
    `${script}#L2`,
  ])
    expect(defectsOf(href)).toEqual([]);
  for (const href of ["a.md#twice-2", "#twice", `${script}#late`, `${script}#L3`])
    expect(defectsOf(href)).toEqual([`README.md: ${href}: no such anchor`]);
  for (const href of ["A.md", "../a.md", "less", "100%"])
    expect(defectsOf(href)).toEqual([`README.md: ${href}: no such file`]);
});

test("missing and unused pictures, unreachable pages and unequal translations are reported", () => {
  expect(
    check({
      "README.md": '![](docs/images/a.png) <img src="b.png"> `[code](docs/a.md)`',
      "README.zh-CN.md": "# 标题",
      "docs/a.md": "[itself](a.md)",
      "docs/images/a.png": "",
      "docs/images/c.png": "",
    }),
  ).toEqual([
    "README.md: b.png: no such file",
    "README.md: docs/images/a.png: no alternative text",
    "README.zh-CN.md: expected the same heading levels as README.md",
    "docs/a.md: not reachable from README.md",
    "docs/images/c.png: no reachable page shows this picture",
  ]);
});

test.each([
  ["one\ntwo\nthree", null],
  ["// …\none\n  // …\nthree\n// …", null],
  ["one\nthree", "three"],
  ["two\n// …\none", "one"],
  ["tw", "tw"],
])("the excerpt %j differs at %j", (excerpt, line) => {
  const page = `<!-- source: a.rs -->\n~~~rust\n${excerpt}\n~~~`;
  expect(check({ "README.md": page, "a.rs": "one\n    two\n\nthree" })).toEqual(
    line ? [`README.md: source a.rs: the excerpt differs at '${line}'`] : [],
  );
});
