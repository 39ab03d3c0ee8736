// A clicked run as a presentation, an animation and an item of a lecture.
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible } from "./harness";
import { download, opened } from "./reader";
import { en, startingWith } from "./wording";

const CRASH = en("step.phase.crash.leader", { host: "S3" });

test("a run begins at its first action, and keeps its chosen stops everywhere", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, route: "#/lab" });
  const button = (name: string | RegExp) => page.getByRole("button", { name }).first();
  const stops = page.locator("[data-stops] input");
  let downloads = 0;
  page.on("download", () => (downloads += 1));
  await opened(page);
  await page.evaluate(() => window.zablab.lab.edits.act("crash 3"));

  await page.locator("[data-host=s3]").click();
  await button(en("header.present")).click();
  await button(en.like("stops.place", { place: /1\/\d+/ })).waitFor();
  await page.getByText(CRASH).first().waitFor();
  expect(await page.locator("[data-transcript]").innerText()).not.toMatch(
    en.like("step.phase.win"),
  );
  expect(await page.locator("[data-host][aria-pressed=true]").count()).toBe(0);
  await button(startingWith(en("stops.next"))).click();
  await button(en.like("stops.place", { place: /2\/\d+/ })).waitFor();
  await page.keyboard.press("PageUp");
  await button(en.like("stops.place", { place: /1\/\d+/ })).waitFor();
  await page.keyboard.press("PageDown");
  await button(en.like("stops.place", { place: /2\/\d+/ })).click();
  await page.getByRole("menuitem", { name: en("stops.choose") }).click();
  await stops.first().waitFor();
  const count = await stops.count();
  for (let index = 2; index < count; index += 1) await stops.nth(index).uncheck();
  await expectAccessible(page, { within: "dialog" });
  await page.keyboard.press("Escape");
  await button(en("stops.place", { place: "2/2" })).waitFor();
  await button(en("header.exit")).click();

  await button(en("header.share")).click();
  await button(en("share.gif")).click();
  // A short film is finished before a second command could arrive.
  await button(en("share.gif.save")).evaluate(async (save: HTMLButtonElement) => {
    save.click();
    await Promise.resolve();
    save.parentElement?.querySelector<HTMLElement>("progress + button")?.click();
  });
  await page.locator("dialog progress").waitFor({ state: "detached" });
  expect(downloads).toBe(0);
  const gif = await download(page, en("share.gif.save"));
  expect(gif.toString("latin1", 0, 6)).toBe("GIF89a");
  // Each frame has a graphic control extension.
  expect(gif.toString("latin1").split("\x21\xf9\x04").length).toBeGreaterThan(5);

  await page.getByRole("link", { name: en("share.toPlaylist") }).click();
  await button(startingWith(en("hub.new.lecture"))).click();
  await button(startingWith(en("header.edit"))).click();
  await page.getByText(en("stops.count", { count: 2, total: count })).waitFor();
  await stops.last().check();
  await button(startingWith(en("header.present"))).click();
  await button(startingWith(en("lecture.start"))).click();
  await button(en("lecture.steps", { place: "1/3" })).click();
  expect(await page.getByRole("menuitemradio").first().innerText()).toContain(CRASH);
  await close();
});
