// What one does with hands on the stage: on whom an act is done, that no message runs away from who chooses it, that a
// finger gets an answer wherever it taps, that clients keep their places, and that nothing on the stage is misread.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { runFor } from "./clock";
import { launch, SIZES, waitFor } from "./harness";
import type { Lab, Reader, Test } from "./harness";
import { mouse, skim, until } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const opened = async (context: Test, reader: Reader = {}): Promise<{ page: Page; close: () => Promise<void> }> => {
  const { page, close } = await lab.open({ greeted: true, ...reader }, context);
  await waitFor(page, () => window.zablab?.lab.picture && window.zablab.lab.status === "ready" && document.querySelector(".faults"));
  return { page, close };
};

const up = (page: Page) => page.evaluate(() => window.zablab.lab.picture?.servers.flatMap(({ sid, up }) => (up ? [sid] : [])));
const act = (name: string): string => `.faults [data-act="${name}"]`;

/** The middle of what is drawn of a message that is under way. */
const messageAt = (page: Page) => page.evaluate(() => {
  const flight = window.zablab.lab.picture?.flights.find(({ lost, held }) => !lost && !held)?.flight;
  const drawn = flight && document.querySelector(`[data-layer=messages] > [data-id="${flight.id}"]`);
  if (!drawn) throw new Error("no message is drawn");
  const { x, y, width, height } = drawn.getBoundingClientRect();
  return { id: flight.id, x: x + width / 2, y: y + height / 2 };
});

test("an act names on whom it is done, and asks once that is left", async (context) => {
  const { page, close } = await opened(context);
  await mouse.pause(page);
  await page.locator("button[data-host=s2]").click();
  expect(await page.locator(`${act("crash")} .target`).innerText()).toBe("S2");
  await page.keyboard.press("Escape");
  await page.locator(`${act("crash")} .target`).waitFor({ state: "detached" });
  await page.locator(act("crash")).click();
  expect(await up(page)).toEqual([1, 2, 3]);
  await page.locator("button[data-host=s1]").click();
  await expect.poll(() => up(page)).toEqual([2, 3]);

  // By keys: the focus has gone on to another server than the one that is selected.
  await page.keyboard.press("2");
  await page.keyboard.press("Tab");
  await page.keyboard.press("x");
  await page.locator(".hint span").waitFor();
  expect(await up(page)).toEqual([2, 3]);
  await page.keyboard.press("Enter");
  await expect.poll(() => up(page)).toEqual([2]);
  await close();
}, 120_000);

test("time stands still while one chooses a message, and then goes on", async (context) => {
  const { page, close } = await opened(context);
  await page.locator(act("hold")).click();
  await waitFor(page, () => window.zablab.lab.waiting);
  expect(await page.locator(".hint").innerText()).toContain("Time stands still");
  const before = await messageAt(page);
  await runFor(page, 1_500);
  expect(await messageAt(page)).toEqual(before);
  await page.mouse.click(before.x, before.y);
  await page.waitForFunction((id) => window.zablab.lab.picture?.flights.some(({ flight, held }) => held && flight.id === id), before.id);
  expect(await page.evaluate(() => window.zablab.lab.playing)).toBe(true);
  await close();
}, 120_000);

test("a finger opens what can be done to a wall and to a message", async (context) => {
  const { page, close } = await opened(context, { size: SIZES.phone });
  await page.evaluate(async () => {
    await window.zablab.lab.act("cut 1 from 2,3");
    window.zablab.lab.pause();
  });
  // The wall stands between S1 and the others.
  const wall = page.locator('.stage [data-about^="wall"]').first();
  const box = await wall.boundingBox();
  if (!box) throw new Error("no wall is drawn");
  await page.touchscreen.tap(box.x + box.width / 2, box.y + box.height / 2);
  await page.locator('.act-menu [data-act="healAll"]').tap();
  await waitFor(page, () => window.zablab.lab.picture?.cuts.length === 0);

  while (!(await page.evaluate(() => window.zablab.lab.picture?.flights.some(({ lost }) => !lost)))) await mouse.forward(page);
  const { id, x, y } = await messageAt(page);
  await page.touchscreen.tap(x, y);
  await page.locator('.act-menu [data-act="hold"]').tap();
  await page.waitForFunction((id) => window.zablab.lab.picture?.flights.some(({ flight, held }) => held && flight.id === id), id);
  await close();
}, 120_000);

test("a client keeps its place, whichever server it goes to", async (context) => {
  const { page, close } = await opened(context);
  const places = new Set<string>();
  const servers = new Set<number | null | undefined>();
  await skim(page);
  await until(page, "the client is connected", ({ clients }) => clients[0] !== null);
  await page.evaluate(() => window.zablab.lab.pause());
  const end = await page.evaluate(() => window.zablab.lab.cursor.position);
  for (let at = 0; at <= end; at += Math.ceil(end / 40)) {
    await page.evaluate((to) => window.zablab.lab.seekPosition(to), at);
    places.add(JSON.stringify(await page.locator("button[data-host=c0], button[data-host=c1]").first().boundingBox()));
    servers.add(await page.evaluate(() => window.zablab.lab.picture?.clients[0]?.server));
  }
  expect(servers.size).toBeGreaterThan(2);
  expect([...places]).toHaveLength(1);
  await close();
}, 120_000);

