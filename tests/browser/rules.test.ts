// The listings in the lab and on paper, and the drills that use them.
import { expect } from "vitest";

import { SCRIPT_HEADER } from "../../www/src/engine/model/setups/presets";
import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { expectAccessible, LANGUAGES, sideways, SIZES } from "./harness";
import { openPanel, opened } from "./reader";
import { en, zh } from "./wording";

const SCRIPT = `${SCRIPT_HEADER}
given log 1: (1,1)..(1,4)
given log 2: (1,1)..(1,3)
start 1,2
run for 1s
`;

test("Details loads the rule on request, and stepping back restores its highlight", async ({
  lab,
}) => {
  const { page, requests } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.evaluate(async (script) => {
    const { lab } = window.zablab;
    await lab.opener.openPlayed(script);
    for (let steps = 0; steps < 50 && !lab.picture?.frame.compared?.[0]?.switched; steps += 1)
      await lab.player.stepForward();
  }, SCRIPT);
  await openPanel(page, en("inspector.tab.details"));
  const section = page.getByRole("button", { name: en("inspector.rule"), exact: true });
  await section.waitFor();
  expect(requests.filter((url) => /\/rules-/.test(url))).toEqual([]);
  await section.click();
  const line = page.locator('[data-status=now] [data-line="compare.zxid"][aria-current]');
  const adopted = line.filter({ hasText: "1:4 > 1:3" });
  await adopted.waitFor();
  await expectAccessible(page, { within: "[data-section=rule]" });
  await page.evaluate(() => window.zablab.lab.player.stepForward());
  await adopted.waitFor({ state: "detached" });
  await page.evaluate(() => window.zablab.lab.player.stepBack());
  await adopted.waitFor();
});

test.for(thinned(LANGUAGES, 2))(
  "the rules are one page on either paper in %s",
  async (language, { lab }) => {
    const { page } = await lab.open({ route: "#/learn/rules", language, calm: true });
    await page.locator("[data-listing=commit]").waitFor();
    for (const format of ["A4", "Letter"]) {
      const pdf = (await page.pdf({ format })).toString("latin1");
      expect(pdf.match(/\/Type \/Page\b/g), format).toHaveLength(1);
    }
  },
);

test("a drill is completed by keyboard, and leads to another one", async ({ lab }) => {
  const { page } = await lab.open({ route: "#/learn/drill/voter/9", calm: true });
  await page.locator("[data-choice=keep]").focus();
  expect(await page.locator("[data-line], [data-deciding]").count()).toBe(0);
  await page.keyboard.press("Enter");
  await page
    .getByRole("heading", { name: en("drill.answer", { answer: en("drill.choice.adopt") }) })
    .waitFor();
  expect(await page.locator("[data-line][aria-current]").last().innerText()).toContain("7 > 6");
  expect(await page.locator('[data-line="vote.keep"]').innerText()).toContain(en("rules.picked"));
  await expectAccessible(page);
  for (let left = 7; left > 0; left -= 1) {
    for (const key of ["Enter", "Tab", "Enter"]) await page.keyboard.press(key);
  }
  await page.keyboard.press("Enter");
  await page.getByText(en("drill.score", { right: 1, all: 8 })).waitFor();
  for (const key of ["Tab", "Tab", "Enter"]) await page.keyboard.press(key);
  await page.locator("[data-choice=keep]").waitFor();
  expect(page.url()).toMatch(/#\/learn\/drill\/voter\/\d+$/);
});

test.for(thinned(["leader", "acks"], 2))(
  "the drill %s fits a phone, and opens its run",
  async (name, { lab }) => {
    const { page } = await lab.open({
      route: "#/challenge",
      language: "zh-CN",
      theme: "dark",
      size: SIZES.phone,
      calm: true,
    });
    await page.locator(`a[data-course-item=${name}]`).click();
    const choice = page.locator("[data-choice]").first();
    await choice.waitFor();
    await expectAccessible(page);
    while ((await choice.count()) > 0) {
      await choice.click();
      expect(await sideways(page, "pre")).toEqual([]);
      await page.locator("[data-next]").click();
    }
    await page.getByRole("link", { name: zh("drill.watch") }).click();
    await opened(page);
  },
);
