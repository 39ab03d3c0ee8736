// Sites and faults with a duration in a browser. www/tests/stage/sites.test.ts checks the layout.
import { fastForward } from "./clock";
import { acting, prepare } from "./core";
import { test } from "./fixtures";
import { expectAccessible, picture } from "./harness";
import { skim } from "./reader";
import { en, startingWith } from "./wording";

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

  await page
    .getByRole("button", {
      name: `${en("stage.name.site", { site: "Dublin", servers: "S1" })}, ${en("stage.name.latency", { time: "95 ms", site: "上海" })}`,
    })
    .click();
  await press(en("action.loseSite"));
  await page
    .getByText(en("step.site.lost", { site: "Dublin", servers: "S1" }))
    .first()
    .waitFor();
  await page
    .getByRole("button", { name: startingWith(en.like("stage.name.site", { site: "Dublin" })) })
    .click();
  await press(en("action.restoreSite"));

  await page.locator('[data-host="s3"]').click();
  await page.getByRole("button", { name: en("action.duration") }).click();
  await page.getByLabel(en("actions.duration.seconds")).fill("0");
  await page.keyboard.press("Enter");
  await page.getByText(en("actions.duration.invalid", { min: 0.001, max: 3600 })).waitFor();
  await expectAccessible(page);
  await picture(page, "sites-duration");
  await page.getByLabel(en("actions.duration.seconds")).fill("8");
  await acting(page, () => page.keyboard.press("Enter"));
  await stage
    .getByText(`${en("stage.flag.paused")} · ${en("stage.timeLeft", { time: "8.0 s" })}`)
    .waitFor();

  await skim(page);
  await page.evaluate(() => window.zablab.lab.player.setSpeed(4));
  await page.evaluate(() => window.zablab.lab.player.play());
  await fastForward(page, () => window.zablab.lab.outages.some(({ open }) => !open));
  // The restarted S1 is in an election, so the label must not deny one.
  await page
    .locator("[data-outage]")
    .getByText(en("timeline.outage", { duration: "8.0 s" }), { exact: true })
    .waitFor();
  await picture(page, "sites-stall");
  await close();
});
