// The bars around the stage: what one aims at stands still, what one needs is in sight, and nobody is told of keys that he
// does not have.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { axeFindings, launch, SIZES, waitFor } from "./harness";
import type { Lab } from "./harness";
import { opened, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const MOMENTS = 40;
const goOn = (page: Page): Promise<void> =>
  page.evaluate(async (count) => { for (let n = 0; n < count; n += 1) await window.zablab.lab.stepForward(); }, MOMENTS);

/** Where each mark is, from the left. */
const marks = (page: Page): Promise<number[]> =>
  page.locator(".marks .mark").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().x));

test("marks stand still while one aims at them, by pointer or by keys", async () => {
  const { page, close } = await lab.open({ calm: true });
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (lab.picture?.frame.mark !== "elected") await lab.stepForward({ chapter: true });
  });
  const mark = page.locator('[data-mark="elected"]');
  const away = async (): Promise<void> => page.mouse.move(4, 4);
  for (const aim of [() => mark.hover(), async () => { await page.keyboard.press("Tab"); await mark.focus(); }]) {
    await away();
    await aim();
    const before = await marks(page);
    await goOn(page);
    expect((await marks(page)).slice(0, before.length)).toEqual(before);
    // They were only kept: there is more to show by now.
    await away();
    await page.evaluate(() => { if (document.activeElement instanceof HTMLElement) document.activeElement.blur(); });
    expect((await marks(page))[0]).toBeLessThan(before[0] ?? 0);
  }
  await close();
}, 60_000);

test("of many branches the present one is in sight", async () => {
  const { page, close } = await lab.open({ calm: true, size: SIZES.phone });
  await opened(page);
  const isSeen = (): Promise<boolean> => page.evaluate(() => {
    const row = document.querySelector(".lanes")?.getBoundingClientRect();
    const one = document.querySelector(".lanes [aria-pressed=true]")?.getBoundingClientRect();
    return row !== undefined && one !== undefined && one.left >= row.left && one.right <= row.right;
  });
  for (let n = 0; n < 6; n += 1) {
    await page.evaluate(async () => {
      const { lab } = window.zablab;
      await lab.stepForward();
      await lab.stepForward();
      lab.stepBack();
      await lab.act("cut 1 from 2");
    });
    expect(await isSeen(), `branch ${n}`).toBe(true);
  }
  expect((await state(page)).branches).toBeGreaterThan(4);
  // The one before it, and the one after it, can be reached with a finger.
  await page.evaluate(() => window.zablab.lab.switchBranch(3));
  expect(await isSeen()).toBe(true);
  const beside = await page.evaluate(() => {
    const row = document.querySelector(".lanes")?.getBoundingClientRect();
    const seen = (lane: Element | null | undefined): number => {
      const box = lane?.getBoundingClientRect();
      return box && row ? Math.min(box.right, row.right) - Math.max(box.left, row.left) : 0;
    };
    const one = document.querySelector(".lanes [aria-pressed=true]");
    return [seen(one?.previousElementSibling), seen(one?.nextElementSibling)];
  });
  for (const width of beside) expect(width).toBeGreaterThanOrEqual(40);
  await page.evaluate(() => window.zablab.lab.switchBranch(0));
  expect(await isSeen()).toBe(true);
  await close();
}, 60_000);

test.each([["phone", SIZES.phone], ["tablet", SIZES.tablet]] as const)("on a %s every act is in sight", async (width, size) => {
  const { page, close } = await lab.open({ calm: true, size });
  await opened(page);
  // On a phone the card of the first minute lies where the acts are.
  await page.locator(width === "tablet" ? ".details" : ".first .close").click();
  const buttons = page.locator(".faults .button");
  const edge = width === "tablet" ? (await page.locator(".inspector").boundingBox())?.x ?? 0 : size.width;
  await buttons.first().waitFor();
  expect(await buttons.count()).toBe(11);
  for (const box of await buttons.evaluateAll((all) => all.map((one) => [one.getBoundingClientRect().right, one.scrollWidth - one.clientWidth]))) {
    expect(box[0]).toBeLessThanOrEqual(edge);
    expect(box[1]).toBe(0);
  }
  await page.evaluate(() => window.zablab.lab.act("cut 1 from 2"));
  await page.locator('[data-act="healAll"]').click();
  await waitFor(page, () => window.zablab.lab.picture?.cuts.length === 0);
  await close();
}, 60_000);

