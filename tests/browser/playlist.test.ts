// A lecturer builds and presents a lecture, sets an assignment, and marks a student's code.
import { readFile } from "node:fs/promises";

import { expect } from "vitest";

import { addressOf } from "../../www/src/teach/playlist/playlist-format";
import { test } from "./fixtures";
import { axeFindings, picture } from "./harness";
import { drop, opened } from "./reader";

// In CI, lecture.test.ts presents a lecture.
test("Page Down and Page Up present a lecture with an own example", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.getByRole("heading", { name: "Ready lectures" }).waitFor();
  await picture(page, "playlist/hub");
  await page.getByRole("button", { name: "New lecture" }).click();
  await page.getByRole("tab", { name: "Scenarios" }).click();
  await page.locator("[type=search]:not(header *)").fill("five-server-election");
  await page.getByRole("tabpanel").getByRole("button").click();
  await page.getByRole("tab", { name: "Your own" }).click();
  await page.getByRole("button", { name: "Build an example" }).click();
  await page.getByRole("button", { name: "Use this example" }).click();
  await page.getByRole("heading", { name: "2 items" }).waitFor();
  await page.getByRole("button", { name: "Remove" }).first().press("Enter");
  await page.locator(":focus", { hasText: "Undo" }).press("Enter");
  await page.getByRole("heading", { name: "2 items" }).waitFor();
  await page.reload();
  await page.getByRole("heading", { name: "2 items" }).waitFor();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "playlist/editor");
  await page.getByRole("button", { name: "Present" }).click();
  await page.getByRole("button", { name: "Start", exact: true }).waitFor();

  /** Returns the item's number and the position of its run, or null while the item is opening. */
  const place = (): Promise<{ at: number; position: number } | null> =>
    page.locator(".playlist-page").evaluate((lecture: HTMLElement) => {
      const at = Number(lecture.dataset["at"]);
      if (lecture.querySelector(".playlist-slide h2")) return { at, position: 0 };
      const isOpen = lecture.querySelector(
        "main:not([hidden]) .playlist-item :is(.playlist-run, [data-story])",
      );
      return isOpen && { at, position: window.zablab.lab.position };
    });
  async function press(key: string): Promise<void> {
    const before = await place();
    await page.keyboard.press(key);
    await expect.poll(place).not.toBeOneOf([before, null]);
  }
  /** Presses a key until the lecture reaches an item, and returns the run's positions on the way. */
  async function walk(key: string, to: number): Promise<number[]> {
    const positions: number[] = [];
    for (let now = await place(); now && now.at !== to; now = await place()) {
      positions.push(now.position);
      await picture(page, `playlist/lecture-${to}-${positions.length}`);
      await press(key);
    }
    return positions;
  }
  await press("PageDown");
  const scenario = await walk("PageDown", 2);
  const own = await walk("PageDown", 3);
  expect(Math.min(scenario.length, own.length)).toBeGreaterThan(2);
  expect(scenario).toEqual([...new Set(scenario)].sort((a, b) => a - b));
  await press("PageUp");
  expect(await walk("PageUp", 1)).toEqual(own.reverse());

  const beforeReload = await place();
  await page.reload();
  await expect.poll(place).toEqual(beforeReload);

  await page.getByRole("button", { name: "Try it" }).click();
  await page.locator("[data-host=s3]:visible").first().click();
  await page.getByText("This is a copy of the run").waitFor();
  await picture(page, "playlist/what-if");
  await page.getByRole("button", { name: /^Crash/ }).click();
  await press("PageDown");
  expect(await walk("PageUp", 0)).toEqual(scenario.reverse());
});

test("the picker has the gallery's filters, and names an injected bug", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  await page.getByRole("button", { name: "New lecture" }).click();
  await page.getByRole("tab", { name: "Scenarios" }).click();
  const offer = (name: string) => page.getByRole("tabpanel").getByRole("button", { name });
  await offer("Can two leaders both commit?").click();
  await offer("All scenarios").click();
  await offer("Split brain").waitFor();
  expect(await offer("Two votes that beat each other").count()).toBe(0);
  await offer("Known bugs").click();
  await offer("Two votes that beat each other").filter({ hasText: "Injected bug" }).click();
  await offer("Stories").click();
  await offer("Zab in ten minutes").click();
  expect(await axeFindings(page)).toEqual([]);
  await picture(page, "playlist/picker");

  const items = page.getByRole("list", { name: "Items" });
  await items.getByRole("button", { name: "Edit" }).last().click();
  await page.getByLabel("Position").selectOption({ index: 0 });
  await expect
    .poll(() => items.locator("small").allInnerTexts())
    .toEqual(["Story · 15 minutes", "Story · 5 minutes", "Injected bug · 4 minutes"]);
});

test("a lecture that was opened from its link is listed after the presentation", async ({
  lab,
}) => {
  const route = addressOf({
    use: "lecture",
    title: "Week 3",
    items: [{ is: "slide", title: "Plan" }],
  });
  const { page } = await lab.open({ calm: true, route });
  await page.getByRole("button", { name: "Exit the presentation" }).click();
  await page.getByRole("link", { name: "Week 3" }).click();
  await page.getByRole("heading", { name: "Edit the lecture" }).waitFor();
});

