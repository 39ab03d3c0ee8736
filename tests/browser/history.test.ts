// Nothing that the user does in the lab is lost, and a save that fails is shown.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import { picture } from "./harness";
import { button, download, opened, saved, state } from "./reader";
import { en } from "./wording";

/** Makes the browser refuse every further write, as a full storage does. */
function fillStorage(): void {
  Storage.prototype.setItem = () => {
    throw new DOMException("full", "QuotaExceededError");
  };
}

const storageNotice = (page: Page) =>
  page.getByRole("alert").filter({ hasText: en("storage.refused") });

async function openGifStops(page: Page) {
  await button(page, en("header.share")).click();
  await button(page, en("share.gif")).click();
  return page.locator("[data-stops] input");
}

test("every click on the ensemble's size counts while the simulator loads", async ({ lab }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const { page } = await lab.open({
    calm: true,
    route: "#/lab",
    prepare: async (page) => {
      await page.context().route("**/*.wasm", async (route) => {
        await released;
        await route.continue();
      });
    },
  });
  await page.getByRole("button", { name: en("size.servers.button") }).dblclick();
  await button(page, en("size.clients.add")).dblclick();
  release();
  await expect
    .poll(async () => {
      const { servers, clients } = await state(page);
      return [servers.length, clients.length];
    })
    .toEqual([5, 3]);
});

test("an action and a dropped stop survive a reload that follows at once", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await opened(page);
  await saved(page);
  const reloaded = page.waitForEvent("load");
  await page.evaluate(() => {
    void window.zablab.lab.edits.act("crash 3").then(() => window.location.reload());
  });
  await reloaded;
  await opened(page);
  expect((await state(page)).servers[2]).toBeNull();

  await page.evaluate(() => window.zablab.lab.player.runUntilQuiet());
  const stops = await openGifStops(page);
  await stops.nth(1).uncheck();
  const checks = () =>
    stops.evaluateAll((inputs: HTMLInputElement[]) => inputs.map(({ checked }) => checked));
  const chosen = await checks();
  await page.reload();
  await opened(page);
  await openGifStops(page);
  await expect.poll(checks).toEqual(chosen);
});

test("a refused save is shown in the lab, in a lesson and in marking", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  const notice = storageNotice(page);

  async function expectNoticeAfter(name: string, work: () => Promise<unknown>): Promise<void> {
    expect(await notice.count()).toBe(0);
    await page.evaluate(fillStorage);
    await work();
    await notice.waitFor();
    await picture(page, `history-unsaved-${name}`);
  }

  async function visit(route: string): Promise<void> {
    await page.goto(lab.url + route);
    await page.reload();
  }

  await opened(page);
  await saved(page);
  await expectNoticeAfter("lab", () => page.evaluate(() => window.zablab.lab.edits.act("crash 3")));

  await visit("#/lesson/write-path/practice/1");
  const answer = page.locator("[data-answer]").first();
  await answer.waitFor();
  await expectNoticeAfter("lesson", () => answer.click());

  await visit("#/learn/mark");
  const codes = page.getByRole("textbox").first();
  await codes.waitFor();
  await expectNoticeAfter("marking", () => codes.fill("a code"));
});

test("a long name stays inside an exported picture", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await opened(page);
  await page.evaluate(() => window.zablab.lab.edits.act(`c1: create /${"Щ".repeat(400)} "a\\nb"`));
  await button(page, en("header.share")).click();
  const svg = (await download(page, en("share.svg"))).toString();

  const overflows = await page.evaluate((svg) => {
    const holder = document.body.appendChild(document.createElement("div"));
    holder.innerHTML = svg;
    const width = holder.querySelector("svg")?.width.baseVal.value ?? 0;
    return [...holder.querySelectorAll<SVGTextElement>(":scope > svg > text")]
      .filter((line) => line.textContent.includes("Щ"))
      .map((line) => line.getBBox().x + line.getBBox().width > width);
  }, svg);
  expect(new Set(overflows)).toEqual(new Set([false]));
});
