// Drafts, answers, attempts and shared links survive Back, a reload and a second tab.
import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible, picture, SIZES, waitFor } from "./harness";
import { button, opened } from "./reader";
import { en, inOrder, startingWith } from "./wording";

const WRONG_ANSWER = inOrder(
  en("exercise.wrong", { correct: "S2" }),
  en("exercise.guess", { guess: "S1" }),
);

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
  await page.getByRole("link", { name: en("header.lab") }).click();
  await opened(page);
  await button(page, en("header.edit")).click();
  await page.getByLabel(en("exercise.form.title")).fill("Homework 3");
  await page.getByLabel(en("exercise.form.question")).fill("Who wins?");
  const zxid = page.getByLabel(`S2 ${en("setup.zxid")}`);
  await zxid.fill("1:9");
  await page.goBack();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await waitFor(page, () => window.sessionStorage.getItem("zablab.draft")?.includes("1:9"));
  await page.goForward();
  await button(page, en("header.edit")).click();
  await page.getByText(en("drafts.restored")).waitFor();
  await page.getByText(en("exercise.form.answer", { correct: "S2" })).waitFor();
  await reload(page);
  await page.getByText(en("exercise.form.answer", { correct: "S2" })).waitFor();
  expect([
    await zxid.inputValue(),
    await page.getByLabel(en("exercise.form.question")).inputValue(),
  ]).toEqual(["1:9", "Who wins?"]);
  await page.getByText(en("share.local")).waitFor();
  await picture(page, "work-draft");

  await button(page, en("dialog.cancel")).click();
  await button(page, en("header.edit")).click();
  await expect.poll(() => page.getByLabel(en("exercise.form.title")).inputValue()).toBe("");
  await button(page, en("drafts.menu")).click();
  await picture(page, "work-drafts");
  await page.getByRole("menuitem", { name: "Homework 3" }).press("Enter");
  await page.getByText(en("exercise.form.answer", { correct: "S2" })).waitFor();
  await expect.poll(() => zxid.inputValue()).toBe("1:9");
  const link = page.getByLabel(en("exercise.form.link"));
  const preview = page.getByRole("link", { name: en("exercise.form.preview") });
  await expect
    .poll(async () => (await preview.getAttribute("href")) === (await link.inputValue()))
    .toBe(true);
  const url = await link.inputValue();

  const student = await openTab(page, url);
  const card = student.getByRole("region", { name: "Homework 3" });
  const verdict = card.getByText(WRONG_ANSWER);
  await button(student, "S1").click();
  await verdict.waitFor();
  await student.evaluate(() => window.zablab.lab.edits.act("crash 1"));
  await waitFor(student, () => window.sessionStorage.getItem("zablab.view")?.includes("crash 1"));
  await reload(student);
  await verdict.waitFor();
  await card.getByRole("listitem").first().waitFor();
  await student.getByRole("link", { name: en("header.course") }).click();
  await student.getByRole("link", { name: en("next.summary") }).waitFor();
  await student.goBack();
  await verdict.waitFor();
  await waitFor(student, () => window.zablab.lab.canUndo);
  await button(student, en("exercise.again")).click();
  await button(student, en("exercise.showFirst")).waitFor();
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
  await card
    .getByText(
      inOrder(en("exercise.right", { correct: "S2" }), en("exercise.first", { guess: "S1" })),
    )
    .waitFor();
  await picture(student, "work-exercise");

  await button(student, en("header.share")).click();
  const saving = student.waitForEvent("download");
  await button(student, en("share.transcript")).click();
  const file = await saving;
  expect(file.suggestedFilename()).toBe("Homework-3-transcript.txt");
  expect(await readFile(await file.path(), "utf8")).toContain("\nHomework 3\nWho wins?\n");

  await student.keyboard.press("Escape");
  await card.getByRole("link", { name: en("exercise.handIn") }).click();
  await student.getByLabel(en("assignment.id")).fill("1");
  await student.keyboard.press("Enter");
  await student.getByText(en("assignment.result", { given: "S1", points: 0, count: 1 })).waitFor();
  await student.locator("[data-host=s3]:visible").first().click();
  await student.getByRole("button", { name: startingWith(en("action.crash")) }).click();
  await button(student, en("playlist.original")).waitFor();
});

test("a link keeps its title and view, and two tabs keep both their settings", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await opened(page);
  await page.getByRole("tab", { name: en("view.logs") }).click();
  await button(page, en("header.share")).click();
  await page.getByLabel(en("exercise.form.title")).fill("第3讲 <b>&");
  const link = page.getByLabel(en("share.link"));
  await expect.poll(() => link.inputValue()).toContain("view=logs");
  await picture(page, "work-share");
  const other = await openTab(page, `${await link.inputValue()}。`);
  await page.keyboard.press("Escape");
  const expectShared = async (): Promise<void> => {
    await other.locator("header").getByText("第3讲 <b>&").waitFor();
    await other.getByRole("tab", { name: en("view.logs"), selected: true }).waitFor();
  };
  await expectShared();

  for (const [tab, choice] of [
    [page, en("theme.dark")],
    [other, en("textSize.larger")],
  ] as const) {
    await button(tab, en("settings.title")).click();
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
    hurried: true,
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
    hurried: true,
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
  await page
    .locator("[data-level=weak] [data-topic=voter]")
    .getByText(en("practice.score", { correct: 0, tries: 1 }))
    .waitFor();
  await picture(page, "practice-overview");

  await page.getByRole("link", { name: en("practice.all") }).press("Enter");
  await page.locator("[data-drill=voter]").waitFor();
  await picture(page, "practice-drill");
  await page.evaluate(() => (window.location.hash = "#/learn/practice/using/watches/1"));
  await page.locator("[data-answer]").first().waitFor();
  await expectAccessible(page);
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
  await tab
    .getByRole("button", { name: en("scenario.label", { title: en("title.freePlay") }) })
    .click();
  await tab.getByRole("menuitem", { name: en("scenario.previous") }).click();
  await waitFor(tab, () => window.zablab.lab.canUndo);
  await button(tab, en("header.edit")).click();
  await tab.getByRole("dialog").getByText("crash 2").first().waitFor();
});

test("a double click makes one draft", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await button(page, en("playlist.copy")).first().dblclick();
  await page.waitForURL(/teach\/edit/);
  const keys = await page.evaluate(() => Object.keys(window.localStorage));
  expect(keys.filter((key) => key.startsWith("zablab.playlist.draft."))).toHaveLength(1);

  // Its time tells it from another copy.
  await page.goBack();
  await page.locator(".playlist-row", { hasText: /\d:\d\d:\d\d/ }).waitFor();
});
