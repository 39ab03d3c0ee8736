// The page in WebKit, the engine of Safari and of every browser on an iPhone.
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { expect, test as base } from "vitest";

import { inTurn } from "../../www/tests/support/part";
import { DIST, SIZES } from "./harness";
import "./reader";
import { serve } from "./server";
import { type Session, startWebKit } from "./webdriver";
import { en } from "./wording";

/** CI runs a test that repeats one of Chromium's for one in this many commits. */
const STRIDE = 4;

const test = base
  // eslint-disable-next-line no-empty-pattern -- Vitest reads the dependencies from this parameter.
  .extend("webKit", { scope: "file" }, async ({}, { onCleanup }) => {
    const webKit = await startWebKit();
    onCleanup(webKit.close);
    return webKit;
  })
  // eslint-disable-next-line no-empty-pattern
  .extend("url", { scope: "file" }, async ({}, { onCleanup }) => {
    const server = await serve(DIST, "/");
    onCleanup(server.close);
    return server.url;
  })
  .extend("page", async ({ webKit }, { onCleanup }) => {
    const page = await webKit.open();
    onCleanup(() => page.close());
    await page.resize(SIZES.tablet);
    return page;
  });

/** Plays the lab until nothing more happens, and returns the servers' roles. */
const settledRoles = (page: Session): Promise<string[]> =>
  page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.player.runUntilQuiet();
    return lab.picture?.servers.map(({ up }) => up?.role ?? "Down") ?? [];
  });

async function crashTheLeader(page: Session): Promise<void> {
  await page.waitFor("[data-host=s3]");
  await expect.poll(() => settledRoles(page)).toEqual(["Following", "Following", "Leading"]);
  await page.click("[data-host=s3]");
  await page.click("[data-action=crash]");
  await expect.poll(() => settledRoles(page)).toEqual(["Following", "Leading", "Down"]);
}

const LESSON = "a lesson runs from its first step to its end";
test(LESSON, inTurn(LESSON, STRIDE), async ({ page, url }) => {
  await page.goto(`${url}#/lesson/leader-election`);
  const next =
    ".lesson:not([data-seeking]) :is([data-skip], [data-continue], [data-answer]:enabled)";
  const isAt = (step: string): Promise<boolean> =>
    page.has(`[data-part=${step}]:not([data-seeking], [data-mode=playing])`);
  async function continueTo(step: string): Promise<void> {
    async function advance(): Promise<boolean> {
      if (await isAt(step)) return true;
      await page.evaluate((next) => document.querySelector<HTMLElement>(next)?.click(), next);
      return false;
    }
    await expect.poll(advance, { timeout: 120_000, interval: 100, message: step }).toBe(true);
  }

  await continueTo("elect-s3");
  await page.click("[data-host=s2]");
  await page.click("[data-action=crash]");
  await page.click("[data-skip]");
  await page.waitForText(en("lesson.taskDone"));
  await continueTo("end");
  await page.waitFor("[data-exam]");
});

test("a menu fits its items, and the lab elects a new leader after a crash", async ({
  page,
  url,
}) => {
  await page.goto(`${url}#/lab`);
  await page.click(`[aria-label="${en("actions.faults")}"]`);
  await page.waitFor("[role=menu] [role=menuitem]");
  const unusedHeight = await page.evaluate(() => {
    const menu = document.querySelector<HTMLElement>("[role=menu]");
    if (!menu) throw new Error("no menu is open");
    const { offsetHeight } = menu;
    menu.style.height = "0";
    return offsetHeight - menu.scrollHeight;
  });
  expect(unusedHeight).toBeLessThan(16);
  await page.click(`[aria-label="${en("actions.faults")}"]`);

  await crashTheLeader(page);
});

const FROM_DISK = "zablab.html runs the lab from a disk";
test(FROM_DISK, inTurn(FROM_DISK, STRIDE), async ({ page }) => {
  await page.goto(`${pathToFileURL(join(DIST, "zablab.html")).href}#/lab`);
  await crashTheLeader(page);
});
