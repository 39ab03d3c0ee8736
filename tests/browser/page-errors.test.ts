// An error in a page fails its test, although the test checks nothing.
import type { Browser, Page } from "playwright-core";
import { onTestFinished } from "vitest";

import { test } from "./fixtures";
import { expectError } from "./page-errors";

async function openBlankPage(browser: Browser): Promise<Page> {
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  return page;
}

test.fails("an error that the test has not named fails it", async ({ browser }) => {
  const page = await openBlankPage(browser);
  await page.evaluate(() => console.error("unnamed"));
});

test.fails("an expected error that does not occur fails the test", () => {
  expectError(/missing/);
});

test("errors are collected from frames, popups and workers", async ({ browser }) => {
  expectError(/^uncaught: .*in a frame/);
  expectError(/^uncaught: .*in a promise/);
  expectError(/^console error: in a popup/);
  expectError(/^console warning: in a worker/);
  const page = await openBlankPage(browser);

  await Promise.all([
    page.waitForEvent("pageerror"),
    page.setContent(`<iframe srcdoc="<script>throw new Error('in a frame')</script>"></iframe>`),
  ]);
  await Promise.all([
    page.waitForEvent("pageerror"),
    page.evaluate(() => void Promise.reject(new Error("in a promise"))),
  ]);
  await Promise.all([
    page.waitForEvent("console"),
    page.evaluate(() => {
      const source = new Blob(["console.warn('in a worker')"]);
      Object.assign(window, { worker: new Worker(URL.createObjectURL(source)) });
    }),
  ]);
  const [popup] = await Promise.all([
    page.waitForEvent("popup"),
    page.evaluate(() => void window.open()),
  ]);
  await popup.evaluate(() => console.error("in a popup"));
});
