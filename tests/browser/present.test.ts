// A clicked run as a presentation, an animation and an item of a lecture.
import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings } from "./harness";
import { download, opened } from "./reader";

test("a run begins at its first action, and keeps its chosen stops everywhere", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, route: "#/lab" });
  const button = (name: string | RegExp) => page.getByRole("button", { name }).first();
  const stops = page.locator("[data-stops] input");
  let downloads = 0;
  page.on("download", () => (downloads += 1));
  await opened(page);
  await page.evaluate(() => window.zablab.lab.edits.act("crash 3"));

  await page.locator("[data-host=s3]").click();
  await button("Present").click();
  await button(/^Step 1\//).waitFor();
  await page.getByText("S3, the leader, crashes.").first().waitFor();
  expect(await page.locator("[data-transcript]").innerText()).not.toContain("wins");
  expect(await page.locator("[data-host][aria-pressed=true]").count()).toBe(0);
  await button(/^Next$/).click();
  await button(/^Step 2\//).waitFor();
  await page.keyboard.press("PageUp");
  await button(/^Step 1\//).waitFor();
  await page.keyboard.press("PageDown");
  await button(/^Step 2\//).click();
  await page.getByRole("menuitem", { name: "Choose the steps…" }).click();
  await stops.first().waitFor();
  const count = await stops.count();
  for (let index = 2; index < count; index += 1) await stops.nth(index).uncheck();
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
  await page.keyboard.press("Escape");
  await button("Step 2/2").waitFor();
  await button("Exit").click();

  await button("Share").click();
  await button("Animated GIF…").click();
  // A short film is finished before a second command could arrive.
  await button("Save the GIF").evaluate(async (save: HTMLButtonElement) => {
    save.click();
    await Promise.resolve();
    save.parentElement?.querySelector<HTMLElement>("progress + button")?.click();
  });
  await page.locator("dialog progress").waitFor({ state: "detached" });
  expect(downloads).toBe(0);
  const gif = await download(page, "Save the GIF");
  expect(gif.toString("latin1", 0, 6)).toBe("GIF89a");
  // Each frame has a graphic control extension.
  expect(gif.toString("latin1").split("\x21\xf9\x04").length).toBeGreaterThan(5);

  await page.getByRole("link", { name: "Add to a lecture or assignment" }).click();
  await button(/^New lecture/).click();
  await button(/^Edit/).click();
  await page.getByText(`2 of ${count} steps`).waitFor();
  await stops.last().check();
  await button(/^Present$/).click();
  await button(/^Start/).click();
  await button("Step 1/3").click();
  expect(await page.getByRole("menuitemradio").first().innerText()).toContain("S3, the leader");
  await close();
});
