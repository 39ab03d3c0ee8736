// Blocked ports in the fault dialog and on the stage.
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { acting, prepare } from "./core";
import { test } from "./fixtures";
import { picture, SIZES } from "./harness";
import { anyOf, inAnyLanguage } from "./wording";

const READERS = [
  { language: "en", theme: "light", size: SIZES.desktop },
  { language: "zh-CN", theme: "dark", size: SIZES.phone },
] as const;

for (const reader of thinned(READERS, 2)) {
  test(`an operator blocks and unblocks a quorum port (${reader.language})`, async ({ lab }) => {
    const { page } = await lab.open({ ...reader, greeted: true, calm: true });
    await prepare(page, "start all", "run for 3s");
    await page.locator('[data-host="s3"]').click();
    const flag = page
      .locator("[data-stage]")
      .getByText(anyOf(inAnyLanguage("stage.flag.QuorumPort"), "2888"));
    for (const [fault, line, state] of [
      ["BlockPort", "block-port 3 quorum", "visible"],
      ["UnblockPort", "unblock-port 3 quorum", "detached"],
    ] as const) {
      await page.keyboard.press("F");
      await page.locator(`[data-fault=${fault}]`).click();
      expect(await page.locator("dialog code").innerText()).toBe(line);
      await acting(page, () => page.locator("dialog [type=submit]").click());
      await flag.first().waitFor({ state });
      await picture(page, `${fault}-${reader.language}`);
    }
  });
}
