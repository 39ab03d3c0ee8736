// One visit makes the whole course work offline, unless the browser is set to save data.
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { serveLab, waitFor } from "./harness";
import { allowError } from "./page-errors";
import { allTours, picturesOf } from "./picture-tours";

const STORY = "#/scenario/leader-crashes";
const TOURS = allTours();
const REQUESTS_MAX = 40;
/** The service worker would start to download well within this time. */
const WAIT_MS = 10_000;

/** Runs in the page before its own scripts. */
function saveData(): void {
  Object.defineProperty(navigator, "connection", { value: { saveData: true } });
}

test("with Save-Data, a story downloads only what it uses", async ({ lab }) => {
  const { page, requests } = await lab.open({
    route: STORY,
    keeps: true,
    prepare: async (page) => void (await page.addInitScript(saveData)),
  });
  await waitFor(page, () => window.zablab?.lab.status === "ready");
  await page.evaluate((ms) => window.clock.tick(ms), WAIT_MS);
  await page.waitForLoadState("networkidle");

  const hasWorker = async (): Promise<boolean> =>
    (await navigator.serviceWorker.getRegistration()) !== undefined;
  expect(await page.evaluate(hasWorker)).toBe(false);
  expect(new Set(requests).size).toBeLessThanOrEqual(REQUESTS_MAX);
});

test(
  "every lesson and story works offline after one visit",
  { timeout: 1_800_000 },
  async ({ browser }) => {
    // Under this path, the server forbids the browser's own cache.
    const lab = await serveLab(browser, "/zab/");
    const { page } = await lab.open({ route: STORY, keeps: true, calm: true });
    await waitFor(page, () => navigator.serviceWorker.controller);
    await lab.close();

    // The service worker tries the network first for the page itself.
    allowError(/^GET \S+\/zab\/: net::ERR_CONNECTION_REFUSED$/);
    await page.reload();
    for (const tour of thinned(TOURS, TOURS.length)) {
      const shown: string[] = [];
      for await (const stop of picturesOf(page, tour)) shown.push(stop);
      expect(shown, tour.name).not.toEqual([]);
    }
  },
);
