// The frame of the lab: new runs, panels, presentation mode and reloads.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { acting, holds, prepare, reach, SERVING } from "./core";
import { test } from "./fixtures";
import { framesAskedIn, waitFor } from "./harness";
import { button, chooseScenario, opened, pictureText, saved, state } from "./reader";

const tab = (page: Page, name: string): Locator => page.getByRole("tab", { name });

/** The names of the visible controls, without the stage's pieces and the header's links and search. */
function controls(page: Page): Promise<string[]> {
  return page
    .locator("button, a[href], input, select, [role=slider], [role=separator][tabindex]")
    .filter({ visible: true })
    .evaluateAll((all) =>
      all
        .filter((element) => !element.closest("[data-stage], [data-transcript]"))
        .filter((element) => !element.closest("header a, header [role=search]"))
        .map((element) => element.ariaLabel ?? element.textContent),
    );
}

test("the lab plays, waits for a dialog, and is idle when paused", async ({ lab }) => {
  const { page, requests } = await lab.open({ route: "#/lab" });
  await button(page, "Play").click();
  await waitFor(page, () => window.zablab.lab.playing);

  await button(page, "Share").click();
  await waitFor(page, () => window.zablab.lab.waitsFor("page"));
  await page.getByRole("dialog").press("Escape");
  await waitFor(page, () => window.zablab.lab.playing);

  await button(page, "Pause playback").click();
  await opened(page);
  await expect.poll(() => framesAskedIn(page, 200)).toBe(0);
  expect(requests.filter((url) => !url.startsWith(lab.url) && !/^(data|blob):/.test(url))).toEqual(
    [],
  );
});

test("the frame has at most 29 controls, and its panels resize, fold and present", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await prepare(page, ...SERVING);
  await button(page, "Write pink").waitFor();
  await button(page, "Play").waitFor();
  // A write adds Undo.
  for (const line of ["c1: create /a", "crash 3", "start 3"]) {
    await page.evaluate(async (line) => {
      await window.zablab.lab.edits.act(line);
      await window.zablab.lab.player.runUntilQuiet();
    }, line);
    const atRest = await controls(page);
    expect(atRest.length, atRest.join(", ")).toBeLessThanOrEqual(28);
  }
  // The most controls appear when a write is stuck on a branch, after an Undo.
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    lab.player.stepBack();
    for (const line of ["slow-disk 1,2,3 60s", "c1: create /b"]) await lab.edits.act(line);
    await lab.player.advanceBy(2000);
    await lab.edits.act("crash 1");
    await lab.edits.undo();
    await lab.player.advanceBy(100);
  });
  await button(page, "Why?").waitFor();
  const stuck = await controls(page);
  expect(stuck.join()).toMatch(/Undo.*Branch/s);
  expect(stuck.length, stuck.join(", ")).toBeLessThanOrEqual(29);
  await page.evaluate(() => window.zablab.lab.player.stepBack());

  await button(page, "Inspect").click();
  await tab(page, "Events").waitFor();

  const panel = page.getByRole("complementary");
  const width = async (): Promise<number | undefined> => (await panel.boundingBox())?.width;
  const edge = (await panel.boundingBox())?.x ?? 0;
  await page.mouse.move(edge, 400);
  await page.mouse.down();
  await page.mouse.move(edge - 100, 400);
  await page.mouse.up();
  expect(await width()).toBe(420);
  await page.getByRole("separator", { name: "Panel width" }).press("ArrowRight");
  expect(await width()).toBe(388);
  await page.getByRole("separator", { name: "Panel width" }).click();
  await panel.waitFor({ state: "detached" });
  await button(page, "Inspect").and(page.locator(":focus")).waitFor();
  await page.keyboard.press("k");
  await page.getByRole("tabpanel", { name: "Checks" }).waitFor();
  expect(await width()).toBe(388);

  for (const [key, view] of [
    ["s", "Space-time"],
    ["D", "Data"],
    ["D", "Servers"],
  ] as const) {
    await page.keyboard.press(key);
    await page.getByRole("tabpanel", { name: view }).waitFor();
  }
  await page.keyboard.press("R");
  await page
    .getByRole("status")
    .filter({ hasText: /LEADING/i })
    .waitFor({ state: "attached" });

  const rem = (): Promise<number> =>
    page.evaluate(() => parseFloat(getComputedStyle(document.documentElement).fontSize));
  await page.setViewportSize({ width: 1920, height: 1080 });
  expect(await rem()).toBeCloseTo(19.2);
  await button(page, "Present").click();
  expect(await rem()).toBeCloseTo(25.6);
  await button(page, "What if?").waitFor();
  expect((await controls(page)).length).toBeLessThanOrEqual(12);
  await page.keyboard.press("Escape");
  await button(page, "Settings").click();
  await button(page, "Larger").click();
  expect(await rem()).toBeCloseTo(24);
  await button(page, "简体中文").click();
  await page.getByRole("link", { name: "课程" }).waitFor();
});

test("a new run starts running, branches, and survives another run and a reload", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, greeted: true, route: "#/lab/z1.nothing" });
  await page.getByRole("alert").getByText("incomplete or damaged").waitFor();
  await opened(page);

  await chooseScenario(page, "New run");
  await button(page, "Add server").dblclick();
  await page.getByRole("group", { name: "S5", exact: true }).waitFor();
  await page.getByRole("switch", { name: "already elected" }).click();
  await button(page, "Run").click();
  await waitFor(page, () => window.zablab.lab.picture?.servers.length === 5);
  await holds(page, "leads(5) and serving(1)");
  await opened(page);

  await page.locator("[data-host=s5]").click();
  await acting(page, () => page.locator("[data-action=crash]").click());
  await reach(page, "leads(4)");
  const before = await pictureText(page);
  await button(page, "Step forward").click();
  await expect.poll(() => pictureText(page)).not.toBe(before);
  await button(page, "Step back").click();
  expect(await pictureText(page)).toBe(before);
  await button(page, "Step back").click();
  await acting(page, () => page.keyboard.type("1x"));
  const branched = await state(page);
  expect(branched).toMatchObject({ branches: 2, branch: 1 });

  await saved(page);
  await page.reload();
  await opened(page);
  expect(await state(page)).toEqual(branched);

  await chooseScenario(page, "One write");
  await button(page, "Scenario: One write").waitFor();
  await holds(page, "serving(1)");
  await saved(page);
  await page.reload();
  await opened(page);
  await chooseScenario(page, "previous run");
  await expect.poll(() => state(page)).toEqual(branched);
});
