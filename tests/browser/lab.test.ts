// The frame of the lab: new runs, panels, presentation mode and reloads.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { boxOf } from "./boxes";
import { acting, holds, prepare, reach, SERVING } from "./core";
import { test } from "./fixtures";
import { framesAskedIn, waitFor } from "./harness";
import { button, chooseScenario, opened, pictureText, saved, state } from "./reader";
import { en, inOrder, zh } from "./wording";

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
  await button(page, en("timeline.play")).click();
  await waitFor(page, () => window.zablab.lab.playing);

  await button(page, en("header.share")).click();
  await waitFor(page, () => window.zablab.lab.waitsFor("page"));
  await page.getByRole("dialog").press("Escape");
  await waitFor(page, () => window.zablab.lab.playing);

  await button(page, en("timeline.pause")).click();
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
  await button(page, en("door.write", { color: en("door.color.pink") })).waitFor();
  await button(page, en("timeline.play")).waitFor();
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
  await button(page, en("why.title")).waitFor();
  const stuck = await controls(page);
  expect(stuck.join()).toMatch(inOrder(en("actions.undo"), en.like("timeline.branch.menu")));
  expect(stuck.length, stuck.join(", ")).toBeLessThanOrEqual(29);
  await page.evaluate(() => window.zablab.lab.player.stepBack());

  await button(page, en("header.inspect")).click();
  await tab(page, en("inspector.tab.events")).waitFor();

  const panel = page.getByRole("complementary");
  const width = async (): Promise<number> => (await boxOf(panel)).width;
  const { x: edge, width: initial } = await boxOf(panel);
  await page.mouse.move(edge, 400);
  await page.mouse.down();
  await page.mouse.move(edge - 100, 400);
  await page.mouse.up();
  expect(await width()).toBe(initial + 100);
  await page.getByRole("separator", { name: en("layout.inspectorWidth") }).press("ArrowRight");
  const chosen = await width();
  expect(chosen).toBeGreaterThan(initial);
  expect(chosen).toBeLessThan(initial + 100);
  await page.getByRole("separator", { name: en("layout.inspectorWidth") }).click();
  await panel.waitFor({ state: "detached" });
  await button(page, en("header.inspect")).and(page.locator(":focus")).waitFor();
  await page.keyboard.press("k");
  await page.getByRole("tabpanel", { name: en("inspector.tab.checks") }).waitFor();
  expect(await width()).toBe(chosen);

  for (const [key, view] of [
    ["s", en("view.diagram")],
    ["D", en("view.data")],
    ["D", en("view.servers")],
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
  const onDesktop = await rem();
  await page.setViewportSize({ width: 1920, height: 1080 });
  const onProjector = await rem();
  expect(onProjector).toBeGreaterThan(onDesktop);
  await button(page, en("header.present")).click();
  expect(await rem()).toBeGreaterThan(onProjector);
  await button(page, en("whatIf.title")).waitFor();
  expect((await controls(page)).length).toBeLessThanOrEqual(12);
  await page.keyboard.press("Escape");
  await button(page, en("settings.title")).click();
  await button(page, en("textSize.larger")).click();
  expect(await rem()).toBeGreaterThan(onProjector);
  await button(page, "简体中文").click();
  await page.getByRole("link", { name: zh("header.course") }).waitFor();
});

test("a new run starts running, branches, and survives another run and a reload", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, greeted: true, route: "#/lab/z1.nothing" });
  await page.getByRole("alert").getByText(en("problem.link")).waitFor();
  await opened(page);

  await chooseScenario(page, en("scenario.new"));
  await button(page, en("setup.add")).dblclick();
  await page.getByRole("group", { name: "S5", exact: true }).waitFor();
  await page.getByRole("switch", { name: en("setup.established") }).click();
  await button(page, en("editor.run")).click();
  await waitFor(page, () => window.zablab.lab.picture?.servers.length === 5);
  await holds(page, "leads(5) and serving(1)");
  await opened(page);

  await page.locator("[data-host=s5]").click();
  await acting(page, () => page.locator("[data-action=crash]").click());
  await reach(page, "leads(4)");
  const before = await pictureText(page);
  await button(page, en("timeline.forward")).click();
  await expect.poll(() => pictureText(page)).not.toBe(before);
  await button(page, en("timeline.back")).click();
  expect(await pictureText(page)).toBe(before);
  await button(page, en("timeline.back")).click();
  await acting(page, () => page.keyboard.type("1x"));
  const branched = await state(page);
  expect(branched).toMatchObject({ branches: 2, branch: 1 });

  await saved(page);
  await page.reload();
  await opened(page);
  expect(await state(page)).toEqual(branched);

  await chooseScenario(page, en("example.write"));
  await button(page, en("scenario.label", { title: en("example.write") })).waitFor();
  await holds(page, "serving(1)");
  await saved(page);
  await page.reload();
  await opened(page);
  await chooseScenario(page, en("scenario.previous"));
  await expect.poll(() => state(page)).toEqual(branched);
});
