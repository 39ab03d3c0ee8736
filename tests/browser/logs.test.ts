// The Logs view of the stage.
import { readFile } from "node:fs/promises";

import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { opened } from "./reader";
import { en } from "./wording";

test("on a phone, the keyboard reaches folded entries, and a row explains its repair", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.phone });
  await opened(page);
  const script = await readFile(
    new URL("../../lessons/scenarios/sync/sync-snap.txt", import.meta.url),
    "utf8",
  );
  await page.evaluate(async (script) => {
    const { lab } = window.zablab;
    await lab.opener.openPlayed(script);
    while (lab.picture?.frame.syncs?.[0]?.why !== "snap.old" && (await lab.player.stepForward()));
  }, script);
  await page.getByRole("tab", { name: en("view.logs") }).click();
  const view = page.getByRole("region", { name: en("logs.title") });
  await view
    .getByText(en("logs.why.snap.old", { learner: "S2", last: "5:10", leader: "S3" }))
    .waitFor();
  await view.locator('[data-entry="3 5:500"]').focus();
  for (let count = 0; count < 6; count += 1) await page.keyboard.press("ArrowLeft");
  await view.locator('[data-entry="3 5:494"]:focus').waitFor();
  await view
    .getByText(
      en("logs.entry", {
        zxid: "5:494",
        hex: "0x5000001ee",
        server: "S3",
        state: en("logs.state.applied"),
      }),
    )
    .waitFor();
  await view.getByRole("button", { name: /^S2 FOLLOWING.*SNAP/ }).tap();
  expect(await page.evaluate(() => window.zablab.lab.selection)).toEqual({
    kind: "server",
    sid: 2,
  });
  expect(await axeFindings(page, { within: ".logs-view" })).toEqual([]);
  await close();
});
