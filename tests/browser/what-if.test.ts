// "Try every moment" and "Try every value", by mouse and keyboard.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { acting, CRASHED_IN_WRITE, prepare, SERVING } from "./core";
import { crowdSweeps } from "./crowded-sweep";
import { test } from "./fixtures";
import { axeFindings, sideways, SIZES, waitFor } from "./harness";
import { download, opened } from "./reader";

const sweepDone = (page: Page): Promise<void> => page.locator("[data-sweep=done]").waitFor();
const sliderOf = (page: Page): Locator => page.getByRole("dialog").getByRole("slider");
const captionSays = (page: Page, hasText: RegExp): Promise<void> =>
  page.locator("dialog [data-outcome]", { hasText }).waitFor();

const stateOf = (page: Page) =>
  page.evaluate(() => {
    const { cursor, editCount, lanes } = window.zablab.lab;
    return { cursor, editCount, branchCount: lanes.length };
  });

async function openByKeyboard(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name: "What if?" }).press("Enter");
  await page.getByRole("menuitem", { name }).press("Enter");
  await sweepDone(page);
}

test("a fault is dragged from the timeline through three bands, and one run is watched", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await prepare(page, ...CRASHED_IN_WRITE);
  const before = await stateOf(page);

  await page.locator("[data-fault-at]", { hasText: "Crash S3" }).hover();
  await page.mouse.down();
  await page.mouse.move(200, 800);
  await sweepDone(page);
  expect(await page.locator("[data-tone]").count()).toBe(3);
  await page.mouse.move(100, 800);
  await captionSays(page, /\/a does not exist.*CONNECTIONLOSS/);
  await page.mouse.move(1300, 800);
  await page.mouse.up();
  await page.mouse.move(100, 800);
  await captionSays(page, /\/a exists.*OK/);
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);

  await page.keyboard.press("Escape");
  expect(await stateOf(page)).toEqual(before);

  await openByKeyboard(page, "Try every moment");
  await page.keyboard.press("Home");
  await page.keyboard.press("ArrowRight");
  expect(await sliderOf(page).getAttribute("aria-valuenow")).toBe("2");
  await page.keyboard.press("Shift+ArrowRight");
  await captionSays(page, /\/a exists.*CONNECTIONLOSS/);
  await page.getByRole("button", { name: "S2", exact: true }).press("Enter");
  await captionSays(page, /If S2 crashes now.*OK/);

  await page.getByRole("button", { name: "Watch this run" }).press("Enter");
  await page.getByRole("button", { name: "Branch: Crash S2" }).waitFor();
  await close();
});

test("after a write, the leader's crash is offered at every moment", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await prepare(page, ...SERVING, "c1: create /a", "advance 1s");
  const before = await stateOf(page);

  await openByKeyboard(page, "Try every moment");
  expect(await page.locator("[data-tone]").count()).toBe(3);
  await page.keyboard.press("End");
  await captionSays(page, /If S3 crashes now.*\/a exists.*OK/);
  expect(await stateOf(page)).toEqual(before);

  await page.getByRole("button", { name: "Watch this run" }).press("Enter");
  await page.getByRole("button", { name: "Branch: Crash S3" }).waitFor();
  await close();
});

test("15 bands of 400 steps fit a phone, in Chinese and in the dark theme", async ({ lab }) => {
  const reader = { size: SIZES.phone, language: "zh-CN", theme: "dark" } as const;
  const { page, close } = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(page);
  await prepare(page, ...CRASHED_IN_WRITE);
  await crowdSweeps(page);

  await page.locator("[data-fault-at]").last().click();
  await sweepDone(page);
  await page.locator("[data-tone]").nth(7).click();
  expect(await sliderOf(page).getAttribute("aria-valuenow")).toBe("151");
  await page.getByRole("button", { name: "推后一步" }).click();
  await captionSays(page, /<b>\/long.*fact 8/);

  expect(await page.getByRole("list", { name: "各种结果" }).getByRole("button").count()).toBe(15);
  expect(await sideways(page, ".ellipsis")).toEqual([]);
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
  await close();
});

test("a lock holder's pause leads to a safe session timeout", async ({ lab }) => {
  const route = "#/scenario/two-lock-holders";
  const { page, close } = await lab.open({ calm: true, greeted: true, route });
  await page.getByText("Look closer").first().click();
  await page
    .getByRole("button", { name: /^(Client )?C1/ })
    .first()
    .click();
  await page.getByRole("button", { name: "Timed fault…" }).click();
  await acting(page, () => page.getByRole("button", { name: "Pause", exact: true }).last().click());
  await openByKeyboard(page, "Try every value");
  await sweepDone(page);
  expect(await page.locator("[data-conclusion]").innerText()).toContain("From 12 s on");
  await page.getByText("the length of C1's pause is 8 s").waitFor();
  await close();
});

test("every syncLimit has a point and a row, and its run replaces the story", async ({ lab }) => {
  const { page, close } = await lab.open({
    calm: true,
    greeted: true,
    route: "#/scenario/split-brain?lab",
  });
  await page.locator("[data-fault-at]").waitFor();

  await openByKeyboard(page, "Try every value");
  await page.getByRole("combobox", { name: "Vary" }).selectOption({ label: "syncLimit" });
  await sweepDone(page);
  const points = page.locator("[data-point]");
  expect(await points.count()).toBe(await page.getByRole("rowheader").count());
  const shapeOf = (point: Locator) => point.locator("svg").getAttribute("data-fill");
  expect(await shapeOf(points.first())).not.toBe(await shapeOf(points.last()));
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);

  expect(await page.locator("[data-conclusion]").innerText()).toContain("when the faults begin");

  await page.getByRole("dialog").getByRole("button", { name: "Share" }).click();
  const table = (await download(page, "Table (.csv)")).toString().trim().split("\r\n");
  expect(table.length).toBe((await points.count()) + 1);
  expect(table[0]).toContain("syncLimit");
  const picture = await download(page, "PNG image");
  expect(picture.readUInt32BE(16)).toBeGreaterThan(picture.readUInt32BE(20));
  await page.keyboard.press("Escape");

  await points.first().click();
  await page.keyboard.press("ArrowRight");
  await captionSays(page, /With syncLimit at 2: .*cannot commit for .*client waits for/);
  await page.getByRole("button", { name: "Watch this run" }).click();
  await waitFor(page, () => window.zablab.lab.title === "With syncLimit at 2");
  await expect.poll(() => new URL(page.url()).hash).toBe("#/lab");
  await close();
});
