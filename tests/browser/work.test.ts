// Drafts, answers, attempts and shared links survive Back, a reload and a second tab.
import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { axeFindings, picture, SIZES, waitFor } from "./harness";
import { button, opened } from "./reader";

async function openTab(page: Page, url: string): Promise<Page> {
  const tab = await page.context().newPage();
  await tab.emulateMedia({ reducedMotion: "reduce" });
  await tab.goto(url);
  return tab;
}

/** A reload aborts the requests that are still open, which would count as faults. */
async function reload(page: Page): Promise<void> {
  await page.waitForLoadState("networkidle");
  await page.reload();
}

/** Skips the playback that follows an answer, and returns the verdict. */
async function verdictOf(page: Page): Promise<string> {
  await waitFor(page, () => {
    document.querySelector<HTMLElement>("[data-skip]")?.click();
    return document.querySelector("[data-mode=finished]");
  });
  return page.locator(".lesson .verdict").innerText();
}

test("an editor's draft and an exercise's answer are kept", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    route: "#/learn/answers",
  });
  await page.getByRole("link", { name: "Free play" }).click();
  await opened(page);
  await button(page, "Edit").click();
  await page.getByLabel("Title").fill("Homework 3");
  await page.getByLabel("Question").fill("Who wins?");
  const zxid = page.getByLabel("S2 Last zxid");
  await zxid.fill("1:9");
  await page.goBack();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await waitFor(page, () => window.sessionStorage.getItem("zablab.draft")?.includes("1:9"));
  await page.goForward();
  await button(page, "Edit").click();
  await page.getByText("Your unfinished draft was restored.").waitFor();
  await page.getByText("The simulator's answer: S2.").waitFor();
  await reload(page);
  await page.getByText("The simulator's answer: S2.").waitFor();
  expect([await zxid.inputValue(), await page.getByLabel("Question").inputValue()]).toEqual([
    "1:9",
    "Who wins?",
  ]);
  await page.getByText("Other people cannot open links to this copy").waitFor();
  await picture(page, "work-draft");

  await button(page, "Cancel").click();
  await button(page, "Edit").click();
  await expect.poll(() => page.getByLabel("Title").inputValue()).toBe("");
  await button(page, "Drafts").click();
  await picture(page, "work-drafts");
  await page.getByRole("menuitem", { name: "Homework 3" }).press("Enter");
  await page.getByText("The simulator's answer: S2.").waitFor();
  await expect.poll(() => zxid.inputValue()).toBe("1:9");
  const link = page.getByLabel("Exercise link");
  const preview = page.getByRole("link", { name: "Preview as a student" });
  await expect
    .poll(async () => (await preview.getAttribute("href")) === (await link.inputValue()))
    .toBe(true);
  const url = await link.inputValue();

  const student = await openTab(page, url);
  const card = student.getByRole("region", { name: "Homework 3" });
  const verdict = card.getByText("The answer is S2. You answered S1.");
  await button(student, "S1").click();
  await verdict.waitFor();
  await student.evaluate(() => window.zablab.lab.edits.act("crash 1"));
  await waitFor(student, () => window.sessionStorage.getItem("zablab.view")?.includes("crash 1"));
  await reload(student);
  await verdict.waitFor();
  await card.getByRole("listitem").first().waitFor();
  await student.getByRole("link", { name: "Course" }).click();
  await student.getByRole("link", { name: "Summary" }).waitFor();
  await student.goBack();
  await verdict.waitFor();
  await waitFor(student, () => window.zablab.lab.canUndo);
  await button(student, "Start over").click();
  await button(student, "Show my first answer").waitFor();
  // At 200 % zoom, Play stays in the window and the card shows all its buttons.
  await student.setViewportSize({ width: 683, height: 340 });
  const play = student.locator("footer button").first();
  await expect
    .poll(() => play.evaluate((it) => it.getBoundingClientRect().bottom))
    .toBeLessThanOrEqual(340);
  await expect.poll(() => card.evaluate((it) => it.scrollHeight - it.clientHeight)).toBe(0);
  await picture(student, "work-exercise-again");
  await student.setViewportSize(SIZES.desktop);
  await card.getByRole("button", { name: "S2", exact: true }).click();
  await card.getByText("Correct: S2. Your first answer was S1.").waitFor();
  await picture(student, "work-exercise");

  await button(student, "Share").click();
  const saving = student.waitForEvent("download");
  await button(student, "Transcript").click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe("Homework-3-transcript.txt");
  expect(await readFile(await file.path(), "utf8")).toContain("\nHomework 3\nWho wins?\n");

  await student.keyboard.press("Escape");
  await card.getByRole("link", { name: "Hand in" }).click();
  await student.getByLabel("Student id").fill("1");
  await student.keyboard.press("Enter");
  await student.getByText("Your first answer: S1 (0 of 1 point)").waitFor();
  await student.locator("[data-host=s3]:visible").first().click();
  await student.getByRole("button", { name: /^Crash/ }).click();
  await button(student, "Return to the original").waitFor();
});

