// Sites and faults with a duration in a browser. www/tests/stage/sites.test.ts checks the layout.
import { expect } from "vitest";

import { fastForward } from "./clock";
import { acting, prepare } from "./core";
import { test } from "./fixtures";
import { axeFindings, picture } from "./harness";
import { skim } from "./reader";

test("an operator loses a site, restores it, and pauses the leader for 8 s", async ({ lab }) => {
  const { page, close } = await lab.open({ greeted: true, calm: true });
  await prepare(
    page,
    "given site Dublin: 1",
    'given site "上海": 2,3',
    'given latency Dublin "上海" 95ms',
    "start all",
    "run for 3s",
  );
  const stage = page.locator("[data-stage]");
  const press = (name: string): Promise<void> =>
    acting(page, () => page.getByRole("button", { name, exact: true }).click());

  await page.getByRole("button", { name: "Site Dublin: S1, 95 ms to 上海" }).click();
  await press("Power off site");
  await page.getByText("A power failure in Dublin takes down S1.").first().waitFor();
  await page.getByRole("button", { name: /^Site Dublin/ }).click();
  await press("Restore");

  await page.locator('[data-host="s3"]').click();
  await page.getByRole("button", { name: "Timed fault…" }).click();
  await page.getByLabel("Duration in seconds").fill("0");
  await page.keyboard.press("Enter");
  await page.getByText("Enter a duration from 0.001 to 3,600 seconds.").waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "sites-duration");
  await page.getByLabel("Duration in seconds").fill("8");
  await acting(page, () => page.keyboard.press("Enter"));
  await stage.getByText("paused · 8.0 s left").waitFor();

  await skim(page);
  await page.evaluate(() => window.zablab.lab.player.setSpeed(4));
  await page.evaluate(() => window.zablab.lab.player.play());
  await fastForward(page, () => window.zablab.lab.outages.some(({ open }) => !open));
  // The restarted S1 is in an election, so the label must not deny one.
  await page
    .locator("[data-outage]")
    .getByText(/^Outage 8\.0 s$/)
    .waitFor();
  await picture(page, "sites-stall");
  await close();
});
