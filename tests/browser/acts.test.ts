// What comes of acts: each leads somewhere, takes nothing away without a word, and is shown and told
// as what it is. By mouse, in the built page; all at the same time, as they mostly wait for the story.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { fastForward, runUntil } from "./clock";
import { launch, waitFor } from "./harness";
import type { Lab, Test } from "./harness";
import { mouse, pictureText, saved, skim, until } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

/** The name of a connection, of one of its ways, or of a message there. */
const INNER = /\b\d+[ao]\b/;

const opened = async (context: Test, route = ""): Promise<{ page: Page; close: () => Promise<void> }> => {
  const { page, close } = await lab.open({ route, greeted: true }, context);
  await waitFor(page, () => Boolean(window.zablab?.lab.picture));
  await page.locator(".speed select").selectOption("4");
  await skim(page);
  return { page, close };
};

/** Waits until C1 is connected and all that came of it has arrived. */
const settled = (page: Page) => until(page, "C1 is at rest", ({ clients, flights }) => clients[0] !== null && flights.length === 0);

const beginPaxos = async (page: Page, preset: string): Promise<void> => {
  await page.locator(".top button.new").click();
  await page.locator('dialog [data-kind="paxos"]').click();
  await page.locator(`dialog input[value="${preset}"]`).check();
  await page.locator("dialog button.primary").click();
  await waitFor(page, () => window.zablab.lab.picture?.servers[0]?.paxos !== undefined);
};

/** Waits until nothing more happens and so many know what is chosen: who, and how many messages hang. */
const chosen = async (page: Page, count: number): Promise<{ learned: string[]; under_way: number }> => {
  const look = (page: Page) => page.evaluate(() => {
    const { servers = [], flights = [] } = window.zablab.lab.picture ?? {};
    const learned = servers.flatMap(({ paxos }) => (paxos?.up?.learned ? [`${paxos.name} ${paxos.up.learned}`] : []));
    return { learned, under_way: flights.length, resting: window.zablab.lab.resting };
  });
  await runUntil(page, async () => {
    const { resting, learned } = await look(page);
    return resting && learned.length === count;
  });
  const { learned, under_way } = await look(page);
  return { learned, under_way };
};

test.concurrent("Paxos by hand comes to a value, phase by phase", async (context) => {
  const { page, close } = await opened(context);
  await beginPaxos(page, "quiet");
  await page.locator('button[data-host="s11"]').click();
  await page.locator('#pane [data-verb="prepare"]').click();
  await page.locator("#pane form button[type=submit]").click();
  await mouse.play(page);
  expect(await chosen(page, 0)).toEqual({ learned: [], under_way: 0 });
  await page.locator("#pane").getByRole("button", { name: "Accept" }).click();
  expect(await chosen(page, 2)).toEqual({ learned: ["P1 v1", "L1 v1"], under_way: 0 });
  await close();
}, 240_000);

test.concurrent("two that compete behind walls come to one value, and all of them know it", async (context) => {
  const { page, close } = await opened(context);
  await beginPaxos(page, "walls");
  const { learned, under_way } = await chosen(page, 3);
  expect(learned.map((one) => one.split(" ")[0])).toEqual(["P1", "P2", "L1"]);
  expect(new Set(learned.map((one) => one.split(" ")[1])).size).toBe(1);
  expect(under_way).toBe(0);
  await close();
}, 240_000);

test.concurrent("a message at a wall looks the same while it plays and later", async (context) => {
  const { page, close } = await opened(context);
  await settled(page);
  await page.evaluate(() => window.zablab.lab.act("cut 1 from 3"));
  await mouse.play(page);
  await until(page, "S1 looks for a leader", ({ servers }) => servers[0]?.role === "Looking");
  await fastForward(page, () => window.zablab.lab.picture?.flights.some(({ cut }) => cut));
  await mouse.pause(page);
  const { position } = await page.evaluate(() => window.zablab.lab.cursor);
  await page.evaluate((at) => window.zablab.lab.seekPosition(at), position);
  const before = await pictureText(page);
  // By now the sender has given the connection up.
  await mouse.play(page);
  await until(page, "it is lost", ({ at_us }) => at_us > JSON.parse(before).at_us + 40_000_000);
  await page.evaluate((at) => { window.zablab.lab.pause(); window.zablab.lab.seekPosition(at); }, position);
  expect(await pictureText(page)).toBe(before);
  await close();
}, 240_000);