test("a link keeps its title and view, and two tabs keep both their settings", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await opened(page);
  await page.getByRole("tab", { name: "Logs" }).click();
  await button(page, "Share").click();
  await page.getByLabel("Title").fill("第3讲 <b>&");
  const link = page.getByLabel("Link to this step");
  await expect.poll(() => link.inputValue()).toContain("view=logs");
  await picture(page, "work-share");
  const other = await openTab(page, `${await link.inputValue()}。`);
  await page.keyboard.press("Escape");
  const expectShared = async (): Promise<void> => {
    await other.locator("header").getByText("第3讲 <b>&").waitFor();
    await other.getByRole("tab", { name: "Logs", selected: true }).waitFor();
  };
  await expectShared();

  for (const [tab, choice] of [
    [page, "Dark"],
    [other, "Larger"],
  ] as const) {
    await button(tab, "Settings").click();
    await button(tab, choice).click();
  }
  await waitFor(other, () => window.sessionStorage.getItem("zablab.run"));
  await reload(other);
  await expectShared();
  expect(await other.evaluate(() => ({ ...document.documentElement.dataset }))).toMatchObject({
    theme: "dark",
    textSize: "larger",
  });
});

test("a challenge's attempt and a lesson's answer are kept", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    route: "#/challenge/ack-before-fsync",
  });
  const crashesLeft = (count: number) => page.locator(`[data-budget=crash][data-left="${count}"]`);
  await crashesLeft(3).waitFor();
  await page.locator("[data-host=s3]").click();
  await page.locator("[data-action=crash]").click();
  await waitFor(page, () => JSON.stringify(window.localStorage).includes("crash 3"));
  await reload(page);
  await crashesLeft(2).waitFor();
  await picture(page, "work-challenge");

  await page.evaluate(() => (window.location.hash = "#/lesson/write-path/practice/1"));
  await page.locator("[data-answer]").first().click();
  const verdict = await verdictOf(page);
  await reload(page);
  await expect.poll(() => page.locator(".lesson .verdict").innerText()).toBe(verdict);
  await picture(page, "work-lesson");
  expect(await page.evaluate(() => window.localStorage.getItem("zablab.results"))).toMatch(
    /^write-path:p:practice:\d:1:$/,
  );
  await page.goBack();
  await crashesLeft(2).waitFor();
});

test("Review starts with a weak topic, and counts each problem once", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    route: "#/learn/practice",
  });
  await page.locator("[data-topic]").first().waitFor();

  const other = await openTab(page, `${lab.url}#/learn/drill/voter/9`);
  await other.locator("[data-choice=keep]").click();
  await reload(other);
  await other.locator("li[data-result=false]").waitFor();
  expect(await page.evaluate(() => window.localStorage.getItem("zablab.results"))).toBeNull();
  while ((await other.locator("[data-choice]").count()) > 0) {
    await other.locator("[data-choice]").first().click();
    await other.locator("[data-next]").click();
  }
  await page.locator("[data-level=weak] [data-topic=voter]").getByText("0 of 1 solved").waitFor();
  await picture(page, "practice-overview");

  await page.getByRole("link", { name: "Start a review" }).press("Enter");
  await page.locator("[data-drill=voter]").waitFor();
  await picture(page, "practice-drill");
  await page.evaluate(() => (window.location.hash = "#/learn/practice/using/watches/1"));
  await page.locator("[data-answer]").first().waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "practice-question");
  await page.locator("[data-answer]").first().press("Enter");
  const verdict = await verdictOf(page);
  await picture(page, "practice-answer");
  await page.locator("[data-onward]:focus").press("Enter");
  await page.locator("[data-answer]").first().waitFor();
  expect(page.url()).toMatch(/practice\/using\/(?!watches\/1$)[\w-]+\/\d+$/);
  await page.goBack();
  await expect.poll(() => page.locator(".lesson .verdict").innerText()).toBe(verdict);
  expect(await page.evaluate(() => window.localStorage.getItem("zablab.results"))).toMatch(
    /^voter:p:practice:0:1: watches:p:practice:\d:1:$/,
  );
});

test("the last run survives its tab, and Edit has all of it", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await opened(page);
  await page.evaluate(() => window.zablab.lab.edits.act("crash 2"));
  await waitFor(page, () => window.localStorage.getItem("zablab.lastRun"));

  const tab = await openTab(page, page.url());
  await opened(tab);
  await tab.getByRole("button", { name: /Free play/ }).click();
  await tab.getByRole("menuitem", { name: "Back to the previous run" }).click();
  await waitFor(tab, () => window.zablab.lab.canUndo);
  await button(tab, "Edit").click();
  await tab.getByRole("dialog").getByText("crash 2").first().waitFor();
});

test("a double click makes one draft", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await button(page, "Copy and edit").first().dblclick();
  await page.waitForURL(/teach\/edit/);
  const keys = await page.evaluate(() => Object.keys(window.localStorage));
  expect(keys.filter((key) => key.startsWith("zablab.playlist.draft."))).toHaveLength(1);

  // Its time tells it from another copy.
  await page.goBack();
  await page.locator(".playlist-row", { hasText: /\d:\d\d:\d\d/ }).waitFor();
});