test("assigning a homework again continues it, or says that it does not", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/learn/teach" });
  const assign = page.getByRole("button", { name: "Assign the homework" }).first();
  const link = () => page.getByRole("link", { name: "Preview" }).getAttribute("href");
  const notice = page.getByText("You have already sent");
  await assign.click();
  await page.getByLabel("Withhold").check();
  await page.locator("[data-key]").waitFor();
  const first = await link();
  expect(await notice.count()).toBe(0);
  await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: "Back up as text" }).click(),
  ]);

  await page.reload();
  await assign.click();
  await notice.filter({ hasText: "This is the same one" }).waitFor();
  expect(await link()).toBe(first);
  await page.getByLabel("Withhold").uncheck();
  await notice.filter({ hasText: "does not continue it" }).waitFor();
  await page.getByLabel("Withhold").check();
  await expect.poll(link).toBe(first);
  await page.getByRole("button", { name: "Make a new key" }).click();
  await notice.filter({ hasText: "does not continue it" }).waitFor();
  await page.getByRole("button", { name: "Use the earlier key" }).click();
  await expect.poll(link).toBe(first);
});

// In CI, marking.test.ts reloads an assignment and marks it.
test("a student's first answer survives a reload, and is marked", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: "Teach", exact: true }).click();
  // The draft begins as a lecture, and its title as a script would.
  await page.getByRole("button", { name: "New lecture" }).click();
  await page.getByLabel("Title").fill("Given the logs, who wins?");
  await page.getByRole("tab", { name: "Problems" }).click();
  await page.locator("[type=search]:not(header *)").fill("newest-wins");
  await page.getByRole("tabpanel").getByRole("button").click();
  await page.getByRole("button", { name: "Assign to students" }).click();
  const saving = page.waitForEvent("download");
  await page.getByRole("dialog").getByRole("button", { name: "Back up as text" }).click();
  const file = await readFile(await (await saving).path());
  // A student opens the assignment's file in the lab.
  await page.goto(`${lab.url}#/lab`);
  await opened(page);
  await drop(page, "assignment.txt", file);
  await page.getByLabel("Student id").fill("ａ 01");
  await page.getByLabel("Name").fill("=李明");
  await page.keyboard.press("Enter");
  await page.locator("[data-answer]").first().waitFor();
  await picture(page, "playlist/question");
  await page.getByLabel("Your reason").fill("zxid更大");
  await page.locator("[data-answer]").first().click();
  const result = await page.getByText("Your first answer:").innerText();
  await page.locator("[data-mode=finished]").waitFor();
  await page.reload();
  await page.locator("[data-mode=finished]").waitFor();
  await expect.poll(() => page.locator("[data-result]").innerText()).toBe(result);
  await expect.poll(() => page.getByLabel("Your reason").isEditable()).toBe(false);
  expect(await axeFindings(page)).toEqual([]);
  await page.getByRole("button", { name: "Finish" }).click();
  const code = await page.getByLabel("Your hand-in code").inputValue();
  const points = /\((\d) of/.exec(result)?.[1];

  await page.goto(`${lab.url}#/learn/mark`);
  await page.getByLabel("Student codes").fill(`李明: ${code.toUpperCase()}\n${code}`);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download CSV" }).click();
  const [, row] = (await readFile(await (await download).path(), "utf8")).split("\r\n");
  expect(row).toMatch(new RegExp(`^"A01","'=李明",${points},1,${points},.*"zxid更大"`));
  expect(await axeFindings(page)).toEqual([]);
});

test("Page Down plays a run's next beat, and waits at its decision", async ({ lab }) => {
  const source = [
    "zablab script 2",
    "given servers 3",
    "start all",
    "run until serving(1) within 5s",
  ].join("\n");
  const route = addressOf({ use: "lecture", title: "", items: [{ is: "run", title: "", source }] });
  const { page } = await lab.open({ route });
  await page.getByRole("button", { name: "Start", exact: true }).click();
  const caption = page.locator(".playlist-caption .narration");
  await caption.waitFor({ state: "attached" });

  // Each caption of a cause is seen while the run plays.
  const seen = await page.evaluateHandle(() => {
    const texts: string[] = [];
    const element = document.querySelector(".playlist-caption") as Element;
    const options = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(element.textContent)).observe(element, options);
    return texts;
  });
  const restingAt = (): Promise<number> =>
    page.evaluate(() => (window.zablab.lab.playing ? -1 : window.zablab.lab.position));
  while (!/switch/.test(await caption.innerText())) {
    const before = await restingAt();
    await page.keyboard.press("PageDown");
    await expect.poll(restingAt, { timeout: 30_000 }).toBeGreaterThan(before);
  }
  expect((await seen.jsonValue()).join()).toContain("sends its vote.");
});
