// The page, the programs and the manual each state the version, and must agree.
import { expect, test } from "vitest";

import { version } from "../../package.json";
import { listFiles, readText } from "../../tools/manual/markdown";

test("the page has the version of the programs", () => {
  expect(/^version = "(.+)"$/m.exec(readText("Cargo.toml"))?.[1]).toBe(version);
});

test("the changelog describes this version", () => {
  expect(readText("CHANGELOG.md")).toContain(`\n## Changes in ${version}\n`);
});

test("the manual names the packages of this version", () => {
  const pages = listFiles("docs").filter((path) => path.endsWith(".md"));
  const text = ["README.md", "README.zh-CN.md", ...pages].map(readText).join("\n");
  const named = Array.from(text.matchAll(/zablab[-_](\d+\.\d+\.\d+)/g), ([, number]) => number);

  expect(new Set(named)).toEqual(new Set([version]));
});
