// A lecturer presents a ready lecture on a small projector, and writes a slide.
import { fileURLToPath } from "node:url";

import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { findPlaylists } from "../../www/src/teach/playlist/playlist-format";
import { test } from "./fixtures";
import { axeFindings, picture, SIZES } from "./harness";

const PICTURE = fileURLToPath(new URL("../../docs/images/animations/lab.en.webp", import.meta.url));

async function jump(page: Page, menu: "Item" | "Step", name: string): Promise<void> {
  await page.getByRole("button", { name: new RegExp(`^${menu} \\d`) }).click();
  await page.getByRole("menuitemradio", { name }).click();
}

/** The size of the lesson's smallest text as it is drawn, in pixels. */
const smallestText = (page: Page): Promise<number> =>
  page.locator(".lesson :is(text, p, code, small, em):visible").evaluateAll((elements) => {
    const sizes = elements.map((element) => {
      const { a = 1, b = 0 } =
        (element instanceof SVGGraphicsElement ? element.getScreenCTM() : null) ?? {};
      return parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b);
    });
    return Math.round(Math.min(...sizes));
  });

const isLineInView = (page: Page): Promise<boolean> =>
  page.locator("[data-line][aria-current]").evaluate((line) => {
    const { x, width, top, bottom } = line.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      line.contains(document.elementFromPoint(x + width / 2, y)),
    );
  });

test("a ready lecture jumps to a step, keeps it, and is readable at 1024 × 768", async ({
  lab,
}) => {
  const { page } = await lab.open({
    calm: true,
    size: SIZES.tablet,
    route: "#/learn/teach",
  });
  await page.locator("[data-ready=zab]").getByRole("link", { name: "Present" }).click();
  await jump(page, "Item", "When is a write safe?");
  await jump(page, "Step", "Does S3 wait");
  await page.locator("[data-part=slow-follower]:not([data-seeking])").waitFor();
  await page.keyboard.press("PageDown");
  const answer = page.getByRole("heading", { name: "A quorum of ACKs commits the write" });
  await answer.waitFor();
  await page.reload();
  await answer.waitFor();
  await page.goBack();
  await page.locator("[data-ready=zab]").waitFor();
  await page.goForward();
  await answer.waitFor();

  await page.getByText("The write is now committed.").waitFor();
  expect(await page.content()).not.toContain("one slow server");
  await page.keyboard.press("c");
  await expect.poll(() => isLineInView(page)).toBe(true);
  await expect.poll(() => smallestText(page)).toBe(16);
  expect(await axeFindings(page)).toEqual([]);
  await page.locator("[data-whole-rule]").click();
  await expect.poll(() => isLineInView(page)).toBe(true);
  await page.keyboard.press("t");
  await page.getByText("The leader's own disk counts too").waitFor({ state: "hidden" });
  await picture(page, "lecture/whole-rule");

  const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
  await notes.getByText("An ACK is not a yes vote").waitFor();
  await notes.getByText("Waiting for everyone would let one slow server").waitFor();
  expect(await page.content()).not.toContain("An ACK is not a yes vote");
  await notes.keyboard.press("PageDown");
  for (const window of [page, notes])
    await window.getByRole("heading", { name: "Which server sends C1 its OK?" }).waitFor();
  await picture(notes, "lecture/notes");

  await jump(page, "Item", "Be a voter");
  await page.locator("[data-join]").waitFor();
  await page.keyboard.press("PageDown");
  await jump(page, "Step", "3. A vote");
  await page.getByRole("button", { name: "Step 3/" }).press("PageDown");
  const feedback = await page.locator(".drill-feedback").textContent();
  await page.reload();
  await page.getByRole("button", { name: "Step 3/" }).waitFor();
  expect(await page.locator(".drill-feedback").textContent()).toBe(feedback);
  await expect.poll(() => notes.isClosed()).toBe(true);
});

