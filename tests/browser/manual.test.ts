// The manual in the page. offline.test.ts reads it without a server.
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { expect } from "vitest";

import { test } from "./fixtures";
import { DIST, expectAccessible, sideways, SIZES } from "./harness";
import { localFiles } from "./local-files";
import { en, zh } from "./wording";

test("the manual loads when opened, and keeps the reader's place during a detour", async ({
  lab,
}) => {
  const { page, requests } = await lab.open({ route: "#/learn", calm: true });
  const link = (name: string) => page.getByRole("link", { name, exact: true });
  await page.locator("[data-continue]").waitFor();
  expect(requests.filter((url) => /docs-|manual/i.test(url))).toEqual([]);
  await link(en("header.manual")).click();
  await page.locator("article [href$=client-exercises]").first().click();
  await page
    .getByRole("navigation", { name: en("manual.outline") })
    .getByText("Find the cause")
    .press("Enter");
  const heading = page.locator("h2:focus", { hasText: "Find the cause" });
  await heading.waitFor();
  await link("watch the same failure in a simulation").click();
  await page.locator(".scenario h2").waitFor();
  await link(en("header.back.manual")).click();
  await heading.waitFor();
  expect(await link(en("header.back.manual")).count()).toBe(0);

  await page.locator("[rel=next]").focus();
  const position = await page.evaluate(() => scrollY);
  await page.keyboard.press("Enter");
  await page.locator("h1:focus").waitFor();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.goBack();
  await heading.waitFor();
  expect(await page.evaluate(() => scrollY)).toBe(position);
});

test("on a phone in Chinese, an English anchor finds its section, and other pages say that they are in English", async ({
  lab,
}) => {
  const { page } = await lab.open({
    route: "#/learn/manual/reference/client-exercises/2-write-a-lock",
    language: "zh-CN",
    theme: "dark",
    size: SIZES.phone,
  });
  await page.locator("h2:focus", { hasText: "动手写一把锁" }).waitFor();
  expect(await sideways(page, "pre")).toEqual([]);
  await page.getByRole("button", { name: zh("manual.contents") }).click();
  await page.getByRole("link", { name: zh("manual.home") }).click();
  await page.locator("article [href$='guide/installing']").first().click();
  await page.getByText(zh("manual.english")).waitFor();
  expect(await sideways(page, "pre, [data-scroller]")).toEqual([]);
  await expectAccessible(page);
});

test("a released address opens a section that has moved to another page", async ({ lab }) => {
  const { page } = await lab.open({
    route: "#/learn/manual/run/operations/a-port-is-in-use",
  });
  await page
    .locator("[data-page='reference/recovery'] [data-anchor=a-port-is-in-use]:focus")
    .waitFor();
});

test("zablab.html has the manual's pictures and example files", async ({ browser }) => {
  const { open, save } = await localFiles(browser);
  const page = await open(
    join(DIST, "zablab.html"),
    () => (location.hash = "#/learn/manual/tutorials/lab"),
  );
  await page
    .locator("article img")
    .first()
    .evaluate((image: HTMLImageElement) => image.decode());
  await page.locator("[data-zoom]").first().press("Enter");
  await page.getByRole("dialog").getByRole("button").press("Enter");
  await page.locator("[data-zoom]:focus").waitFor();
  await page.evaluate(() => (location.hash = "#/learn/manual/examples/exercises/lock.py"));
  expect(await readFile(await save(page, en("manual.download")), "utf8")).toBe(
    await readFile(new URL("../../docs/examples/exercises/lock.py", import.meta.url), "utf8"),
  );
});
