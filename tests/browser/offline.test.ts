// The page works offline after one visit, and updates to a new version atomically.
import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import type { BrowserContext, Page } from "playwright-core";
import { expect } from "vitest";

import { runFor } from "./clock";
import { test } from "./fixtures";
import { DIST, serveLab, waitFor } from "./harness";
import { allowError, expectError } from "./page-errors";
import { opened } from "./reader";
import { serve } from "./server";
import { en, zh } from "./wording";

const PATH = "/courses/zab/";

/** Simulates a new version by changing and renaming the style sheet. */
const change = async (folder: string): Promise<void> => {
  const assets = join(folder, "assets");
  const old = (await readdir(assets)).find((name) => /^style-.+\.css$/.test(name)) ?? "";
  await rename(join(assets, old), join(assets, "style-new.css"));
  await writeFile(join(assets, "style-new.css"), "body { --version: new; }", { flag: "a" });
  for (const name of ["index.html", "sw.js"]) {
    const text = await readFile(join(folder, name), "utf8");
    await writeFile(
      join(folder, name),
      text.replaceAll(old, "style-new.css").replace(/VERSION = "/, 'VERSION = "new-'),
    );
  }
};

const versionOf = (page: Page): Promise<string> =>
  page.evaluate(() => getComputedStyle(document.body).getPropertyValue("--version").trim());

/** The number of cached versions. */
const cachedVersions = (page: Page): Promise<number> =>
  page.evaluate(async () => (await caches.keys()).length);

const PARTS = { manual: /\/docs-/, pictures: /assets\/.+\.(png|webp)$/, logs: /explain.+\.wasm$/ };

/** The optional parts in the newest cache. */
async function cachedParts(page: Page): Promise<string[]> {
  const urls = await page.evaluate(async () => {
    const cache = await caches.open((await caches.keys()).at(-1) ?? "");
    return (await cache.keys()).map(({ url }) => url);
  });
  return Object.entries(PARTS).flatMap(([part, file]) =>
    urls.some((url) => file.test(url)) ? part : [],
  );
}

/** Opens a page that does not start the simulator, which is faster. */
const visitCourse = async (context: BrowserContext, url: string): Promise<Page> => {
  const page = await context.newPage();
  await page.goto(`${url}#/learn/answers`);
  return page;
};

const visit = async (context: BrowserContext, url: string): Promise<Page> => {
  const page = await context.newPage();
  await page.goto(url);
  await waitFor(page, () => window.zablab?.lab.status === "ready" && window.zablab.lab.picture);
  return page;
};

test("the page works offline after one visit, and updates atomically", async ({ browser }) => {
  const folder = await mkdtemp(join(tmpdir(), "zablab-page-"));
  await cp(DIST, folder, { recursive: true });
  const lab = await serveLab(browser, PATH, folder);
  const port = Number(new URL(lab.url).port);
  try {
    const { page } = await lab.open({ keeps: true, greeted: true, calm: true });
    const context = page.context();
    await opened(page);
    await runFor(page, 3000);
    await waitFor(page, () => navigator.serviceWorker.controller);

    // The manual and the log reader are cached only once they have been opened.
    expect(await cachedParts(page)).toEqual([]);
    const reader = await context.newPage();
    await reader.goto(`${lab.url}#/learn/manual`);
    await expect.poll(() => cachedParts(page)).toEqual(["manual", "pictures"]);
    await reader.goto(`${lab.url}#/real/logs`);
    await expect.poll(() => cachedParts(page)).toEqual(Object.keys(PARTS));

    // The service worker tries the network first for the page itself.
    expectError(/^GET \S+\/zab\/(\?\S+)?: net::ERR_CONNECTION_REFUSED$/);
    // Windows are closed while they load.
    allowError(/^GET \S+: net::ERR_ABORTED$/);
    await lab.close();
    await reader.goto(`${lab.url}#/learn/manual/tutorials/lab`);
    await reader
      .locator("article img")
      .first()
      .evaluate((image: HTMLImageElement) => image.decode());
    await reader.close();
    // First a part that has not been loaded yet, then the whole page.
    await page.getByRole("button", { name: en("header.share") }).click();
    await page.locator("dialog[open]").waitFor();
    await page.close();
    const offline = await visit(context, `${lab.url}?lang=zh-CN`);
    await offline.getByRole("button", { name: zh("header.share") }).click();
    const [picture] = await Promise.all([
      offline.waitForEvent("download"),
      offline.getByRole("button", { name: zh("share.png") }).click(),
    ]);
    expect(picture.suggestedFilename()).toBe("servers.png");

    // Under file://, the page explains what to do in both languages.
    expectError(/file:\/\/\S+\/assets\/.*(CORS policy|net::ERR_FAILED)|ERR_FAILED \(file:/);
    const file = await context.newPage();
    await file.goto(pathToFileURL(join(folder, "index.html")).href);
    for (const part of ["font > p > a", "[lang=zh-CN] > p > a"])
      expect(await file.locator(part).isVisible()).toBe(true);
    await file.close();

    await change(folder);
    const again = await serve(folder, PATH, port);
    const fresh = await visitCourse(context, lab.url);
    expect([await versionOf(offline), await versionOf(fresh)]).toEqual(["", "new"]);
    // The old version stays cached while a window uses it.
    const waits = () =>
      fresh.evaluate(async () => {
        const registration = await navigator.serviceWorker.getRegistration();
        // The browser postpones its own check while the machine is busy.
        await registration?.update();
        return registration?.waiting?.state;
      });
    await expect.poll(waits, { timeout: 90_000 }).toBe("installed");
    expect(await cachedVersions(fresh)).toBe(2);
    expect(await cachedParts(fresh)).toEqual(Object.keys(PARTS));
    await offline.close();
    await fresh.close();
    await again.close();
    // A window that opens before the browser notices the closed ones keeps the old version in use.
    await expect
      .poll(
        async () => {
          const later = await visitCourse(context, lab.url);
          const found = [await cachedVersions(later), await versionOf(later)];
          await later.close();
          return found;
        },
        { interval: 500, timeout: 90_000 },
      )
      .toEqual([1, "new"]);
    await context.close();
  } finally {
    await lab.close();
    await rm(folder, { recursive: true });
  }
});