test("an edited copy of a ready lecture keeps its handout and its homework", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.locator("[data-ready=using]").getByRole("button", { name: "Copy and edit" }).click();
  const edit = (title: string): Promise<void> =>
    page
      .locator(".playlist-entry", { hasText: title })
      .getByRole("button", { name: "Edit" })
      .click();
  await edit("The lock recipe");
  await page.getByLabel("Text", { exact: true }).fill("Take a number.");
  await edit("When does a session expire?");
  await page.getByText("Steps and their wording").click();
  await page.getByLabel("Text on the slide").first().fill("C1 <b>waits</b>.");
  await picture(page, "lecture/wording");

  await page.getByRole("main").getByRole("link", { name: "Handout" }).last().click();
  await page.getByText("Take a number.").waitFor();
  await page.getByText("A write fails with CONNECTIONLOSS.").waitFor();
  await page.goBack();
  await page.getByRole("button", { name: "Present" }).click();
  await jump(page, "Item", "When does a session expire?");
  await page.getByText("C1 <b>waits</b>.").waitFor();
  await page.goBack();

  await page.getByRole("link", { name: "Edit the homework" }).click();
  await page.getByRole("button", { name: "Remove" }).first().click();
  await page.getByRole("button", { name: "Save or share the lecture" }).click();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Back up as text" }).click(),
  ]);
  const [saved] = findPlaylists(await readFile(await file.path(), "utf8")).values;
  expect([saved?.title, saved?.homework?.items.length]).toEqual(["Using ZooKeeper", 7]);
  await page.keyboard.press("Escape");
  await page.getByRole("link", { name: "Back to “Using ZooKeeper”" }).click();
  await page.getByRole("button", { name: "Assign the homework" }).click();
  await page.goto((await page.getByRole("link", { name: "Preview" }).getAttribute("href")) ?? "");
  await page.getByLabel("Student id").fill("007");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer]").first().waitFor();
  await page.getByRole("button", { name: "Hand in" }).click();
  expect(await page.locator("[data-total]").innerText()).toBe("Total: 0 of 6");
});

test("a picture that is too large for the projector shrinks until it fits", async ({ lab }) => {
  const { page } = await lab.open({
    calm: true,
    size: SIZES.tablet,
    route: "#/lecture/lesson/locks/handover",
  });
  const tree = page.locator(".viewport", { hasText: "lock-0000000003" });
  await expect
    .poll(() => tree.evaluate((view) => view.scrollHeight - view.clientHeight))
    .toBeLessThanOrEqual(12);
});

test("a new lecture has planned minutes, a slide with Markdown and a picture, and the toy", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.getByRole("button", { name: "New lecture" }).click();
  await page.getByRole("tab", { name: "Your own" }).click();
  await page.getByRole("button", { name: "Add a slide" }).click();
  await page
    .getByLabel("Text", { exact: true })
    .fill("- **Total order** <img onerror=x> </script>");
  const upload = page.locator("input[accept^=image]");
  await upload.setInputFiles({ name: "a.png", mimeType: "image/png", buffer: Buffer.from("text") });
  await page.getByText("Cannot use this file").waitFor();
  await upload.setInputFiles(PICTURE);
  await page.getByLabel("Description of the picture").fill("An election");
  await picture(page, "lecture/editor");
  await page.getByRole("button", { name: "Add the start page's demo" }).click();
  await page.getByRole("tab", { name: "Lessons" }).click();
  await page.getByRole("button", { name: "When is a write safe?" }).click();
  await page.getByRole("heading", { name: "3 items 20 minutes" }).waitFor();
  await page.getByRole("button", { name: "Edit", exact: true }).last().click();
  await page.getByLabel("Last step").selectOption("who-replies");
  await page.getByRole("heading", { name: "3 items 14 minutes" }).waitFor();

  await page.getByRole("button", { name: "Present" }).click();
  await page.getByRole("button", { name: "Start", exact: true }).click();
  expect(await page.getByRole("listitem").innerText()).toBe(
    "Total order <img onerror=x> </script>",
  );
  await page.getByRole("img", { name: "An election" }).waitFor();
  await picture(page, "lecture/slide");
  await page.keyboard.press("PageDown");
  await page.locator("[data-host=s3]").first().click();
  await page.getByText("2 of 3 up").first().waitFor();
});
