// The situation or the ending in the caption, and the way from "Why?" back to the faults.
import { expect } from "vitest";

import { prepare, SERVING } from "./core";
import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { opened } from "./reader";

test.for(["desktop", "phone"] as const)(
  "a minority explains itself on a %s, and one click goes to the partition",
  async (size, { lab }) => {
    const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES[size] });
    await opened(page);
    await prepare(page, ...SERVING);
    const position = await page.evaluate(async () => {
      const { lab } = window.zablab;
      await lab.edits.act("isolate 2");
      const { position } = lab;
      await lab.player.runUntilQuiet();
      return position;
    });
    await page.locator(".narration", { hasText: "S2 has 1 of the 2 votes it needs" }).waitFor();

    await page.locator("[data-host=s2]").press("Enter");
    await page.getByRole("button", { name: "Why?" }).press("Enter");
    await page.locator("[data-causes=done]").waitFor();
    expect(await page.locator("aside h2").count()).toBe(1);
    await page.getByRole("button", { name: "What is S2 waiting for?" }).click();
    const cause = page.getByRole("listitem").filter({ hasText: "S2 is cut off from S1 and S3." });
    await cause.waitFor();
    expect(await axeFindings(page, { within: "aside" })).toEqual([]);
    await cause.getByRole("button").click();
    await expect.poll(() => page.evaluate(() => window.zablab.lab.position)).toBe(position);
    await close();
  },
);

test("a server selected during a crash keeps its actions, and the causes name the harm", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.desktop });
  await opened(page);
  await prepare(page, ...SERVING, "crash 2", "advance 1s");
  await page.locator("[data-host=s1]").click();
  await page.locator("[data-action=crash]").evaluate((crash: HTMLElement) => {
    crash.click();
    document.querySelector<HTMLElement>("[data-host=s3]")?.click();
  });
  await page.locator(".narration", { hasText: "S1 crashes" }).waitFor();
  await page.getByRole("button", { name: "Why?" }).press("Enter");
  await page.locator("[data-causes=done]").waitFor();
  await page.locator("aside h2", { hasText: "The ensemble has no quorum" }).waitFor();
  expect(await page.getByRole("toolbar", { name: "Actions for S3" }).count()).toBe(1);
  await close();
});

const LOST_WRITE = [
  "given established",
  "c1: connect 3,1,2",
  "advance 1s",
  "crash 1",
  "c1: create /a",
  "advance 1s",
  "crash 2,3",
  "wipe 2",
  "advance 2s",
  "start 1,2",
  "advance 1s",
];

test.for(["desktop", "phone"] as const)(
  "a lost write shows its causes on a %s, and the keyboard runs without one",
  async (size, { lab }) => {
    const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES[size] });
    await opened(page);
    await prepare(page, ...LOST_WRITE);
    const ending = page.locator("[data-ending]", { hasText: "C1's create /a is lost" });
    const causes = page.locator("[data-cause]");
    await ending.waitFor();
    expect(await causes.count()).toBe(0);
    await page.getByRole("button", { name: "Why?" }).click();
    await causes.nth(2).waitFor();
    await ending.waitFor();
    const numbers = await page.locator("footer [data-cause-number]").allInnerTexts();
    expect(numbers.sort()).toEqual(["1", "2", "3"]);
    const markBottom = await causes
      .first()
      .getByText("Breaks an assumption")
      .evaluate((mark) => mark.getBoundingClientRect().bottom);
    expect(markBottom).toBeLessThan(SIZES[size].height);
    if (size === "desktop") await page.locator("footer", { hasText: "Crash S3" }).waitFor();
    expect(await page.locator("main").innerText()).not.toMatch(/\b(Z11|K6|L5)\b/);
    expect(await axeFindings(page, { within: "aside" })).toEqual([]);

    await causes.nth(1).getByRole("button").first().press("Enter");
    await page.locator(".narration", { hasText: "S1 crashes" }).waitFor();
    await page.getByRole("button", { name: "Back to the ending" }).press("Enter");
    await ending.waitFor();

    await page.getByRole("button", { name: "Run without it: cause 1" }).press("Enter");
    const runs = page.locator("[data-paired-run]");
    await runs.first().getByText("C1's create /a is lost").waitFor();
    await runs.last().getByText("Without: S2's disk was wiped").waitFor();
    await page.keyboard.press("End");
    await page.getByRole("button", { name: "Play again" }).waitFor();
    expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
    await page.getByRole("button", { name: "Back to the original" }).press("Enter");

    // The focus has returned to the cause's button.
    await page.keyboard.press("Enter");
    await page.getByRole("button", { name: "Continue without it" }).press("Enter");
    await ending.waitFor({ state: "detached" });
    await page.locator("aside").waitFor({ state: "detached" });
    await close();
  },
);

const TWO_HARMS = [
  "given established",
  "c1: connect 1",
  "advance 1s",
  "c1: create /master ephemeral",
  "advance 1s",
  "c1: pause for 15s",
  "advance 20s",
  "crash 1,3",
  "advance 5s",
];

test("a second harm has its own causes, and the client's fate is stated", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.desktop });
  await opened(page);
  await prepare(page, ...TWO_HARMS);
  await page.getByRole("button", { name: "Why?" }).press("Enter");
  const cause = page.locator("[data-cause]");
  await cause.filter({ hasText: "S1 and S3 crashed" }).waitFor();
  await page.getByText("What became of the clients").click();
  await page.locator("[data-fate]", { hasText: "C1 lost its session and ephemeral" }).waitFor();
  expect(await axeFindings(page, { within: "aside" })).toEqual([]);

  await page.getByRole("button", { name: /^Explain: .*\/master/ }).press("Enter");
  await cause.filter({ hasText: "C1 was paused" }).waitFor();
  await page.locator("aside h2:focus", { hasText: "/master" }).waitFor();
  await page.locator("[data-harm-kind=no-quorum]").waitFor();
  await close();
});

test("an outage has its history, and a click on a time goes there", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.desktop });
  await opened(page);
  await prepare(page, ...SERVING, "stall-requests 3", "advance 5s", "crash 1,3", "advance 5s");
  await page.getByRole("button", { name: "Why?" }).press("Enter");
  await page.locator("[data-cause]", { hasText: "S1 and S3 crashed" }).waitFor();
  await page.locator("[data-comparison]", { hasText: "Without both: 0 s." }).waitFor();
  const row = page.locator("[data-history] tr", { hasText: "S3 stops processing requests" });
  await row.getByRole("button").press("Enter");
  await page.getByRole("button", { name: "Back to the ending" }).waitFor();
  expect(await axeFindings(page, { within: "aside" })).toEqual([]);
  await close();
});

test("a long ending takes its room from the stage", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.phone });
  await opened(page);
  const faults = ["crash 4", "pause 5", "partition 1 from 2,3", "partition 2 from 3", "advance 2s"];
  await prepare(page, "given servers 5", "given established", ...faults);
  await page.locator(".mechanism", { hasText: "split three ways" }).waitFor();
  const overlap = (): Promise<number> =>
    page.evaluate(() => {
      const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect();
      return (boxOf(".board .view")?.bottom ?? Infinity) - (boxOf(".caption-bar")?.top ?? 0);
    });
  await expect.poll(overlap).toBeLessThanOrEqual(1);
  await close();
});
