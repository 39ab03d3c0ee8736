// Opens HTML files from disk, each in a fresh profile of Chromium or Firefox. No server runs.
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import type { Browser, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

import { PATIENCE_MS, SIZES } from "./harness";
import { startFirefox } from "./launch";
import { reportPageError, whileDiscarding } from "./page-errors";

export type LocalFiles = {
  /** A temporary directory, which receives the downloads. */
  folder: string;
  /** `prepare` runs in the page before its own scripts. */
  open: (file: string, prepare?: () => void) => Promise<Page>;
  /** Clicks a button, and returns the path of the downloaded file. */
  save: (page: Page, button: string) => Promise<string>;
};

/** Playwright reports no downloads of blobs in Firefox, which renames a file when it is complete. */
async function waitForNewFile(folder: string, old: string[]): Promise<string> {
  let path = "";
  await expect
    .poll(async () => {
      const [name, ...others] = (await readdir(folder)).filter((one) => !old.includes(one));
      if (name === undefined || name.endsWith(".part") || others.length > 0) return 0;
      path = join(folder, name);
      return (await stat(path)).size;
    })
    .toBeGreaterThan(0);
  return path;
}

/** Alerts and network requests fail the test. Everything is closed and deleted when it ends. */
export async function localFiles(using: Browser | "firefox"): Promise<LocalFiles> {
  const folder = await mkdtemp(join(tmpdir(), "zablab 文件 #"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const browser = using === "firefox" ? await startFirefox(folder) : using;
  if (using === "firefox") onTestFinished(() => browser.close());

  async function open(file: string, prepare?: () => void): Promise<Page> {
    const context = await browser.newContext({ viewport: SIZES.tablet, reducedMotion: "reduce" });
    onTestFinished(() => whileDiscarding(context, () => context.close()));
    context.setDefaultTimeout(PATIENCE_MS);
    const url = pathToFileURL(file).href;
    context.on("request", (request) => {
      const isOwn = ["blob:", "data:", url].some((start) => request.url().startsWith(start));
      if (!isOwn) reportPageError(`request: ${request.url()}`);
    });
    context.on("dialog", (dialog) => {
      reportPageError(`${dialog.type()}: ${dialog.message()}`);
      void dialog.dismiss();
    });
    const page = await context.newPage();
    // Added only now, because the new tab's blank page has no storage.
    if (prepare) await page.addInitScript(prepare);
    await page.goto(url);
    return page;
  }

  async function save(page: Page, name: string): Promise<string> {
    const button = page.getByRole("button", { name });
    if (using === "firefox") {
      const old = await readdir(folder);
      await button.click();
      return waitForNewFile(folder, old);
    }
    const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
    const path = join(folder, download.suggestedFilename());
    await download.saveAs(path);
    return path;
  }

  return { folder, open, save };
}
