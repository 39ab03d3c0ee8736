// The pace of the story: nothing goes before it was read, an act makes it go on, a reload keeps it.
import { afterAll, beforeAll, expect, test } from "vitest";

import { fastForward } from "./clock";
import { launch, waitFor } from "./harness";
import type { Lab } from "./harness";
import { saved } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

declare global {
  interface Window {
    /** Each sentence, and for how long it stood, in milliseconds. */
    stood: { text: string; ms: number }[];
  }
}

/** Runs in the page. */
const watch = (): void => {
  window.stood = [];
  let text = "";
  let since = 0;
  const look = (time: number): void => {
    const now = document.querySelector(".narration span")?.firstChild?.textContent?.trim() ?? "";
    if (now !== text) {
      if (text !== "") window.stood.push({ text, ms: time - since });
      text = now;
      since = time;
    }
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
};

test("a sentence stands until it is read, and an act at the end makes the run go on", async () => {
  const { page, close } = await lab.open({ language: "en", greeted: true });
  await waitFor(page, () => window.zablab?.lab.picture !== null);
  const speed = 4;
  await page.evaluate((fast) => window.zablab.lab.setSpeed(fast), speed);
  await page.evaluate(watch);
  const rests = (): Promise<void> => fastForward(page, () => window.zablab.lab.resting);
  await rests();

  // Space is for time, also on a piece that is selected: it opens no menu in which the next one crashes it.
  await page.locator("button[data-host=s3]").click();
  await page.keyboard.press("Space");
  await page.keyboard.press("Space");
  await page.keyboard.press("Space");
  expect(await page.evaluate(() => window.zablab.lab.picture?.servers.every(({ up }) => up !== null))).toBe(true);
  await rests();

  await page.locator('.faults [data-act="crash"]').click();
  await waitFor(page, () => window.zablab.lab.playing);
  await rests();
  const leaders = await page.evaluate(() => window.zablab.lab.picture?.servers.map(({ up }) => up?.role ?? "down"));
  expect(leaders).toEqual(["Following", "Leading", "down"]);

  // The rule of www/src/i18n/reading.ts for letters. The times are those of the fake clock.
  const stood = await page.evaluate(() => window.stood);
  expect(stood.length).toBeGreaterThan(40);
  // The first one stood there before anybody watched.
  for (const { text, ms } of stood.slice(1)) expect(ms, text).toBeGreaterThan((400 + 40 * text.length) / speed - 101);

  // What was done is there after a reload.
  await saved(page);
  await page.reload();
  await waitFor(page, () => window.zablab?.lab.picture?.servers[2]?.up === null);
  await close();
}, 240_000);
