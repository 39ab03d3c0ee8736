// The Logs view of the stage.
import { readFile } from "node:fs/promises";

import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { opened } from "./reader";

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
  await page.getByRole("tab", { name: "Logs" }).click();
  const view = page.getByRole("region", { name: "The logs of all servers" });
  await view.getByText("SNAP: S2's last zxid, 5:10, was too old for S3's").waitFor();
  await view.locator('[data-entry="3 5:500"]').focus();
  for (let count = 0; count < 6; count += 1) await page.keyboard.press("ArrowLeft");
  await view.locator('[data-entry="3 5:494"]:focus').waitFor();
  await view.getByText("5:494 (0x5000001ee) on S3: committed and applied").waitFor();
  await view.getByRole("button", { name: /^S2 FOLLOWING.*SNAP/ }).tap();
  expect(await page.evaluate(() => window.zablab.lab.selection)).toEqual({
    kind: "server",
    sid: 2,
  });
  expect(await axeFindings(page, { within: ".logs-view" })).toEqual([]);
  await close();
});
