// Takes lessons in the page: before the simulator has loaded, by keyboard, and by touch on a phone.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { runUntil } from "./clock";
import { test } from "./fixtures";
import { expectAccessible, sideways, SIZES } from "./harness";
import { en, zh } from "./wording";

/** Plays until an element exists. */
async function playTo(page: Page, selector: string): Promise<void> {
  expect(await runUntil(page, () => page.locator(selector).count()), selector).toBe(true);
}

/** Moves the focus to an element with the Tab key, and presses Enter. */
async function press(page: Page, selector: string): Promise<void> {
  await playTo(page, selector);
  const hasFocus = (): Promise<unknown> =>
    page.evaluate((wanted) => document.activeElement?.matches(wanted), selector);
  for (let tabs = 0; tabs < 30 && !(await hasFocus()); tabs += 1) await page.keyboard.press("Tab");
  expect(await hasFocus(), selector).toBe(true);
  await page.keyboard.press("Enter");
}

test("the opening lesson plays without the simulator, and a lesson works by keyboard", async ({
  lab,
}) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const { page, close } = await lab.open({
    route: "#/lesson/why-zookeeper",
    prepare: async (page) => {
      await page.context().route("**/*.wasm", (route) => released.then(() => route.continue()));
    },
  });
  await page.locator(".lesson:not([data-seeking]) [data-host=c1]").press("Enter");
  await press(page, "[data-skip]");
  await page.getByText("I am the master").last().waitFor();
  expect(await page.evaluate(() => window.zablab.lab.status)).toBe("loading");
  release();

  await page.evaluate(() => (window.location.hash = "#/lesson/leader-election/names"));
  for (const [key, from, to] of [
    ["n", "names", "end"],
    ["N", "end", "names"],
  ] as const) {
    await page.locator(`[data-part=${from}]:not([data-seeking])`).waitFor();
    await page.keyboard.press(key);
    await page.locator(`[data-part=${to}]`).waitFor();
  }

  await page.evaluate(() => (window.location.hash = "#/lesson/el-1/q2"));
  await page.locator("[data-part=latecomer]:not([data-seeking])").waitFor();
  expect(await page.locator("[data-spoiler]:visible").count()).toBe(0);
  await expectAccessible(page);
  await press(page, "[data-answer=takes-over]");
  await press(page, "[data-skip]");
  await page.getByRole("heading", { name: "No, it follows S2", exact: true }).waitFor();
  expect(await page.locator("h2 + [data-feedback]").innerText()).toContain(
    en("lesson.wrong", { choice: "Yes, it has the highest id" }),
  );
  await page.locator("[data-scrubber]").press("Home");
  await page.keyboard.press("ArrowRight");
  const caption = await page.locator("[data-caption]").innerText();
  expect(await page.locator("[data-scrubber]").getAttribute("aria-valuetext")).toBe(caption);
  await expectAccessible(page);
  await page.evaluate(() => window.zablab.lab.player.setSpeed(4));
  await press(page, "[data-continue]");
  await page.getByText("A latecomer joins the current leader").waitFor();
  await press(page, "[data-continue]");
  await playTo(page, "[data-mode=task]:not([data-seeking])");
  await press(page, "[data-host=s2]");
  await press(page, "[data-action=crash]");
  await playTo(page, `text=${en("lesson.taskDone")}`);
  await close();
});

test("on a phone, a failed attempt is explained and can be undone", async ({ lab }) => {
  const { page, close } = await lab.open({
    route: "#/lesson/locks/hand-over",
    size: SIZES.phone,
    language: "zh-CN",
    theme: "dark",
  });
  const offer = async (name: string, result: string): Promise<void> => {
    await page.locator(`.lesson:not([data-seeking], :has([data-busy])) [data-offer=${name}]`).tap();
    await playTo(page, result);
  };
  await page.locator(".lesson").waitFor();
  await page.evaluate(() => window.zablab.lab.player.setSpeed(4));
  await offer("cancel", "[data-outcome=holder-remains]");
  await page.locator("[data-scrubber]").tap({ position: { x: 4, y: 22 } });
  expect(await page.locator("[data-scrubber]").inputValue()).toBe("0");
  await offer("disconnect", "[data-outcome=still-held]");
  expect(await sideways(page, "header")).toEqual([]);
  await expectAccessible(page);
  await page.getByRole("button", { name: zh.like("lesson.goBack", { action: /.*C1.*/ }) }).tap();
  await offer("release", `text=${zh("lesson.taskDone")}`);
  await close();
});

test.for([
  { route: "locks/hand-over", offers: ["disconnect"], subject: "c1" },
  { route: "lost-disks/replace-disks", offers: ["wipe-s1", "wipe-s3"], subject: "s1" },
])("on a small phone, the feedback of $route leaves its subject in view", async (task, { lab }) => {
  const size = { width: 390, height: 664 };
  const { page, close } = await lab.open({
    hurried: true,
    route: `#/lesson/${task.route}`,
    size,
    calm: true,
  });
  for (const name of task.offers) {
    await page.locator(`.lesson:not([data-seeking], :has([data-busy])) [data-offer=${name}]`).tap();
  }
  await playTo(page, "[data-outcome]");
  await page.locator(`.board [data-host=${task.subject}]`).first().waitFor();
  const topOf = async (selector: string) => (await page.locator(selector).boundingBox())?.y ?? NaN;
  expect(await topOf(".lesson .board")).toBe(await topOf(".lesson .middle"));
  expect(await topOf("[data-outcome]")).toBeGreaterThanOrEqual(await topOf(".lesson .aside"));
  await close();
});

test("reading a summary and a sweep does not finish a lesson", async ({ lab }) => {
  const { page, close } = await lab.open({ route: "#/lesson/two-leaders/end", calm: true });
  const finished = () => page.evaluate(() => localStorage.getItem("zablab.lessons"));
  await page.locator("[data-part=end]:not([data-seeking])").waitFor();
  expect(await finished()).toBeNull();

  await press(page, "[data-back]");
  await page.locator("[data-sweep=done] [role=slider]").press("ArrowRight");
  await page
    .getByText(en.like("whatIf.outage.caption", { time: "11 s" }))
    .first()
    .waitFor();
  await press(page, "[data-continue]");
  await page.locator("[data-part=end]").waitFor();
  expect(await finished()).toBeNull();
  await close();
});

test("a lesson ends on its sweep, and then on its frames and stories", async ({ lab }) => {
  const { page, close } = await lab.open({
    hurried: true,
    route: "#/lesson/majority/lose-a-site",
    calm: true,
  });
  await page.locator("[data-part]:not([data-seeking]) [data-answer=no]").click();
  await playTo(page, ".verdict.text-ok");
  await press(page, "[data-continue]");
  await page.locator("[data-part=every-size]:not([data-seeking]) [data-sweep=done]").waitFor();
  await press(page, "[data-continue]");

  await page
    .locator("[data-chapter-progress]", {
      hasText: en.like("course.done", { done: 0, all: /\d+/ }),
    })
    .waitFor();
  await page.getByRole("link", { name: "Losing the quorum" }).waitFor();
  expect(await page.locator("[data-recap] svg").count()).toBe(3);
  expect(await page.locator("[data-exam] section").isVisible()).toBe(false);
  await page.getByText(en("lesson.exam")).click();
  expect(await page.locator("[data-exam] section").isVisible()).toBe(true);
  await expectAccessible(page);

  await page.getByRole("link", { name: "Neither side has 3 of the 4 servers" }).click();
  await page.locator("[data-part=even-split]").waitFor();
  await close();
});