test("on a phone a write is sent from where it is asked for, and what one does covers nothing", async () => {
  const { page, close } = await lab.open({ calm: true, size: SIZES.phone });
  await opened(page);
  await page.locator(".first .close").tap();
  await page.locator('.faults [data-act="crash"]').tap();
  const hint = await page.locator(".hint").boundingBox();
  const bar = await page.locator(".faults").boundingBox();
  expect((hint?.y ?? 0) + (hint?.height ?? 0)).toBeLessThanOrEqual(bar?.y ?? 0);
  await page.locator(".hint button").tap();
  await page.evaluate(async () => { while (window.zablab.lab.picture?.clients[0]?.state !== "Connected") await window.zablab.lab.stepForward(); });

  await page.locator('.faults [data-act="write"]').tap();
  const send = page.locator("form[data-client] [type=submit]").first();
  await send.waitFor();
  const box = await send.boundingBox();
  expect((box?.y ?? 0) + (box?.height ?? SIZES.phone.height)).toBeLessThanOrEqual(SIZES.phone.height);
  await page.locator("form[data-client] [name=path]").first().fill("/a");
  await send.tap();
  await page.locator('.inspector[data-sheet="0"]').waitFor();
  await close();
}, 60_000);

/** The parts of the page from top to bottom, as far as they are shown: how much each lies over the one before. */
const overlaps = (page: Page): Promise<string[]> => page.evaluate(() => {
  const parts = ["board", "telling", "place", "faults", "inspector", "time"].flatMap((name) => {
    const box = document.querySelector(`.${name}`)?.getBoundingClientRect();
    return box && box.height > 0 ? [{ name, top: box.top, bottom: box.bottom }] : [];
  }).sort((a, b) => a.top - b.top);
  return parts.flatMap(({ name, top }, index) => {
    const before = parts[index - 1];
    return before && before.bottom > top + 1 ? [`${before.name} under ${name}: ${Math.round(before.bottom - top)} px`] : [];
  });
});

test("on a short phone nothing lies on anything else, and no button moves when the first card is closed", async () => {
  const { page, close } = await lab.open({ calm: true, size: { width: 360, height: 640 } });
  await opened(page);
  const buttons = (): Promise<number[]> => page.locator(".time button").evaluateAll((all) => all.map((one) => one.getBoundingClientRect().y));
  await page.locator(".first").waitFor();
  expect(await overlaps(page)).toEqual([]);
  const before = await buttons();
  await page.locator(".first .close").tap();
  await page.locator(".faults").waitFor();
  expect(await overlaps(page)).toEqual([]);
  expect(await buttons()).toEqual(before);

  // On whom an act is done is written beside its sign.
  await page.evaluate(() => window.zablab.lab.select({ kind: "way", a: "s1", b: "s2" }));
  const name = await page.locator('[data-act="cut"] .target').boundingBox();
  const sign = await page.locator('[data-act="cut"] svg').boundingBox();
  expect((name?.y ?? 0) + (name?.height ?? 0)).toBeLessThanOrEqual((sign?.y ?? 0) + 2);
  await close();
}, 60_000);

test("keys are told of where there are some", async () => {
  const { page, close } = await lab.open({ calm: true, size: SIZES.phone });
  await opened(page);
  await page.locator(".first .close").tap();
  await page.locator('.faults [data-act="cut"]').tap();
  await page.locator(".hint button").waitFor();
  expect(await page.locator(".hint").innerText()).not.toContain("Esc");
  expect(await axeFindings(page, { within: ".hands" })).toEqual([]);
  await page.locator(".hint button").tap();
  expect(await page.locator('.faults [data-act="cut"]').getAttribute("aria-pressed")).toBe("false");
  await page.locator(".top .help").tap();
  await page.locator("dialog").waitFor();
  expect(await page.locator("dialog kbd").count()).toBe(0);
  await page.locator("dialog .head button").tap();
  // Somebody has plugged one in.
  await page.keyboard.press("c");
  await page.locator(".hint kbd").waitFor();
  await page.keyboard.press("?");
  await expect.poll(() => page.locator("dialog kbd").count()).toBeGreaterThan(20);
  await close();
}, 60_000);

test("a silence that is leapt over is told, with its length", async () => {
  const { page, close } = await lab.open({ calm: true });
  await opened(page);
  const before = await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (lab.picture?.clients[0]?.state !== "Connected") await lab.stepForward();
    return lab.picture.at_us;
  });
  expect(await page.locator(".leapt").count()).toBe(0);
  await page.evaluate(() => window.zablab.lab.stepForward());
  const text = (await page.locator(".leapt").innerText()).trim();
  expect(parseInt(text, 10)).toBe(Math.round(((await state(page)).at_us - before) / 1_000_000));
  expect(text).toMatch(/^\d+ s with nothing to tell/);
  await close();
}, 60_000);