test.concurrent("the silence of a held message takes its time, and is told without inner names", async (context) => {
  const { page, close } = await opened(context);
  await settled(page);
  // Also where it rests: an act would let it go on from there, past what is looked for.
  await page.evaluate(() => { window.zablab.lab.pause(); });
  await page.evaluate(() => window.zablab.lab.act('c1: create /a "x"'));
  const toS1 = (): string | undefined =>
    window.zablab.lab.picture?.flights.find(({ flight }) => flight.kind === "PROPOSAL" && flight.to === "s1")?.flight.id;
  while (!(await page.evaluate(toS1))) await mouse.forward(page);
  await page.evaluate((id) => window.zablab.lab.step(`hold ${id}`), await page.evaluate(toS1));
  expect(await page.locator(".narration").textContent()).toContain("You hold the message PROPOSAL e1·2 S3→S1");

  // Until C1 gives up, seconds pass in which nothing is told: as many for the reader.
  const now = () => page.evaluate(() => {
    const { storyNow, picture, cursor: { position } } = window.zablab.lab;
    return { position, story: storyNow, ms: (picture?.at_us ?? 0) / 1000, client: picture?.clients[0]?.state };
  });
  let before = await now();
  let after = before;
  for (let n = 0; n < 12 && after.client === "Connected"; n += 1) {
    before = after;
    await mouse.forward(page);
    // The story may grow before the step is there.
    await context.expect.poll(async () => (await now()).position).not.toBe(before.position);
    after = await now();
  }
  expect(after.client).not.toBe("Connected");
  expect(after.ms - before.ms).toBeGreaterThan(3_000);
  expect(after.story - before.story).toBeCloseTo(after.ms - before.ms, 0);

  // An act in the past begins a branch: its name says what was done, and to what.
  await mouse.back(page);
  await page.evaluate(() => window.zablab.lab.step(`lose ${window.zablab.lab.picture?.flights.find(({ held }) => held)?.flight.id}`));
  await context.expect.poll(() => page.locator(".lanes").textContent()).toContain("b1 Drop P e1·2 S3→S1");
  expect(await page.locator("body").innerText()).not.toMatch(INNER);
  await close();
}, 240_000);

test.concurrent("what is lost is called by what it is", async (context) => {
  const { page, close } = await opened(context);
  await settled(page);
  await page.evaluate(async () => {
    window.zablab.lab.showHeartbeats = true;
    await window.zablab.lab.act("cut 1 from 3");
  });
  await mouse.play(page);
  const told = (): boolean => document.querySelector("#pane")?.textContent?.includes("is lost") ?? false;
  await fastForward(page, told);
  expect(await page.locator("body").innerText()).not.toMatch(INNER);
  await close();
}, 240_000);

/** What is the case at the cursor. How far time and messages are on their way from there depends on how one came. */
const facts = (page: Page): Promise<string> => page.evaluate(() => {
  const { cursor, picture } = window.zablab.lab;
  const flights = picture?.flights.map(({ flight, cut, held }) => ({ flight, cut, held }));
  return JSON.stringify([cursor.branch, cursor.position, picture?.servers, picture?.clients, flights]);
});

test.concurrent("a new run keeps the way back to the one before, also after a reload", async (context) => {
  const { page, close } = await opened(context);
  await settled(page);
  await mouse.pause(page);
  await mouse.back(page);
  await mouse.crash(page, 2);
  await until(page, "S2 is down", ({ servers }) => servers[1] === null);
  const first = await facts(page);
  const lanes = await page.locator(".lanes .lane:not(.left)").allTextContents();
  const way = page.locator(".lanes .left");
  expect(await way.count()).toBe(0);

  await mouse.beginLate(page);
  await way.waitFor();
  // Whatever is done to the new one.
  await mouse.start(page, 3);
  await until(page, "S3 is up", ({ servers }) => servers[2] !== null);
  await mouse.pause(page);
  const second = await facts(page);
  await way.click();
  await context.expect.poll(() => facts(page)).toBe(first);
  expect(await page.locator(".lanes .lane:not(.left)").allTextContents()).toEqual(lanes);
  await way.click();
  await context.expect.poll(() => facts(page)).toBe(second);

  await saved(page);
  await page.reload();
  await way.click();
  await context.expect.poll(() => facts(page)).toBe(first);
  await close();
}, 240_000);

test.concurrent("a damaged link says so, and a lab opens all the same", async (context) => {
  const first = await opened(context);
  const link = await first.page.evaluate(async () => (await window.zablab.lab.exportAs("zlab"))?.text ?? "");
  await first.close();
  for (const damaged of [link.slice(0, -25), `${link.slice(0, 40)}${link.slice(41)}`, "#/lab/z1.nothing"]) {
    const { page, close } = await opened(context, damaged);
    expect(await page.locator(".problem").textContent()).toContain("This link is cut off or damaged");
    await until(page, "a new run plays", ({ position }) => position > 5);
    await page.locator(".problem button").click();
    await page.locator(".problem").waitFor({ state: "detached" });
    await close();
  }
}, 240_000);
