// A lesson from its address to its end, by keys alone, from the accessibility tree alone, and as a phone shows it.
import { afterAll, beforeAll, expect, test } from "vitest";

import { launch, sideways, SIZES, waitFor } from "./harness";
import type { Lab } from "./harness";
import { skim, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

test("by keys alone one answers, does what is asked, and finds the next lesson", async () => {
  const { page, close } = await lab.open({ route: "#/lesson/el-1", calm: true });
  const card = page.locator(".lesson");
  await waitFor(page, () => window.zablab?.lab.waitsFor("question") && document.querySelector(".lesson") && document.querySelector(".time"));
  /** Goes on step by step until the card has this. */
  const stepTo = async (what: string): Promise<void> => {
    for (let n = 0; n < 300 && await card.locator(what).count() === 0; n += 1) await page.keyboard.press(".");
    await card.locator(what).waitFor();
  };
  const press = async (what: string): Promise<void> => {
    await stepTo(what);
    const hasFocus = () => page.evaluate((wanted) => document.activeElement?.matches(wanted), what);
    for (let n = 0; n < 120 && !await hasFocus(); n += 1) await page.keyboard.press("Tab");
    expect(await hasFocus(), what).toBe(true);
    await page.keyboard.press("Enter");
    if (what.includes("answer")) await card.locator(`${what}:enabled`).waitFor({ state: "detached" });
  };
  // Space lets time go on, too.
  await page.keyboard.press("Space");
  await card.locator("[data-on]").waitFor({ state: "detached" });
  await press("[data-on]");
  await stepTo("[data-answer=wins]");
  expect((await state(page)).servers[1]?.role).toBe("Looking");
  await press("[data-answer=wins]");
  await stepTo("h2");
  expect(await card.innerText()).toContain("You were right: The leader");
  await press("[data-on]");
  await press("[data-on]");
  await press("[data-on]");
  await press("[data-answer=takes-over]");
  await stepTo("h2");
  expect(await card.innerText()).toContain("You said: Yes, its number is the largest");
  await press("[data-on]");

  await stepTo("[data-hint]");
  await waitFor(page, () => window.zablab.lab.cursor.branch > 0);
  // No step has done the task for the reader.
  expect((await state(page)).servers[1]?.role).toBe("Leading");
  await page.keyboard.press("2");
  await page.keyboard.press("x");
  await waitFor(page, () => !window.zablab.lab.picture?.servers[1]?.up);
  await stepTo("h2:has-text('You did it')");
  expect((await state(page)).servers[2]?.role).toBe("Leading");
  await press("[data-on]");
  await press("[data-next]");
  await card.getByText("When is a write safe?").waitFor();
  await close();
});

test("roles and names are enough to find a lesson, to follow it, and to do its task", async () => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await skim(page);
  const button = (name: string | RegExp) => page.getByRole("button", { name, exact: true });
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "4×" });
  await button("New run").press("Enter");
  await page.getByRole("dialog", { name: "New run" }).getByRole("link", { name: "Who becomes the leader?" }).press("Enter");
  const card = page.getByRole("region", { name: "Who becomes the leader?" });
  /** What is in a status is read out by itself. */
  const hear = (words: string) => expect.poll(() => card.getByRole("status").ariaSnapshot()).toContain(words);
  const answer = async (words: string, name: string): Promise<void> => {
    await hear(words);
    await button(name).press("Enter");
  };
  await answer("S1 starts alone", "Go on");
  await answer("Next, S2 starts", "Go on");
  await hear("What will S2 become?");
  expect((await card.getByRole("group").ariaSnapshot()).split("\n")).toEqual([
    '- group "Your answer":', '  - button "The leader"', '  - button "A follower of S1, which was first"',
    '  - button "Neither, it waits for the vote of S3"',
  ]);
  await button("The leader").press("Enter");
  await answer("You were right: The leader", "Go on");
  await answer("S2 is elected", "Go on");
  await answer("Next, S3 starts", "Go on");
  await answer("Will it take over?", "No, it follows S2");
  await answer("You were right: No", "Go on");
  await answer("make S3 the leader", "A hint");
  await hear("As long as S2 leads, nobody votes");
  // The task's branch starts asynchronously. An action before that would not count for the task.
  await waitFor(page, () => window.zablab.lab.cursor.branch > 0);
  await button(/^Server 2, leading/i).press("Enter");
  await button("Crash S2").press("Enter");
  await answer("You did it", "Go on");
  await button(/^Server 3, leading/i).waitFor();
  await card.getByRole("link", { name: "Next lesson" }).waitFor();
  await close();
});

test("on a phone all of a question and of a task is in sight", async () => {
  const { page, close } = await lab.open({ route: "#/lesson/zb-3/q2", size: SIZES.phone, language: "zh-CN", theme: "dark", calm: true });
  await page.locator(".lesson").waitFor();
  await skim(page);
  await page.evaluate(() => window.zablab.lab.setSpeed(4));
  const seen = async (what: string): Promise<void> => {
    await page.locator(what).first().waitFor({ timeout: 60_000 });
    expect(await sideways(page, ".tabs")).toEqual([]);
    const hidden = await page.evaluate(() => [...document.querySelectorAll(".lesson .button, .faults button")].flatMap((button) => {
      const { left, top, width, height } = button.getBoundingClientRect();
      if (width === 0) return [];
      const on = document.elementFromPoint(left + width / 2, top + height / 2);
      return button.contains(on) ? [] : [button.textContent];
    }));
    expect(hidden).toEqual([]);
  };
  await seen("[data-answer]");
  await page.locator("[data-answer=own]").tap();
  await seen("[data-on]");
  await page.locator("[data-on]").tap();
  await seen("[data-on]");
  await page.locator("[data-on]").tap();
  await seen("[data-hint]");
  await page.locator("[data-hint]").tap();
  await page.locator("[data-hint]").tap();
  await seen("[data-show]");
  await close();
}, 240_000);
