// Imitates older browsers in Chromium: the oldest supported ones work, and earlier ones get advice.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

import { zipOf } from "../../www/tests/support/archives";
import { missingBuiltIns } from "../../www/tests/support/missing-built-ins";
import { thinned } from "../../www/tests/support/part";
import { REQUIREMENT } from "../../www/tools/browsers/supported";
import { prepare, SERVING } from "./core";
import { test } from "./fixtures";
import { DIST, type Language } from "./harness";
import { expectError } from "./page-errors";
import { click, download, opened } from "./reader";
import { en, inOrder } from "./wording";

const SINGLE_FILE = pathToFileURL(join(DIST, "zablab.html")).href;

/** Runs in the page or in a worker. A path is like `Array.prototype.at`. */
function deleteBuiltIns(paths: string[]): void {
  for (const path of paths) {
    const names = path.split(".");
    const last = names.pop() ?? "";
    let owner: object | undefined = globalThis;
    for (const name of names) owner = owner && Reflect.get(owner, name);
    if (owner) Reflect.deleteProperty(owner, last);
  }
}

const scriptWithout = (paths: string[]): string =>
  `(${String(deleteBuiltIns)})(${JSON.stringify(paths)});\n`;

/** Removes everything that one of the supported browsers lacks, from the page and its workers. */
async function imitateOldestBrowsers(page: Page): Promise<void> {
  const script = scriptWithout(missingBuiltIns());
  await page.addInitScript(script);
  await page.context().route(/worker-[\w-]+\.js$/, async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: script + (await response.text()) });
  });
}

test("the lab works with only the built-ins of the oldest supported browsers", async ({ lab }) => {
  const { page } = await lab.open({
    route: "#/lab",
    calm: true,
    prepare: imitateOldestBrowsers,
  });
  await opened(page);
  const hasToSorted = (): boolean => "toSorted" in [];
  expect(await page.evaluate(hasToSorted)).toBe(false);
  expect(await page.workers()[0]?.evaluate(hasToSorted)).toBe(false);

  await click(page, en("actions.faults"));
  await page.getByRole("menu").press("Escape");
  await page.getByRole("menu").waitFor({ state: "detached" });

  await prepare(page, ...SERVING, "c1: create /a", "run for 100ms", "crash 3", "run for 1s");
  // The tooltips load after the stage, and bring this live region.
  await page.locator("[data-stage] [aria-live]").waitFor({ state: "attached" });
  await page.locator("[data-host=s1]").hover();
  await page.locator("body > [role=tooltip]").waitFor();
  await page.locator("[data-host=s1]").click();
  await page.locator("body > [role=tooltip]").waitFor({ state: "detached" });
  await click(page, en("header.inspect"));
  for (const name of [
    en("inspector.tab.details"),
    en("inspector.tab.events"),
    en("view.logs"),
    en("view.data"),
    en("view.diagram"),
  ])
    await page.getByRole("tab", { name, exact: true }).click();
  await page.getByText(en("diagram.mode.compare"), { exact: true }).waitFor();

  await click(page, en("header.share"));
  await download(page, en("share.run"));
  await page.getByRole("dialog").press("Escape");

  await click(page, en("header.edit"));
  await page.getByRole("tab", { name: en("editor.script") }).click();
  const script = page.getByRole("textbox", { name: en("editor.script") });
  await script.press("Control+End");
  await page.keyboard.type("\ncras");
  await page.locator(".cm-tooltip-autocomplete").getByText("crash").first().waitFor();
});

test("so do a lesson, the search, a lecture, marking and the log reader", async ({ lab }) => {
  const { page } = await lab.open({
    hurried: true,
    route: "#/lesson/leader-election/latecomer",
    calm: true,
    prepare: imitateOldestBrowsers,
  });
  await page.locator(".lesson:not([data-seeking]) [data-answer=takes-over]").click();
  await page.getByText(en.like("lesson.wrong")).waitFor();

  await page.goto(`${lab.url}#/learn/search?q=选举投票比较`);
  await page
    .getByRole("list", { name: en("search.results") })
    .getByRole("link")
    .first()
    .waitFor();

  await page.goto(`${lab.url}#/learn/teach/notes/zab`);
  await page.locator(".sheet-steps").first().waitFor();

  await page.goto(`${lab.url}#/learn/mark`);
  const zip = await zipOf({ "Eve/code.txt": "I forgot my code. ".repeat(20) });
  const buffer = Buffer.from(await zip.arrayBuffer());
  const file = { name: "class.zip", mimeType: "application/zip", buffer };
  await page.locator("main input[type=file]").setInputFiles(file);
  await page.getByRole("row", { name: inOrder("Eve", en("rows.none")) }).waitFor();

  await page.goto(`${lab.url}#/real/logs`);
  await click(page, en("reader.example"));
  await page.locator(".reader-incidents").waitFor();
});

type Case = { name: string; script: string; locale: Language; query?: string; expected: Language };

const TOO_OLD: Case[] = [
  {
    name: "Chromium 91",
    script: scriptWithout(["Array.prototype.at", "Object.hasOwn", "structuredClone"]),
    locale: "zh-CN",
    expected: "zh-CN",
  },
  {
    name: "Chromium 107",
    script: "CSS.supports = (_, value) => value !== '1dvh';",
    locale: "en",
    query: "?lang=zh",
    expected: "zh-CN",
  },
  {
    name: "Safari 16.3",
    script: `${scriptWithout(["DecompressionStream"])}
      if (location.href !== "about:blank") localStorage["zablab.lang"] = "en";`,
    locale: "zh-CN",
    expected: "en",
  },
  {
    name: "Firefox 113",
    script: "Worker = class { terminate() {} };",
    locale: "en",
    expected: "en",
  },
];

test.for(thinned(TOO_OLD, TOO_OLD.length))(
  "$name gets the list of browsers",
  async (old, { browser, lab }) => {
    const context = await browser.newContext({ locale: old.locale, serviceWorkers: "block" });
    onTestFinished(() => context.close());
    await context.addInitScript(old.script);
    const page = await context.newPage();
    for (const url of [lab.url, SINGLE_FILE]) {
      await page.goto(`${url}${old.query ?? ""}#/lab`);
      await page.getByRole("alert").getByText(REQUIREMENT[old.expected]).waitFor();
      expect(await page.locator("body > *").count()).toBe(1);
    }
  },
);

test("an intact file that the browser cannot unpack is not called damaged", async ({ browser }) => {
  expectError(/stream is not a function/);
  const context = await browser.newContext();
  onTestFinished(() => context.close());
  await context.addInitScript(scriptWithout(["Blob.prototype.stream"]));
  const page = await context.newPage();
  await page.goto(SINGLE_FILE);
  await page.getByRole("alert").getByText(REQUIREMENT.en).waitFor();
  expect(await page.innerText("body")).not.toContain("damaged");
});
