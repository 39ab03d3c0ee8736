// With only zablab.html, a lecturer presents, assigns and marks, and two students do the homework.
import { copyFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { sweepOf, thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { DIST, picture } from "./harness";
import { localFiles } from "./local-files";
import { click } from "./reader";
import { anyOf, en } from "./wording";

const MARKUP = '=1+1 </title></script><img src=x onerror="alert(1)"> $& <!--';
/** In the short version, the lecturer keeps two of the seven problems. */
const REMOVED = sweepOf({ short: [6, 5, 4, 3, 1], whole: [] });
const STUDENTS = thinned(
  [
    { id: "A1", name: "=李明", pick: 0 },
    { id: "B2", name: "Ada", pick: -1 },
  ],
  2,
);

async function present(page: Page): Promise<void> {
  await page
    .locator("[data-ready=zab]")
    .getByRole("link", { name: en("header.present") })
    .click();
  await click(page, en.like("lecture.items", { place: /\d+\/\d+/ }));
  await page.getByRole("menuitemradio", { name: "When is a write safe?" }).click();
  await click(page, en.like("lecture.steps", { place: /\d+\/\d+/ }));
  await page.getByRole("menuitemradio", { name: "Does S3 wait" }).click();
  await page.locator("[data-part=slow-follower]:not([data-seeking])").waitFor();
  await page.keyboard.press("PageDown");
  await page.getByRole("heading", { name: "A quorum of ACKs commits the write" }).waitFor();
  await page.keyboard.press("j");
  await page.getByText(anyOf(en.like("join.lesson"), en.like("join.route"))).waitFor();
  await picture(page, "single-file/join");
  await click(page, en("lecture.exit"));
}

/** Always picks the option at one position. Returns the total that the student sees. */
async function doHomework(page: Page, { id, name, pick }: (typeof STUDENTS)[0]): Promise<string> {
  await page.getByLabel(en("assignment.id")).fill(id);
  await page.getByLabel(en("assignment.name")).fill(name);
  await page.keyboard.press("Enter");
  const written = page.getByLabel(en.like("assignment.text"));
  const options = page.locator("[data-answer], [data-choice]");
  for (;;) {
    await options.or(written).first().waitFor();
    if (await written.isVisible()) break;
    await options.nth(pick).press("Enter");
    await page
      .getByText(anyOf(en.like("assignment.result"), en.like("assignment.progress")))
      .waitFor();
    // A drill has several questions.
    const isDone = await page
      .locator("nav [aria-pressed=true]", { hasText: en("assignment.answered") })
      .isVisible();
    await page
      .locator(isDone ? `button:has-text("${en("playlist.next")}")` : "[data-next]")
      .press("Enter");
  }
  await written.fill(MARKUP);
  await click(page, en("playlist.next"));
  await page.getByRole("heading", { name: MARKUP, level: 2 }).waitFor();
  await page.getByText(`Slide: ${MARKUP}`).waitFor();
  await click(page, en("assignment.finish"));
  const total = await page.locator("[data-total]").innerText();
  expect(await page.getByText(en.like("assignment.pending")).count()).toBe(0);
  return /[\d.]+/.exec(total)?.[0] ?? "";
}

async function expectNoTeachersMaterial(page: Page): Promise<void> {
  await page.evaluate(() => (window.location.hash = "#/learn"));
  await page.locator("[data-continue]").waitFor();
  expect(await page.getByRole("link", { name: en("header.teach"), exact: true }).count()).toBe(0);
  for (const route of ["#/lecture/ready/zab", "#/learn/teach/notes/zab"]) {
    await page.evaluate((hash) => (location.hash = hash), route);
    await page.getByText(en("hub.studentCopy")).waitFor();
  }
  await page.evaluate(() => (location.hash = "#/learn/handout"));
  await page.getByRole("button", { name: en("handout.print") }).waitFor();
}

/** Returns the text of all files in a saved page. */
async function unpacked(file: string): Promise<string> {
  const [, archive = ""] = /id="archive">([^<]*)/.exec(await readFile(file, "utf8")) ?? [];
  const parts = archive.split(".").map((part) => gunzipSync(Buffer.from(part, "base64")));
  return Buffer.concat(parts).toString("latin1");
}

/** single-file.test.ts always uses the file in Chromium. */
const BROWSERS = sweepOf({ short: ["Firefox"], whole: ["Chromium", "Firefox"] });

test.for(BROWSERS)("a class needs no server in %s", async (name, { browser }) => {
  const { folder, open, save } = await localFiles(name === "Firefox" ? "firefox" : browser);
  const zablab = join(folder, "zablab.html");
  await copyFile(join(DIST, "zablab.html"), zablab);
  const teacher = await open(zablab);
  await teacher.getByRole("link", { name: en("header.course"), exact: true }).click();
  await teacher.getByRole("link", { name: en("header.teach"), exact: true }).click();
  await present(teacher);

  const card = teacher.locator("[data-ready=zab]");
  await card.locator("summary").click();
  await card.getByRole("button", { name: en("ready.copyHomework") }).click();
  await teacher.getByLabel(en("playlist.title")).fill(MARKUP);
  for (const index of REMOVED)
    await teacher.getByLabel(en.like("playlist.remove")).nth(index).click();
  await teacher.getByRole("tab", { name: en("playlist.tab.own") }).click();
  await click(teacher, en("playlist.own.slide"));
  await teacher.getByLabel(en("playlist.field.heading")).fill(MARKUP);
  await teacher.getByLabel(en("playlist.field.text"), { exact: true }).fill(`Slide: ${MARKUP}`);
  await click(teacher, en("playlist.share.assignment"));
  const homework = await save(teacher, en("share.html"));
  expect(await teacher.getByRole("dialog").getByRole("textbox").count()).toBe(0);
  expect((await readFile(homework, "utf8")).includes("<img")).toBe(false);
  for (const file of [zablab, homework])
    expect((await unpacked(file)).includes("A full answer names")).toBe(file === zablab);
  await picture(teacher, `single-file/assign-${name}`);

  const [codes, rows]: [string[], string[]] = [[], []];
  for (const student of STUDENTS) {
    const page = await open(homework);
    const total = await doHomework(page, student);
    await page.getByRole("heading", { name: MARKUP, level: 1 }).waitFor();
    codes.push(await save(page, en("playlist.save")));
    rows.push(`"${student.id}","${student.name.replace("=", "'=")}",${total}`);
    await expectNoTeachersMaterial(page);
    await page.close();
  }

  await teacher
    .getByRole("dialog")
    .getByRole("link", { name: en("mark.title") })
    .click();
  await teacher.getByLabel(en("mark.codes")).waitFor();
  // As on another computer, the marking page knows the assignment only from its file.
  await teacher.evaluate(() => localStorage.clear());
  await teacher.locator("main input[type=file]").setInputFiles([homework, ...codes]);
  await teacher.getByRole("heading", { name: MARKUP }).waitFor();
  // A student has no total until the written answer is marked.
  await teacher.getByText(en("mark.written", { done: 0, all: STUDENTS.length })).click();
  for (const { id } of STUDENTS) {
    const points = teacher.getByLabel(
      en.like("mark.written.points", { student: new RegExp(`${id}.*`) }),
    );
    await points.fill("0");
    // The automated Firefox does not send this event by itself.
    await points.dispatchEvent("change");
  }
  await teacher
    .getByText(en("mark.written", { done: STUDENTS.length, all: STUDENTS.length }))
    .waitFor();
  const csv = await readFile(await save(teacher, en("mark.download")), "utf8");
  const lines = csv.trim().split("\r\n").slice(1);
  expect(lines.map((line) => line.split(",", 3).join())).toEqual(rows);
  for (const line of lines) expect(line).toContain(`"'${MARKUP.replaceAll('"', '""')}"`);
  await picture(teacher, `single-file/marks-${name}`);
});
