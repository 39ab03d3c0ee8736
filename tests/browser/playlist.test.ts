// A lecturer builds and presents a lecture, sets an assignment, and marks a student's code.
import { readFile } from "node:fs/promises";

import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, picture } from "./harness";

test("a lecture with an own example is presented with Page Down and Page Up", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.getByRole("heading", { name: "Lecture plans" }).waitFor();
  await picture(page, "playlist/hub");
  await page.getByRole("button", { name: "New lecture" }).click();
  await page.getByRole("tab", { name: "Scenarios" }).click();
  await page.getByRole("searchbox").fill("five-server-election");
  await page.getByRole("tabpanel").getByRole("button").click();
  await page.getByRole("tab", { name: "Your own" }).click();
  await page.getByRole("button", { name: "Build an example" }).click();
  await page.getByRole("button", { name: "Use this example" }).click();
  await page.getByRole("heading", { name: "2 items" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "2 items" }).waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "playlist/editor");
  await page.getByRole("button", { name: "Present" }).click();
  await page.getByRole("button", { name: "Start" }).waitFor();

  /** Presses a key until the lecture reaches an item, and returns the run's positions on the way. */
  async function walk(key: string, to: number): Promise<number[]> {
    const positions: number[] = [];
    while ((await page.locator(`.playlist-page[data-at="${to}"]`).count()) === 0) {
      await page.locator(".playlist-run").waitFor();
      positions.push(await page.evaluate(() => window.zablab.lab.position));
      await picture(page, `playlist/lecture-${to}-${positions.length}`);
      await page.keyboard.press(key);
    }
    return positions;
  }
  await page.keyboard.press("PageDown");
  const scenario = await walk("PageDown", 2);
  const own = await walk("PageDown", 3);
  expect(Math.min(scenario.length, own.length)).toBeGreaterThan(2);
  expect(scenario).toEqual([...new Set(scenario)].sort((a, b) => a - b));
  await page.keyboard.press("PageUp");
  expect(await walk("PageUp", 1)).toEqual(own.reverse());

  await page.locator(".playlist-run").waitFor();
  await page.getByRole("button", { name: "What if" }).click();
  await page.getByText("This is a copy of the run").waitFor();
  await page.locator("[data-host=s3]:visible").first().click();
  await picture(page, "playlist/what-if");
  await page.getByRole("button", { name: /^Crash/ }).click();
  await page.keyboard.press("PageDown");
  expect(await walk("PageUp", 0)).toEqual(scenario.reverse());
  await close();
});

test("a student's first answer survives a reload, and the teacher marks it", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.getByRole("button", { name: "New assignment" }).click();
  await page.getByRole("searchbox").fill("newest-wins");
  await page.getByRole("tabpanel").getByRole("button").click();
  await page.getByRole("button", { name: "Assign to students" }).click();
  await page.goto(await page.getByLabel("Link for students").inputValue());
  await page.getByLabel("Student id").fill("ａ 01");
  await page.getByLabel("Name").fill("=李明");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer]").first().waitFor();
  await picture(page, "playlist/question");
  await page.locator("[data-answer]").first().click();
  await page.getByLabel("Your reason").fill("zxid更大");
  const result = await page.getByText("Your first answer").innerText();
  await page.locator("[data-mode=finished]").waitFor();
  await page.reload();
  await page.locator("[data-mode=finished]").waitFor();
  expect(await page.locator("[data-result]").innerText()).toBe(result);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole("button", { name: "Finish" }).click();
  const code = await page.getByLabel("Your hand-in code").inputValue();
  const points = /\((\d) of/.exec(result)?.[1];

  await page.goto(`${lab.url}#/learn/mark`);
  await page.getByLabel("Student codes").fill(`李明: ${code.toUpperCase()}\n${code}`);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  const [, row] = (await readFile(await (await download).path(), "utf8")).split("\r\n");
  expect(row).toMatch(new RegExp(`^"A01","'=李明",${points},1,${points},.*"zxid更大"`));
  expect(await axeFindings(page)).toEqual([]);
  await close();
});
