// The course in the page: every step of a lesson, the map, and Review.
import { readdirSync } from "node:fs";

import type { Page } from "playwright-core";
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { test } from "./fixtures";
import { expectAccessible, picture, type Reader, sideways, SIZES } from "./harness";
import "./reader";
import { en, inAnyLanguage, zh } from "./wording";
import { visibleWords } from "./words";

const FILES = readdirSync(new URL("../../lessons/course/", import.meta.url), {
  recursive: true,
  encoding: "utf8",
});
const ALL_LESSONS = FILES.flatMap((path) => /^(.+)[/\\]en\.md$/.exec(path)?.[1] ?? []).sort();
/** www/tests/sweeps plays all lessons, so CI plays only one in the page. */
const LESSONS = process.env["LESSON"]?.split(" ") ?? thinned(ALL_LESSONS, ALL_LESSONS.length);
const READERS: Record<string, Reader> = {
  desktop: {},
  ...(process.env["PICTURES"] ? { phone: { size: SIZES.phone, language: "zh-CN" } } : {}),
};

/** The limit for a screen and its header. Chinese has no spaces, so only English can exceed it. */
const WORDS_MAX = 135;

type Card = {
  part: string;
  mode: string | undefined;
  /** The keys of an open question's answers. */
  answers: string[];
  isMistake: boolean;
  verdict: string | undefined;
  heading: string;
};

/** Presses a button of the lesson's card, skips the playback, and returns the card's state. */
function press(page: Page, selector: string | null): Promise<Card> {
  return page.evaluate(async (selector) => {
    const find = (suffix: string) => document.querySelector<HTMLElement>(`.lesson${suffix}`);
    const settle = async (): Promise<void> => {
      do await new Promise((resolve) => setTimeout(resolve));
      while (!find(":not([data-seeking])"));
    };
    if (selector) {
      const button = find(` ${selector}`);
      if (!button) throw new Error(`no ${selector} in: ${find("")?.innerText}`);
      button.click();
    }
    await settle();
    while (find("[data-mode=playing]")) {
      find(" [data-skip]")?.click();
      await settle();
    }
    const { problem } = window.zablab.lab;
    if (problem) throw new Error(problem.message);
    const { part = "", mode } = find("")?.dataset ?? {};
    return {
      part,
      mode,
      answers: Array.from(
        document.querySelectorAll<HTMLElement>(".lesson [data-answer]"),
        ({ dataset }) => dataset["answer"] ?? "",
      ),
      isMistake: find(" [data-feedback]") !== null,
      verdict: find(" .verdict")?.innerText,
      heading: find(" h2")?.innerText ?? "",
    };
  }, selector);
}

type OnScreen = (name: string) => Promise<void>;

