// The page without a network: after one visit it is all there, and a new version comes whole or not at all.
import { cp, mkdtemp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import type { BrowserContext, Page } from "playwright-core";
import { expect, test } from "vitest";

import { DIST, launch, waitFor } from "./harness";
import { opened } from "./reader";
import { serve } from "./server";

const PATH = "/courses/zab/";

/** Another version of the page: a style sheet has changed, and so has its name. */
const change = async (folder: string): Promise<void> => {
  const assets = join(folder, "assets");
  const old = (await readdir(assets)).find((name) => name.endsWith(".css")) ?? "";
  await rename(join(assets, old), join(assets, "style-new.css"));
  await writeFile(join(assets, "style-new.css"), "body { --version: new; }", { flag: "a" });
  for (const name of ["index.html", "sw.js"]) {
    const text = await readFile(join(folder, name), "utf8");
    await writeFile(join(folder, name), text.replaceAll(old, "style-new.css").replace(/VERSION = "/, 'VERSION = "new-'));
  }
};

const versionOf = (page: Page): Promise<string> =>
  page.evaluate(() => getComputedStyle(document.body).getPropertyValue("--version").trim());

/** How many versions the browser keeps. */
const kept = (page: Page): Promise<number> => page.evaluate(async () => (await caches.keys()).length);

const visit = async (context: BrowserContext, url: string): Promise<Page> => {
  const page = await context.newPage();
  await page.goto(url);
  await waitFor(page, () => window.zablab?.lab.status === "ready" && window.zablab.lab.picture);
  return page;
};

test("it works without a network after one visit, and takes a new version whole", async () => {
  const folder = await mkdtemp(join(tmpdir(), "zablab-page-"));
  await cp(DIST, folder, { recursive: true });
  const lab = await launch(PATH, folder);
  const port = Number(new URL(lab.url).port);
  try {
    const { page } = await lab.open({ keeps: true, greeted: true, calm: true });
    const context = page.context();
    await opened(page);
    await waitFor(page, () => navigator.serviceWorker.controller);

    await lab.stop();
    // What this visit has not needed yet, and then everything anew.
    await page.locator(".top .help").click();
    await page.locator("dialog[open]").waitFor();
    await page.close();
    const alone = await visit(context, `${lab.url}?lang=zh-CN`);
    await alone.locator(".top .share").click();
    await waitFor(alone, () => document.querySelector<HTMLInputElement>("#share-link")?.value);
    const [picture] = await Promise.all([alone.waitForEvent("download"), alone.locator("[data-save=png]").click()]);
    expect(picture.suggestedFilename()).toBe("moment.png");

    // Opened as a file it says what to do, in both languages.
    const file = await context.newPage();
    await file.goto(pathToFileURL(join(folder, "index.html")).href);
    for (const part of ["font > pre", "[lang=zh-CN] > pre"]) expect(await file.locator(part).isVisible()).toBe(true);
    await file.close();

    await change(folder);
    const again = await serve(folder, PATH, port);
    const fresh = await visit(context, lab.url);
    expect([await versionOf(alone), await versionOf(fresh)]).toEqual(["", "new"]);
    // The old one is kept as long as somebody uses it.
    const waits = () => fresh.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.waiting?.state);
    await expect.poll(waits).toBe("installed");
    expect(await kept(fresh)).toBe(2);
    await alone.close();
    await fresh.close();
    await again.close();
    // A window that opens before the browser has seen the others go keeps the old one in use.
    await expect.poll(async () => {
      const later = await visit(context, lab.url);
      const found = [await kept(later), await versionOf(later)];
      await later.close();
      return found;
    }, { interval: 2000, timeout: 90_000 }).toEqual([1, "new"]);
    await context.close();
  } finally {
    await lab.close();
    await rm(folder, { recursive: true });
  }
}, 300_000);
