// A known bug from its list to its cause, and a run that outlives its core.
import { readFile } from "node:fs/promises";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { launch, waitFor } from "./harness";
import type { Lab } from "./harness";
import { opened, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const saved = async (page: Page, what: string): Promise<string> => {
  const [file] = await Promise.all([page.waitForEvent("download"), page.locator(`[data-save=${what}]`).click()]);
  return readFile(await file.path(), "utf8");
};

test("a bug is chosen, marked on all that leaves the page, and compared with the correct protocol", async () => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await page.getByRole("button", { name: "New run" }).click();
  await page.getByRole("button", { name: "known bugs" }).click();
  await page.getByRole("searchbox").fill("3911");
  await page.getByRole("link", { name: "Watch" }).click();
  const mark = page.getByRole("note", { name: "Broken protocol" });
  await mark.getByText("acknowledges NEWLEADER before").waitFor();
  await opened(page);
  // As a counterexample comes: a link to the step that breaks it.
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (lab.picture?.broken.length === 0) await lab.stepForward();
    window.location.hash = (await lab.exportAs("zlab"))?.text ?? "";
  });
  await page.locator(".diagram .strip").waitFor();

  await mark.getByRole("button").click();
  await page.getByRole("group", { name: "Broken protocol (M02)" }).getByText("This breaks L2").waitFor();
  const correct = page.getByRole("group", { name: "Correct protocol" });
  await correct.getByText("nothing broken so far").waitFor();
  await correct.getByRole("button", { name: "Only here" }).waitFor();

  await page.getByRole("button", { name: "Share" }).click();
  for (const what of ["svg", "story"]) expect(await saved(page, what)).toContain("BROKEN PROTOCOL (M02)");
  const svg = await saved(page, "diagram-svg");
  expect(svg).toMatch(/>Correct protocol<.*>S3<.*>BROKEN PROTOCOL \(M02\)/s);
  expect(svg).not.toMatch(/var\(|color-mix|currentcolor|class=|data-|<style/);
  expect((await saved(page, "diagram-png")).slice(1, 4)).toBe("PNG");
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Put it on the stage" }).click();
  await correct.getByText("on the stage", { exact: true }).waitFor();
  expect(await mark.count()).toBe(0);
  await close();
});

test("a branch gets a name, and when the core fails the run is saved and goes on", async () => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    for (let n = 0; n < 6; n += 1) await lab.stepForward();
    lab.stepBack();
    await lab.act("crash 1");
  });
  await page.locator("[data-rename]").click();
  await page.keyboard.type("no S1\n");
  await page.getByRole("group", { name: "Branches" }).getByRole("button", { name: "no S1" }).waitFor();

  const before = await state(page);
  // What the worker says after a panic.
  await page.workers()[0]?.evaluate(() => self.postMessage({ is: "failed", message: "index out of bounds" }));
  await page.getByRole("alert").getByText("index out of bounds").waitFor();
  expect((await saved(page, "zlab")).slice(0, 4)).toBe("ZLAB");
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Restart from here" }).click()]);
  await waitFor(page, () => document.querySelector(".stage"));
  expect(await state(page)).toEqual(before);
  await close();
});
