// The gallery and its filters.
import { readdirSync } from "node:fs";

import { expect } from "vitest";

import { STORIES } from "../../www/src/course/stories/stories";
import { test } from "./fixtures";
import { expectAccessible, sideways, SIZES } from "./harness";
import { en } from "./wording";

const BUG_SCENARIOS = readdirSync(new URL("../../lessons/scenarios", import.meta.url), {
  recursive: true,
  encoding: "utf8",
}).filter((path) => /\bbug-/.test(path));

test("each story has a picture, without the simulator or the scenarios' texts", async ({ lab }) => {
  const { page, requests } = await lab.open({ calm: true, route: "#/learn" });
  await page.getByRole("link", { name: en("header.scenarios"), exact: true }).click();
  const cards = page.locator("main a[href^='#/scenario/']", { has: page.locator("svg text") });
  await expect.poll(() => cards.count()).toBe(STORIES.length);
  expect(requests.filter((url) => /worker|wasm|sync-scenarios/.test(url))).toEqual([]);
  await cards.filter({ hasText: "Can two leaders both commit?" }).waitFor();
  await expectAccessible(page);

  await page.getByRole("link", { name: en("nav.examples") }).click();
  await cards.filter({ hasText: "9 9 9 8 8" }).waitFor();
  expect(await page.locator("a[href$=polling-election]").count()).toBe(0);
  await page.getByRole("link", { name: "中文" }).click();
  await cards.filter({ hasText: "5台服务器选举" }).waitFor();
});

test("on a phone, a story is two clicks from the front door", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, size: SIZES.phone });
  await page.getByRole("link", { name: en("header.scenarios") }).click();
  const card = page.getByRole("link", { name: /^Split brain/ });
  await card.waitFor();
  expect(await sideways(page, "[data-scroller]")).toEqual([]);
  await card.click();
  await page.getByRole("heading", { name: "Split brain", level: 1 }).waitFor();
  await page.goBack();
  await card.and(page.locator(":focus")).waitFor();
});

test("a link reveals a scenario in its list, and a bug's scenario among the bugs", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/scenarios/acls" });
  await page.locator("li:focus a[href='#/scenario/acls']").waitFor();
  expect(await page.locator("a[href^='#/scenario/bug-']").count()).toBe(0);
  expect(await page.locator("a[href$=polling-election]").isVisible()).toBe(false);
  await page.getByRole("searchbox", { name: en("scenarios.filter") }).fill("PAXOS-livelock");
  await page.getByText(en("scenarios.count", { count: 1 }), { exact: true }).waitFor();

  await page.evaluate(() => (window.location.hash = "#/learn/scenarios/bug-half-is-a-quorum"));
  const row = page.locator("li:focus");
  await row.locator("a[href='#/scenario/bug-half-is-a-quorum']").waitFor();
  const demos = page.locator("a[href^='#/scenario/bug-']");
  expect(await demos.count()).toBe(BUG_SCENARIOS.length);
  await row.getByRole("link", { name: en("bugs.play") }).click();
  await page
    .getByRole("note", { name: en("bugs.mode") })
    .getByTitle("M30")
    .waitFor();
});
