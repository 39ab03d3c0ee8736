// Saving HTML files from each kind of copy, and opening them under bad conditions.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { DIST, expectAccessible, picture, SIZES } from "./harness";
import { localFiles } from "./local-files";
import { expectError } from "./page-errors";
import { click, opened, state } from "./reader";
import { en, inOrder, zh } from "./wording";

const WRONG_ANSWER = inOrder(
  en("exercise.wrong", { correct: "S2" }),
  en("exercise.guess", { guess: "S1" }),
);

const ZABLAB = join(DIST, "zablab.html");
const SAVE = en("share.html");

function refuseStorage(): void {
  for (const area of ["localStorage", "sessionStorage"]) {
    Object.defineProperty(window, area, {
      get() {
        throw new DOMException("Access is denied", "SecurityError");
      },
    });
  }
}

test("a saved run opens at its step without storage, and saves other files", async ({
  lab,
  browser,
}) => {
  const { open, save } = await localFiles(browser);
  const served = await lab.open({ calm: true, route: "#/lab" });
  await opened(served.page);
  await served.page.evaluate(async () => {
    await window.zablab.lab.player.runUntilQuiet();
    await window.zablab.lab.edits.act("crash 3");
    await window.zablab.lab.player.runUntilQuiet();
  });
  await click(served.page, en("header.share"));
  await served.page.getByLabel(en("exercise.form.title")).fill("</script> & 选举");
  await served.page.getByLabel(en("share.localOnly", { label: en("share.link") })).waitFor();
  const run = await save(served.page, SAVE);
  const expected = await state(served.page);
  await served.close();

  const page = await open(run, refuseStorage);
  await opened(page);
  expect(await state(page)).toEqual(expected);
  await page.getByRole("button", { name: "</script> & 选举" }).waitFor();
  const notice = page.getByRole("alert").filter({ hasText: en("storage.refused") });
  await picture(page, "single-file/no-storage");
  await notice.getByRole("button").click();
  await page.keyboard.press("?");
  const copy = await readFile(await save(page, en("help.saveFile")));
  expect(copy.equals(await readFile(ZABLAB))).toBe(true);
  await page.keyboard.press("Escape");
  await click(page, en("header.share"));
  expect((await readFile(await save(page, en("share.png")))).toString("ascii", 1, 4)).toBe("PNG");
  await click(page, en("share.asExercise"));
  await page.getByText(en("exercise.form.answer", { correct: "S2" })).waitFor();

  const student = await open(await save(page, SAVE));
  await student.getByRole("region").getByRole("button", { name: "S1", exact: true }).click();
  await student.getByText(WRONG_ANSWER).waitFor();
  await student.reload();
  await student.getByText(WRONG_ANSWER).waitFor();

  expectError(/Content Security Policy/);
  const violated = await student.evaluate(
    (url) =>
      new Promise((resolve) => {
        addEventListener("securitypolicyviolation", (event) => resolve(event.effectiveDirective));
        fetch(url, { mode: "no-cors" }).then(
          () => resolve("none"),
          () => undefined,
        );
      }),
    lab.url,
  );
  expect(violated).toBe("connect-src");
});

test("a hosted copy offers links and QR codes, and saves a lecture", async ({ lab, browser }) => {
  const { open, save } = await localFiles(browser);
  // The test answers every request for this address itself.
  const url = "https://lab.test/zab/";
  let isBehindLogin = true;
  async function prepare(page: Page): Promise<void> {
    await page.context().route(`${url}**`, (route) => {
      const name = route.request().url().slice(url.length) || "index.html";
      const isRefused = isBehindLogin && name === "zablab.html";
      return route.fulfill(
        isRefused ? { body: "<html>Log in</html>" } : { path: join(DIST, name) },
      );
    });
  }
  const hosted = await lab.open({
    url,
    prepare,
    calm: true,
    theme: "dark",
    size: SIZES.tablet,
    route: "#/learn/teach",
  });
  const { page } = hosted;
  const card = page.locator("[data-ready=zab]");
  await card.getByRole("button", { name: en("ready.assign") }).click();
  const link = page.getByLabel(en("playlist.link.assignment"));
  const plain = await link.inputValue();
  expect(plain).toContain(`${url}#/assignment/zabplay1`);
  await page.getByLabel(en("assignment.withhold")).check();
  await page.locator("[data-key]").waitFor();
  expect(await link.inputValue()).not.toBe(plain);
  expectError(/invalid zablab\.html/);
  await click(page, SAVE);
  await page.getByText(en("share.html.failed")).waitFor();
  await expectAccessible(page, { within: "dialog" });
  await picture(page, "single-file/assign-hosted");
  await page.keyboard.press("Escape");
  isBehindLogin = false;
  await card.getByText(en("ready.contents")).click();
  await click(page, en("playlist.share.lecture"));
  const file = await save(page, SAVE);

  await page.goto(`${url}#/lecture/lesson/write-path`);
  await page.locator("[data-part]").first().waitFor();
  await page.keyboard.press("j");
  await page.getByRole("img", { name: en("join.code") }).waitFor();
  await page.getByText(`${url}#/lesson/write-path`).waitFor();
  await picture(page, "single-file/qr");
  await hosted.close();

  const saved = await open(file);
  const [notes] = await Promise.all([saved.waitForEvent("popup"), click(saved, en("notes.title"))]);
  await expect
    .poll(() => notes.evaluate(() => getComputedStyle(document.body).fontFamily))
    .toContain("Inter");
  await click(saved, en("lecture.exit"));
  await saved.locator("[data-ready=zab]").waitFor();
  await saved.locator("main input[type=file]").setInputFiles(file);
  await saved.getByRole("heading", { name: en("playlist.edit.lecture") }).waitFor();
});

test("a truncated file says so, and one with CRLF and a byte-order mark works", async ({
  browser,
}) => {
  const { folder, open } = await localFiles(browser);
  const html = await readFile(ZABLAB, "utf8");
  const file = join(folder, "copy.html");
  // Of any four consecutive lengths, one is invalid base64. The others are truncated gzip.
  expectError(/^console error: InvalidCharacterError/);
  expectError(/^console error: TypeError: Failed to fetch/);
  for (const extra of [0, 1, 2, 3]) {
    await writeFile(file, html.slice(0, Math.floor(html.length / 2) + extra));
    await (await open(file)).getByText("This file is incomplete or damaged").waitFor();
  }
  await writeFile(file, `\ufeff${html.replaceAll("\n", "\r\n")}`);
  const page = await open(file, () => localStorage.setItem("zablab.lang", "zh-CN"));
  await page.getByRole("button", { name: zh("header.share") }).waitFor();
});