test("a proposal that a wall stops at once is seen there", async (context) => {
  const { page, close } = await opened(context);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    await lab.open("zablab script 1\ngiven paxos acceptors 3\ngiven paxos proposers 1\ngiven seed 1\n", ["cut P1 from A3", 'P1: propose "v1"']);
    for (let n = 0; n < 20 && !lab.picture?.flights.some(({ lost }) => lost); n += 1) await lab.stepForward();
  });
  const lost = await page.evaluate(() => window.zablab.lab.picture?.flights.find(({ lost }) => lost)?.flight);
  expect(lost).toMatchObject({ kind: "PREPARE", to: "s3" });
  const box = await page.locator(`[data-layer=messages] > [data-id="${lost?.id}"]`).boundingBox();
  const pieces = await Promise.all([11, 1, 2, 3].map((sid) => page.locator(`button[data-host=s${sid}]`).boundingBox()));
  for (const piece of pieces) {
    if (!box || !piece) throw new Error("something is not drawn");
    const apart = box.x > piece.x + piece.width || piece.x > box.x + box.width || box.y > piece.y + piece.height || piece.y > box.y + box.height;
    expect(apart).toBe(true);
  }
  await close();
}, 120_000);

test("on a phone the stage keeps its size, whatever the first card says and whether it is there", async (context) => {
  const { page, close } = await opened(context, { size: SIZES.phone, greeted: false });
  const height = async (): Promise<number | undefined> => (await page.locator(".board").boundingBox())?.height;
  const card = page.locator(".first");
  await card.waitFor();
  const before = await height();
  expect(before).toBeGreaterThan(280);
  await skim(page);
  await page.evaluate(() => window.zablab.lab.pause());
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (!lab.picture?.servers.some(({ up }) => up?.role === "Leading")) await lab.stepForward();
  });
  await card.locator("[data-try]").waitFor();
  expect(await height()).toBe(before);
  await page.evaluate(() => window.zablab.lab.toStart());
  await card.waitFor({ state: "hidden" });
  expect(await height()).toBe(before);
  // Without the acts, which lie under it, there would be nothing to do.
  expect(await page.locator(act("crash")).isVisible()).toBe(true);
  await close();
}, 120_000);

test("nobody who is well is pale while time stands still, and signs of clients are whole", async (context) => {
  const { page, close } = await opened(context, { size: SIZES.phone });
  await skim(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    const script = "zablab script 1\ngiven servers 3\ngiven seed 1\ngiven clients c1 c2\n";
    await lab.open(script, ["start all", "c1: connect 1,2,3", "c2: connect 2,3,1"]);
    lab.pause();
    const go = async (holds: () => boolean | undefined): Promise<void> => { while (!holds()) await lab.stepForward(); };
    await go(() => lab.picture?.clients.every(({ state }) => state === "Connected"));
    await lab.act("c1: lock /lock");
    await lab.act("c2: lock /lock");
    await go(() => lab.picture?.clients.every(({ claims }) => claims.length > 0) && lab.picture.clients.some(({ claims }) => claims[0]?.held));
  });
  await page.locator('[data-about="holds"]').waitFor();
  const pale = await page.evaluate(() => [...document.querySelectorAll(".stage svg [data-of]")]
    .flatMap((one) => (one.closest("[opacity]") ? [one.getAttribute("data-of")] : [])));
  expect(pale).toEqual([]);
  const board = await page.locator(".board").boundingBox();
  for (const sign of await page.locator('[data-about="holds"], [data-about="waits"]').all()) {
    const box = await sign.boundingBox();
    if (!box || !board) throw new Error("something is not drawn");
    expect(box.x).toBeGreaterThanOrEqual(board.x);
    expect(box.x + box.width).toBeLessThanOrEqual(board.x + board.width);
  }
  await close();
}, 120_000);

test("what explains a word does not hide whose it is", async (context) => {
  const { page, close } = await opened(context);
  await skim(page);
  await until(page, "there is a leader", ({ servers }) => servers.some((one) => one?.role === "Leading"));
  await mouse.pause(page);
  for (const sid of [1, 2, 3]) {
    await page.mouse.move(5, 5);
    await page.locator(".card[role=tooltip]").waitFor({ state: "detached" });
    const word = await page.locator(`.stage [data-of=s${sid}] [data-about=role]`).boundingBox();
    if (!word) throw new Error("no word is drawn");
    await page.mouse.move(word.x + word.width / 2, word.y + word.height / 2);
    const card = await page.locator(".card[role=tooltip]").boundingBox();
    const piece = await page.locator(`button[data-host=s${sid}]`).boundingBox();
    if (!card || !piece) throw new Error("something is not drawn");
    const apart = card.x > piece.x + piece.width || piece.x > card.x + card.width || card.y > piece.y + piece.height || piece.y > card.y + card.height;
    expect(apart, `S${sid}`).toBe(true);
  }
  await close();
}, 120_000);
