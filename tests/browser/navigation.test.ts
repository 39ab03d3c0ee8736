// The header: every page says where the user is, and a detour offers the way back.
import { expect } from "vitest";

import { test } from "./fixtures";
import { expectAccessible, SIZES } from "./harness";
import { en, startingWith, zh } from "./wording";

test("every page has the same header, which marks its section", async ({ lab }) => {
  const { page, requests } = await lab.open({ calm: true, route: "#/learn" });
  await page.locator("[data-continue]").getByText(en("course.start")).waitFor();
  expect(requests.filter((url) => /worker|wasm/.test(url))).toEqual([]);
  const menu = page.getByRole("navigation", { name: en("header.menu") });
  for (const [route, section] of [
    ["learn/scenarios", en("header.scenarios")],
    ["learn/review/recovery", en("header.course")],
    ["live", en("header.real")],
    ["challenge/half-quorum", en("header.course")],
    ["learn/answers", undefined],
    ["pieces", en("header.manual")],
    ["learn/glossary", en("header.manual")],
  ]) {
    await page.evaluate((route) => (window.location.hash = `#/${route}`), route);
    await expect
      .poll(() => menu.locator("[aria-current]").allInnerTexts())
      .toEqual(section ? [section] : []);
    expect(await menu.getByRole("link").allInnerTexts()).toEqual([
      en("header.course"),
      en("header.scenarios"),
      en("header.lab"),
      en("header.real"),
      en("header.manual"),
    ]);
  }
  await page.getByRole("link", { name: en("header.teach"), exact: true }).waitFor();
  await page.keyboard.press("/");
  await page.keyboard.type("marking\n");
  await page.locator("main li a[href='#/learn/mark']").waitFor();
  await page.getByRole("link", { name: "中文" }).click();
  await page
    .getByRole("navigation", { name: zh("header.menu") })
    .getByText(zh("header.manual"))
    .waitFor();
});

test("the way back to a lesson survives further detours and a reload", async ({ lab }) => {
  const route = "#/lesson/write-path/slow-follower";
  const { page } = await lab.open({ hurried: true, calm: true, route, size: SIZES.phone });
  const choose = async (menu: RegExp, name: string): Promise<void> => {
    await page.getByRole("button", { name: menu }).click();
    await page.getByRole("menuitem", { name, exact: true }).click();
  };
  const back = page.getByRole("link", { name: en("header.back.lesson") });
  await page.locator("[data-part]:not([data-seeking])").waitFor();
  await choose(en.like("lesson.steps"), en("story.lookCloser"));
  await back.waitFor();
  await choose(startingWith(en("header.menu")), en("header.manual"));
  await page.locator("article h1").waitFor();
  await page.reload();
  await back.click();
  await page.locator("[data-part=slow-follower]").waitFor();
  expect(await back.count()).toBe(0);

  // Only an answer makes the lessons the learner's path.
  await page.evaluate(() => (window.location.hash = "#/lesson/write-path"));
  const answer = page.locator("[data-mode=question]:not([data-seeking]) [data-answer]").first();
  while (!(await answer.isVisible())) await page.keyboard.press("PageDown", { delay: 100 });
  await answer.click();
  await page.locator("[data-mode=reading]").waitFor();
  await page.evaluate(() => (window.location.hash = "#/lesson/write-path/end"));
  await page.getByRole("link", { name: en("next.lesson") }).click();
  await page.locator("[data-part=four]").waitFor();
  expect(await back.count()).toBe(0);
  await choose(startingWith(en("header.menu")), en("header.course"));
  await page.locator("[data-course-item=write-path][aria-current]").waitFor();
  await expectAccessible(page);
});

const EXITS = ["#/lesson/write-path/end", "#/learn"];

test.for(EXITS)("an answer counts if %s opens before the simulator", async (next, { lab }) => {
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  const { page } = await lab.open({
    calm: true,
    route: "#/lesson/write-path",
    prepare: async (page) => {
      await page.route("**/worker-*.js", (route) => held.then(() => route.continue()));
    },
  });
  const answer = page.locator("[data-mode=question] [data-answer]").first();
  while (!(await answer.isVisible())) await page.keyboard.press("PageDown", { delay: 100 });
  await answer.click();
  await page.evaluate((hash) => (window.location.hash = hash), next);
  await page.locator(".lesson").waitFor({ state: "detached" });
  const isMap = next === "#/learn";
  if (isMap) await page.locator("[data-course-item=write-path]").waitFor();
  release();
  await page.waitForFunction(() => localStorage.getItem("zablab.results")?.includes("write-path"));
  if (isMap) await page.locator("[data-continue][href^='#/lesson/write-path']").waitFor();
  await page.evaluate(() => (window.location.hash = "#/lesson/write-path/end"));
  await page.getByRole("link", { name: en("next.lesson") }).waitFor();
});

test("a linked lesson plays its first step before the simulator has loaded", async ({ lab }) => {
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  const { page } = await lab.open({
    calm: true,
    route: "#/lesson/epochs",
    prepare: async (page) => {
      await page.route("**/worker-*.js", (route) => held.then(() => route.continue()));
    },
  });
  const step = page.locator("[data-part]:not([data-seeking])");
  await step.locator("[data-host=s1]").first().waitFor();
  const first = await step.getAttribute("data-part");
  await expect
    .poll(async () => {
      await page.keyboard.press("ArrowRight");
      return step.getAttribute("data-part");
    })
    .not.toBe(first);
  expect(await page.evaluate(() => window.zablab.lab.status)).toBe("loading");
  release();
  await page.waitForFunction(() => window.zablab.lab.status === "ready");
});
