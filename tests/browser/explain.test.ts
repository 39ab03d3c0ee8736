// Whoever sees a sign finds out what it means, in place: by pointer, keys, finger and ear. And what lies under the hand
// stays there.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { fastForward, runFor } from "./clock";
import { LANGUAGES, launch, SIZES, waitFor } from "./harness";
import type { Lab } from "./harness";
import { opened, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

type Box = { x: number; y: number; width: number; height: number };

const card = (page: Page) => page.locator("[role=tooltip]");
const piece = (sid: number): string => `button[data-host="s${sid}"]`;
const boxOf = async (page: Page, selector: string): Promise<Box> => {
  const box = await page.locator(selector).first().boundingBox();
  if (!box) throw new Error(`${selector} is not drawn`);
  return box;
};
const apart = (a: Box, b: Box): boolean =>
  a.x + a.width <= b.x || b.x + b.width <= a.x || a.y + a.height <= b.y || b.y + b.height <= a.y;

/** Steps on until a message of this kind is under way. */
const until = (page: Page, kind: string): Promise<void> => page.evaluate(async (wanted) => {
  const { lab } = window.zablab;
  const there = (): boolean => lab.picture?.flights.some(({ flight }) => flight.kind === wanted) ?? false;
  for (let n = 0; n < 300 && !there(); n += 1) await lab.stepForward();
  if (!there()) throw new Error(`no ${wanted} ever`);
}, kind);

/** What is said of a sign when the pointer rests on it; the card must not lie on it. */
const explained = async (page: Page, selector: string): Promise<string> => {
  const sign = await boxOf(page, selector);
  await page.mouse.move(4, 4);
  await card(page).waitFor({ state: "detached" });
  await page.mouse.move(sign.x + sign.width / 2, sign.y + sign.height / 2, { steps: 2 });
  await card(page).waitFor();
  expect(apart(await boxOf(page, "[role=tooltip]"), sign), selector).toBe(true);
  return card(page).innerText();
};

test("signs explain themselves to the pointer, to keys and to the ear", async () => {
  const { page, close } = await lab.open({ calm: true });
  await opened(page);
  await until(page, "FOLLOWERINFO");
  await page.locator("#about-s1").waitFor({ state: "attached" });
  expect(await explained(page, ".stage g[data-id]")).toMatch(/^FOLLOWERINFO: S[12] tells S3 that it wants to follow it/);
  expect(await explained(page, '[data-about="slot 2"]')).toMatch(/^S2: /);
  // Before there is an epoch, its number is missing nowhere.
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    const chooses = (): boolean => lab.picture?.servers.some(({ up }) => up?.tray?.of === "promises" && up.tray.epoch === null) ?? false;
    while (!chooses() && lab.stepBack()) await Promise.resolve();
  });
  expect(await page.locator(".stage").innerText()).toContain("told server 3 the last epoch that they accepted: 2 of 3, quorum is 2");
  await until(page, "PROPOSAL");
  expect(await explained(page, '[data-of="s3"] [data-about="last"]')).toBe("e1·1: Transaction 1 of epoch 1, the last one in the log of S3.");
  expect(await explained(page, '[data-about="crown"]')).toMatch(/^Crown: .*S3/);
  expect(await explained(page, piece(1))).toMatch(/^FOLLOWING: S1 takes S3 as its leader/);

  // By keys: a piece with all its signs, then its messages; Escape takes it away and the focus stays.
  await page.mouse.move(4, 4);
  await page.keyboard.press("1");
  await card(page).getByText("Broadcast:").waitFor();
  await page.keyboard.press("ArrowDown");
  await card(page).getByText("PROPOSAL: S3 proposes e1·1.").waitFor();
  await page.keyboard.press("Escape");
  await card(page).waitFor({ state: "detached" });
  expect(await page.evaluate(() => document.activeElement?.getAttribute("data-host"))).toBe("s1");
  const heard = await page.evaluate(() => document.getElementById(document.activeElement?.getAttribute("aria-describedby") ?? "")?.textContent);
  expect(heard).toContain("S1 takes S3 as its leader");
  await close();
});

test("a card stands still while it plays, and says what is true then", async () => {
  const { page, close } = await lab.open({ greeted: true });
  await waitFor(page, () => window.zablab?.lab.playing && document.getElementById("about-s3"));
  await explained(page, piece(3));
  await page.evaluate(() => {
    const watcher = new MutationObserver((all) => {
      for (const { removedNodes } of all) for (const node of removedNodes) if (node instanceof HTMLElement && node.role === "tooltip") document.title = "flickers";
    });
    watcher.observe(document.body, { childList: true, subtree: true });
  });
  await page.evaluate(() => window.zablab.lab.setSpeed(4));
  await fastForward(page, () => window.zablab.lab.picture?.servers[2]?.up?.role === "Leading");
  await card(page).getByText(/^LEADING: /).waitFor();
  expect(await page.title()).not.toBe("flickers");
  await close();
}, 60_000);

