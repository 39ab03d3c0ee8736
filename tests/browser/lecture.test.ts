// A lecturer presents a ready lecture on a small projector, and writes a slide.
import { fileURLToPath } from "node:url";

import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { findPlaylists } from "../../www/src/teach/playlist/playlist-format";
import { test } from "./fixtures";
import { expectAccessible, picture, SIZES } from "./harness";
import { anyOf, en } from "./wording";

const PICTURE = fileURLToPath(new URL("../../docs/images/animations/lab.en.webp", import.meta.url));

async function jump(
  page: Page,
  menu: "lecture.items" | "lecture.steps",
  name: string,
): Promise<void> {
  await page.getByRole("button", { name: en.like(menu, { place: /\d+\/\d+/ }) }).click();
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
    hurried: true,
    calm: true,
    size: SIZES.tablet,
    route: "#/learn/teach",
  });
  await page
    .locator("[data-ready=zab]")
    .getByRole("link", { name: en("header.present") })
    .click();
  await jump(page, "lecture.items", "When is a write safe?");
  await jump(page, "lecture.steps", "Does S3 wait");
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
  await expect.poll(() => smallestText(page)).toBeGreaterThanOrEqual(16);
  await expectAccessible(page);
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

  await jump(page, "lecture.items", en("drill.voter"));
  await page.locator("[data-join]").waitFor();
  await page.keyboard.press("PageDown");
  await jump(page, "lecture.steps", "3. A vote");
  await page
    .getByRole("button", { name: en.like("lecture.steps", { place: /3\/\d+/ }) })
    .press("PageDown");
  const feedback = await page.locator(".drill-feedback").textContent();
  await page.reload();
  await page.getByRole("button", { name: en.like("lecture.steps", { place: /3\/\d+/ }) }).waitFor();
  expect(await page.locator(".drill-feedback").textContent()).toBe(feedback);
  await expect.poll(() => notes.isClosed()).toBe(true);
});

test("an edited copy of a ready lecture keeps its handout and its homework", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page
    .locator("[data-ready=using]")
    .getByRole("button", { name: en("playlist.copy") })
    .click();
  const edit = (title: string): Promise<void> =>
    page
      .locator(".playlist-entry", { hasText: title })
      .getByRole("button", { name: en("header.edit") })
      .click();
  await edit("The lock recipe");
  await page.getByLabel(en("playlist.field.text"), { exact: true }).fill("Take a number.");
  await edit("When does a session expire?");
  await page.getByText(en("playlist.steps")).click();
  await page.getByLabel(en("playlist.step.text")).first().fill("C1 <b>waits</b>.");
  await picture(page, "lecture/wording");

  await page
    .getByRole("main")
    .getByRole("link", { name: en("ref.handout") })
    .last()
    .click();
  await page.getByText("Take a number.").waitFor();
  await page.getByText("A write fails with CONNECTIONLOSS.").waitFor();
  await page.goBack();
  await page.getByRole("button", { name: en("header.present") }).click();
  await jump(page, "lecture.items", "When does a session expire?");
  await page.getByText("C1 <b>waits</b>.").waitFor();
  await page.goBack();

  await page.getByRole("link", { name: en("ready.copyHomework") }).click();
  await page
    .getByRole("button", { name: en.like("playlist.remove") })
    .first()
    .click();
  await page.getByRole("button", { name: en("playlist.share.lecture") }).click();
  const [file] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: en("share.text") }).click(),
  ]);
  const [saved] = findPlaylists(await readFile(await file.path(), "utf8")).values;
  expect([saved?.title, saved?.homework?.items.length]).toEqual([en("path.using"), 7]);
  await page.keyboard.press("Escape");
  await page
    .getByRole("link", { name: en("playlist.toLecture", { title: en("path.using") }) })
    .click();
  await page.getByRole("button", { name: en("ready.assign") }).click();
  await page.goto(
    (await page.getByRole("link", { name: en("playlist.preview") }).getAttribute("href")) ?? "",
  );
  await page.getByLabel(en("assignment.id")).fill("007");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer]").first().waitFor();
  await page.getByRole("button", { name: en("assignment.handIn") }).click();
  expect(await page.locator("[data-total]").innerText()).toBe(
    en("assignment.total", { points: 0, of: 6 }),
  );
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
  await page.getByRole("button", { name: en("hub.new.lecture") }).click();
  await page.getByRole("tab", { name: en("playlist.tab.own") }).click();
  await page.getByRole("button", { name: en("playlist.own.slide") }).click();
  await page
    .getByLabel(en("playlist.field.text"), { exact: true })
    .fill("- **Total order** <img onerror=x> </script>");
  const upload = page.locator("input[accept^=image]");
  await upload.setInputFiles({
    name: "a.png",
    mimeType: "image/png",
    buffer: Buffer.from("text"),
  });
  await page.getByText(en.like("playlist.image.invalid")).waitFor();
  await upload.setInputFiles(PICTURE);
  await page.getByLabel(en("playlist.image.alt")).fill("An election");
  await picture(page, "lecture/editor");
  await page.getByRole("button", { name: en("playlist.own.toy") }).click();
  await page.getByRole("tab", { name: en("playlist.tab.lesson") }).click();
  await page.getByRole("button", { name: "When is a write safe?" }).click();
  await page
    .getByRole("heading", {
      name: `${en("playlist.count", { count: 3 })} ${en("playlist.minutes", { count: 20 })}`,
    })
    .waitFor();
  await page
    .getByRole("button", { name: en("header.edit"), exact: true })
    .last()
    .click();
  await page.getByLabel(en("playlist.field.to")).selectOption("who-replies");
  await page
    .getByRole("heading", {
      name: `${en("playlist.count", { count: 3 })} ${en("playlist.minutes", { count: 14 })}`,
    })
    .waitFor();

  await page.getByRole("button", { name: en("header.present") }).click();
  await page.getByRole("button", { name: en("lecture.start"), exact: true }).click();
  expect(await page.getByRole("listitem").innerText()).toBe(
    "Total order <img onerror=x> </script>",
  );
  await page.getByRole("img", { name: "An election" }).waitFor();
  await picture(page, "lecture/slide");
  await page.keyboard.press("PageDown");
  await page.locator("[data-host=s3]").first().click();
  await page
    .getByText(
      anyOf(
        en.like("stage.status.count", { up: 2, voters: 3 }),
        en.like("stage.status", { up: 2, voters: 3 }),
      ),
    )
    .first()
    .waitFor();
});
