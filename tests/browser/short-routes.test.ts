// A newcomer with little time finds a route from the front door, and Next follows it to its end.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { STORIES } from "../../www/src/course/stories/stories";
import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { axeFindings, sideways, SIZES } from "./harness";

const TOUR = "scenario/zab-in-ten-minutes";
const HOUR = [
  "leader-election",
  "write-path",
  "newest-wins",
  "epochs",
  "catching-up",
  "uncommitted",
  "two-leaders",
];
const CHALLENGE = "challenge/crashes-and-partitions";

async function finishChallenge(page: Page): Promise<void> {
  await page.getByRole("button", { name: "It is impossible" }).click();
  await page.locator("[data-answer=overlap]").click();
  await page.locator("main").getByRole("link", { name: "What next?" }).click();
}

/** A short version ends on a task, whose solution finishes it, or on a plain step. */
async function finishShortVersion(page: Page): Promise<void> {
  const onward = page.locator("[data-onward]");
  const help = page.locator("[data-hint], [data-solution]");
  await page.locator("[data-phases] [aria-current]").waitFor();
  while (!(await onward.isVisible())) {
    const next = onward.or(help).or(page.locator("[data-skip]")).first();
    await next.waitFor();
    if (!(await onward.isVisible())) await next.dispatchEvent("click");
  }
  await onward.click();
}

/** Goes to the last screen of a lesson or story, and presses the main button there. */
async function finishStop(page: Page, stop: string): Promise<void> {
  if (stop === CHALLENGE) return finishChallenge(page);
  const isLesson = stop.startsWith("lesson/");
  await page.getByRole("button", { name: isLesson ? /^Steps/ : /^Screens/ }).click();
  await page
    .locator("[role^=menuitem]")
    .filter({ hasText: /^\s*\d+\. / })
    .last()
    .click();
  if (stop.endsWith("/short")) return finishShortVersion(page);
  const name = /^(Next lesson(: .+)?|Next scenario|What next\?)$/;
  if (!isLesson) {
    await page.getByRole("button", { name }).waitFor();
    expect(await page.locator("main a[href^='#/lesson/']").count()).toBe(0);
  }
  await page.getByRole(isLesson ? "link" : "button", { name }).click();
}

const ROUTES = [
  { title: "Zab in ten minutes", stops: [TOUR], sequel: "Zab in one hour" },
  {
    title: "Zab in one hour",
    stops: [...HOUR.map((id) => `lesson/${id}/short`), CHALLENGE],
    sequel: "How Zab works",
  },
  {
    title: "Leader election only",
    stops: [
      "lesson/leader-election",
      "scenario/leader-crashes",
      "lesson/newest-wins",
      "lesson/epochs",
    ],
    sequel: "Be a voter",
  },
];

test.for(thinned(ROUTES, 2))(
  "$title",
  { timeout: 240_000 },
  async ({ title, stops, sequel }, { lab }) => {
    const { page, close } = await lab.open({ calm: true, route: "#/start" });
    await page.getByRole("link", { name: "Start the course" }).click();
    await page.getByRole("heading", { name: /^Lesson/, level: 1 }).waitFor();
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await page.locator("[data-continue]").waitFor();
    await page.getByRole("link", { name: new RegExp(`^${title}`) }).click();
    if (stops.length > 1) {
      await page.getByRole("heading", { name: title, level: 1 }).waitFor();
      await page.locator("[data-continue]").click();
    }
    for (const stop of stops) {
      await page.waitForFunction((stop) => window.location.hash.startsWith(`#/${stop}`), stop);
      if (stops.length > 1) await page.getByRole("link", { name: `Route: ${title}` }).waitFor();
      await finishStop(page, stop);
    }

    await page.getByRole("heading", { name: `The end of “${title}”` }).waitFor();
    expect(await page.locator(".route p").innerText()).toContain(
      `${stops.length} of ${stops.length} done`,
    );
    expect(await page.locator(".route .primary b").innerText()).toBe(sequel);
    if (title !== "Zab in one hour") {
      const hour = await page.getByRole("link", { name: /^Zab in one hour/ }).innerText();
      expect(hour).toMatch(stops.length === 1 ? /\d+ min$/ : /3 of 8 done/);
    }
    expect(await axeFindings(page)).toEqual([]);
    await close();
  },
);

test("the front door shows all three routes on a phone's first screen", async ({ lab }) => {
  const size = { width: 390, height: 664 };
  const { page, close } = await lab.open({ calm: true, route: "#/start", size });
  for (const name of ["Zab in ten minutes", "Zab in one hour", "Leader election only"]) {
    const link = page.getByRole("link", { name });
    const bottom = await link.evaluate((element) => element.getBoundingClientRect().bottom);
    expect(bottom, name).toBeLessThanOrEqual(size.height);
  }
  await close();
});

test("the map offers every story, and Next then follows the course again", async ({ lab }) => {
  const { page, close } = await lab.open({
    calm: true,
    route: "#/learn/map/hour",
    size: SIZES.phone,
  });
  await page.getByRole("link", { name: "Course map" }).click();
  const offered: string[] = [];
  for (const path of ["How Zab works", "Using ZooKeeper"]) {
    await page.getByRole("button", { name: path }).click();
    await page.getByRole("button", { name: path, pressed: true }).waitFor();
    const links = await page.locator("main a[href^='#/scenario/']").all();
    for (const link of links) offered.push((await link.getAttribute("href")) ?? "");
    expect(await sideways(page, "[data-scroller]")).toEqual([]);
  }
  expect(new Set(offered)).toEqual(new Set(STORIES.map((id) => `#/scenario/${id}`)));

  await page.evaluate(() => (window.location.hash = "#/lesson/write-path/end"));
  await page.getByRole("link", { name: "Next challenge" }).waitFor();
  await close();
});
