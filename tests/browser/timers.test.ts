// The number beside a timer's ring.
import { expect } from "vitest";

import { runUntil } from "./clock";
import { acting } from "./core";
import { test } from "./fixtures";
import { opened } from "./reader";
import { en } from "./wording";

/** Runs in the page. Returns by how many seconds S1's countdown exceeds the time that is left. */
function excess(): number | null {
  const shown = document.querySelector('[data-ring="s1 1"]')?.textContent;
  const { picture } = window.zablab.lab;
  const deadline = picture?.deadlines.find(({ host, kind }) => host === "s1" && kind === "leader");
  if (!shown || !picture || !deadline) return null;
  return Number.parseFloat(shown) - (deadline.due_us - picture.at_us) / 1e6;
}

test("with reduced motion, a running countdown shows the time that is left", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true, calm: true });
  await opened(page);
  await page.locator("button[data-host=s3]").click();
  await acting(page, () =>
    page.getByRole("button", { name: en("action.partition"), exact: true }).click(),
  );
  await page.evaluate(() => window.zablab.lab.player.play());

  const excesses: number[] = [];
  await runUntil(
    page,
    async () => {
      // The ring is drawn a frame after its picture.
      await page.evaluate(() => window.clock.tick(0));
      const seconds = await page.evaluate(excess);
      if (seconds !== null) excesses.push(seconds);
      return seconds === null && excesses.length > 0;
    },
    30_000,
  );
  expect(excesses.length).toBeGreaterThan(5);
  // The number is rounded up to a tenth.
  expect(Math.max(...excesses)).toBeLessThan(0.11);
  await close();
});
