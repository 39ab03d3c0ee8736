// What the page of 3e6f5fc stored in the browser, and an embed that it generated.
import { readFileSync } from "node:fs";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { waitFor } from "./harness";
import { state } from "./reader";
import { en } from "./wording";

type Entries = Record<string, string>;
const RELEASED = JSON.parse(
  readFileSync(new URL("../released/3e6f5fc/browser.json", import.meta.url), "utf8"),
) as { localStorage: Entries; sessionStorage: Entries; embed: string; position: number };

async function expectCrashedLeader(page: Page): Promise<void> {
  // A link shows its first step while it loads.
  await page.locator("[data-item=s4]").getByText("FOLLOWING").waitFor();
  expect(await page.locator("[data-item=s5]").textContent()).toContain(
    `${en("stage.server.down").toUpperCase()}epoch 1`,
  );
}

test("the stored runs and settings of 3e6f5fc are restored", async ({ lab }) => {
  const { page } = await lab.open({
    route: "#/lab",
    prepare: async (page) => {
      await page.addInitScript((released) => {
        // Only a reload restores a run.
        if (window.name === "") return void (window.name = "loaded");
        for (const area of ["localStorage", "sessionStorage"] as const) {
          window[area].clear();
          for (const [key, value] of Object.entries(released[area]))
            window[area].setItem(key, value);
        }
      }, RELEASED);
    },
  });
  await waitFor(page, () => window.zablab?.lab.resting);
  await page.waitForLoadState("networkidle");
  await page.reload();
  await expectCrashedLeader(page);
  expect((await state(page)).position).toBe(RELEASED.position);
  const settings = await page.evaluate(() => {
    const { reducedMotion, showHeartbeats } = window.zablab.lab;
    return [document.documentElement.dataset["theme"], reducedMotion, showHeartbeats];
  });
  expect(settings).toEqual(["dark", true, true]);

  expect(await page.evaluate(() => window.zablab.lab.opener.openPreviousRun())).toBe(true);
  await waitFor(page, () => window.zablab.lab.picture?.servers.length === 3);
});

test("an embed of 3e6f5fc opens at its step", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: RELEASED.embed });
  await expectCrashedLeader(page);
});

test("an embed of a scenario shows the same step as at c064ce7c", async ({ lab }) => {
  const route = "?embed&step=179#/scenario/slow-leader-disk";
  const { page } = await lab.open({ calm: true, route });
  await waitFor(page, () => window.zablab.lab.cursor.position === 179);
  const time = await page.evaluate(() => window.zablab.lab.frameAt(179)?.at_us);
  // Today's run ends after 8 seconds.
  expect(time).toBeGreaterThan(12_000_000);
});