/** Gives each answer in turn, and reads its feedback, its "Show me" run and the explanation. */
async function answerQuestion(page: Page, question: Card, onscreen: OnScreen): Promise<void> {
  // Back does not reopen a practice question.
  const answers = question.part === "practice" ? question.answers.slice(0, 1) : question.answers;
  for (const [index, key] of answers.entries()) {
    if (index > 0) await press(page, "[data-back]");
    const { part, verdict, heading, isMistake } = await press(page, `[data-answer="${key}"]`);
    expect(part).toBe(question.part);
    expect(isMistake ? `${verdict} ${heading}` : verdict).toMatch(/[:：]\s*[^\s{]/);

    if (isMistake) {
      await onscreen(`${part}-if-${key}`);
      if ((await page.locator("[data-show-me]").count()) > 0) {
        await press(page, "[data-show-me]");
        await onscreen(`${part}-show-${key}`);
      }
      await press(page, ":is([data-continue], [data-explain])");
    }
    await onscreen(`${part}-why-${key}`);
  }
}

async function showSolution(page: Page, task: Card, onscreen: OnScreen): Promise<void> {
  while ((await page.locator("[data-hint]").count()) > 0) {
    await press(page, "[data-hint]");
    await onscreen(`${task.part}-hint`);
  }
  const { part, verdict } = await press(page, "[data-solution]");
  expect(part).toBe(task.part);
  expect(verdict).toMatch(inAnyLanguage("lesson.taskShown"));
  await onscreen(`${part}-why`);
}

async function takeLesson(page: Page, id: string, onscreen: OnScreen): Promise<void> {
  await page.evaluate((id) => (window.location.hash = `#/lesson/${id}`), id);
  await page.waitForFunction((id) => window.location.hash.startsWith(`#/lesson/${id}/`), id, {
    polling: 20,
  });
  let card = await press(page, null);
  for (;;) {
    await onscreen(card.part);
    if (card.answers.length > 0) await answerQuestion(page, card, onscreen);
    if (card.mode === "task") await showSolution(page, card, onscreen);
    const hasPractice = (await page.locator("[data-practice]").count()) > 0;
    if (card.part === "practice" || (card.part === "end" && !hasPractice)) return;
    card = await press(page, card.part === "end" ? "[data-practice]" : "[data-continue]");
  }
}

test.for(Object.entries(READERS))(
  "lessons play to their end in short screens, and count as done, on a %s",
  { timeout: 1_200_000 },
  async ([name, reader], { lab }) => {
    const { page, close } = await lab.open({
      ...reader,
      calm: true,
      route: "#/learn/answers",
    });
    for (const id of LESSONS) {
      let count = 10;
      await takeLesson(page, id, async (screen) => {
        const isSweep = (await page.locator(".lesson.swept").count()) > 0;
        if (isSweep) await page.locator("[data-sweep=done] [role=slider]").waitFor();
        if (screen === "end") await page.locator("[data-recap]").waitFor();
        await picture(page, `course/${id}/${name}-${(count += 1)}-${screen}`);
        // Most words of a sweep are in its table and on its axes.
        if (isSweep) return;

        const words = await visibleWords(page);
        expect
          .soft(words.length, `${id}/${screen}: ${words.join(" ")}`)
          .toBeLessThanOrEqual(WORDS_MAX);
      });
    }
    for (const [path, own] of [
      ["using", "znodes"],
      ["zab", "paxos"],
    ]) {
      await page.evaluate((path) => (window.location.hash = `#/learn/map/${path}`), path);
      await page.locator(`[data-course-item=${own}]`).waitFor();
      const taken = page.locator(LESSONS.map((id) => `[data-course-item=${id}]`).join());
      expect(await page.locator(".map .done").count()).toBe(await taken.count());
    }
    await close();
  },
);

test("on a phone, a step's caption, tally, highlighted line and buttons are in view", async ({
  lab,
}) => {
  const { page, close } = await lab.open({
    calm: true,
    size: SIZES.phone,
    language: "zh-CN",
    route: "#/learn/answers",
  });
  const [line, panel] = ["[data-line][aria-current]", "[data-topic=seats]"];
  const isInView = (selector: string): Promise<boolean> =>
    page
      .locator(`.lesson ${selector}`)
      .first()
      .evaluate((element) => {
        const fold = element.closest(".middle")?.getBoundingClientRect().bottom ?? 0;
        return element.getBoundingClientRect().bottom <= fold + 1;
      });
  for (const [step, ...selectors] of [
    ["locks/herd", "[data-caption]"],
    ["sessions/granted-timeout", "[data-topic=ring]"],
    ["write-path/two-deliveries", "[data-wait]"],
    ["leader-election/two-votes", panel, "[data-notice] p"],
    ["write-path/slow-follower", panel, line],
    ["catching-up/far-behind", line],
  ] as const) {
    await page.evaluate((step) => (window.location.hash = `#/lesson/${step}`), step);
    await page.locator(`.lesson[data-part=${step.split("/")[1]}]`).waitFor();
    if ((await press(page, null)).answers.length > 0) await press(page, "[data-answer]");
    // The rule then stays open in the next lesson.
    if (step === "write-path/slow-follower") {
      expect(await page.locator("[data-listing]").count()).toBe(0);
      await page.getByRole("button", { name: zh("lesson.showRule") }).click();
    }
    for (const selector of selectors)
      await expect.poll(() => isInView(selector), { message: `${step} ${selector}` }).toBe(true);
  }
  await page.locator("[data-whole-rule]").click();
  await expect.poll(() => page.locator("[data-line]").count()).toBeGreaterThan(3);

  await page.evaluate(() => (window.location.hash = "#/lesson/sessions/register-again"));
  await page.locator("[data-part=register-again]:not([data-seeking])").waitFor();
  await press(page, "[data-offer=ephemeral]");
  await page.locator("[data-outcome]").waitFor();
  for (const selector of ["[data-hint]", "[data-restart]"]) {
    const { y = Infinity, height = 0 } = (await page.locator(selector).boundingBox()) ?? {};
    expect(y + height, selector).toBeLessThanOrEqual(SIZES.phone.height);
  }
  await close();
});

test("a student resumes a lesson, reviews a wrong prediction, and clears the progress", async ({
  lab,
}) => {
  const { page, close } = await lab.open({
    calm: true,
    route: "#/lesson/leader-election/q2",
  });
  const expectUsable = async (name: string, within: string): Promise<void> => {
    await picture(page, `course/${name}`);
    await expectAccessible(page, { within });
    expect(await sideways(page, "[role=tablist]"), name).toEqual([]);
  };
  await page.locator("[data-answer]").first().waitFor();
  await page.locator("[data-part]:not([data-seeking]) [data-answer=takes-over]").click();
  // The student leaves before the run has shown the result.
  await page.locator("[data-pause]").click();
  await page.evaluate(() => window.zablab.lab.queries.exportAs("zlab"));
  await page.getByRole("link", { name: en("header.course"), exact: true }).click();
  // The lesson continues before the first question that is still open.
  expect(await page.locator("a[data-continue]").getAttribute("href")).toBe(
    "#/lesson/leader-election/second",
  );
  await expectUsable("home", ".course");

  await page.getByRole("link", { name: en("course.weak", { count: 1 }) }).click();
  await page
    .getByText(en.like("lesson.choice", { choice: "Yes, it has the highest id" }))
    .waitFor();
  await expectUsable("review", ".course");
  page.once("dialog", (dialog) => void dialog.accept());
  await page.getByRole("button", { name: en("practice.clear") }).click();
  await page.locator("[data-continue]").getByText(en("course.start")).waitFor();
  await close();
});