test("a finger that stays on a sign has it explained, and does nothing else", async () => {
  const { page, close } = await lab.open({ calm: true, size: SIZES.phone, language: "zh-CN" });
  await opened(page);
  await until(page, "PROPOSAL");
  await page.locator("#about-s3").waitFor({ state: "attached" });
  const { x, y, width, height } = await boxOf(page, piece(3));
  const touch = await page.context().newCDPSession(page);
  await touch.send("Input.dispatchTouchEvent", { type: "touchStart", touchPoints: [{ x: x + width / 2, y: y + height / 2 }] });
  await card(page).getByText("S3给每个写入排定次序").waitFor();
  await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
  await runFor(page, 300);
  expect(await page.evaluate(() => window.zablab.lab.selection)).toBeNull();
  await page.touchscreen.tap(12, 120);
  await card(page).waitFor({ state: "detached" });
  await close();
});

test("marks have names and lead to their moments, votes too, and nothing moves under the hand", async () => {
  const { page, close } = await lab.open({ calm: true });
  await opened(page);
  await until(page, "COMMIT");
  const elected = page.locator('[data-mark="elected"]');
  expect(await elected.getAttribute("aria-label")).toMatch(/^S3 is elected leader, 0\.\d+ s$/);
  await elected.click();
  const at = await page.evaluate(() => window.zablab.lab.marks.find(({ mark }) => mark === "elected")?.position);
  expect((await state(page)).position).toBe(at);
  // The arrows go on from there. With the keys, arrows walk the marks.
  await page.keyboard.press("ArrowRight");
  expect((await state(page)).position).toBeGreaterThan(at ?? Infinity);
  await elected.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  expect(await page.evaluate(() => window.zablab.lab.picture?.frame.mark)).toBe("established");

  // Shift and an arrow are for time on a tab, too.
  await page.locator("#tab-votes").click();
  await page.keyboard.press("Shift+ArrowLeft");
  await waitFor(page, () => window.zablab.lab.picture?.frame.mark === "elected");
  await page.locator("#pane .pick button").first().click();
  const times = (await page.locator("#pane .row .when").allInnerTexts()).map(parseFloat);
  expect(times.length).toBeGreaterThan(2);
  expect(times).toEqual([...times].sort((a, b) => b - a));
  await page.locator("#pane .row").last().click();
  expect((await state(page)).at_us / 1_000_000).toBeCloseTo(times.at(-1) ?? 0, 3);
  await page.getByRole("button", { name: "All", exact: true }).click();
  await page.getByRole("heading", { name: "What each server has heard" }).waitFor();

  const hand = [piece(1), piece(3), '.faults [data-act="crash"]', ".speed select", ".more button"];
  const places = () => Promise.all(hand.map((selector) => boxOf(page, selector)));
  const before = (await places()).map(({ x, width }) => [x, width]);
  const stage = await boxOf(page, piece(3));
  for (const act of ["crash", "cut", "hold"]) {
    await page.locator(`.faults [data-act="${act}"]`).click();
    await page.locator(".hint span").waitFor();
    expect(await boxOf(page, piece(3)), act).toEqual(stage);
    await page.keyboard.press("Escape");
  }
  await page.evaluate(async () => { for (let n = 0; n < 150; n += 1) await window.zablab.lab.stepForward(); });
  expect((await places()).map(({ x, width }) => [x, width])).toEqual(before);
  await close();
}, 60_000);

test("the button in the corner covers no client, and New run offers what runs now", async () => {
  const { page, close } = await lab.open({ calm: true, size: { width: 720, height: 450 } });
  await opened(page);
  for (const kind of ["connect", "PROPOSAL", "connectResponse"]) {
    await until(page, kind);
    expect(apart(await boxOf(page, ".details"), await boxOf(page, 'button[data-host="c1"]')), kind).toBe(true);
  }
  await page.evaluate(() => window.zablab.lab.open("zablab script 1\ngiven paxos acceptors 3\ngiven paxos proposers 1\n"));
  await page.locator(".top .new").click();
  expect(await page.locator('dialog [data-kind="paxos"]').getAttribute("aria-pressed")).toBe("true");
  await close();
});

test.each(LANGUAGES)("the legend has each piece once, with a name and a sentence, in %s", async (language) => {
  const { page, close } = await lab.open({ language, route: "#/pieces" });
  await page.locator("h1").waitFor();
  const entries = await page.locator("main .entry").evaluateAll((all) =>
    all.map((one) => ({ name: one.querySelector(".name")?.textContent ?? "", text: one.querySelector("dd")?.textContent ?? "" })));
  expect(entries.length).toBeGreaterThan(70);
  expect(new Set(entries.map(({ text }) => text)).size).toBe(entries.length);
  for (const { name, text } of entries) {
    expect(`${name} ${text}`).not.toMatch(/pieces\.|packet\.|act\.|[{}]/);
    expect(text).toMatch(/[.。]$/);
  }
  const marks = await page.locator("svg.mark path").evaluateAll((all) => all.map((one) => one.getAttribute("d")));
  expect(new Set(marks).size).toBe(marks.length);
  await close();
});

test("the legend that the help leads to can be used, and left again", async () => {
  const { page, close } = await lab.open();
  await page.locator(".top button[aria-label]").last().click();
  await page.locator('dialog a[href="#/pieces"]').click();
  await page.locator('a[href="#/lab"]:visible').last().click();
  await page.locator("button[data-host=s1]").click();
  expect(await page.locator("dialog").count()).toBe(0);
  await close();
});
