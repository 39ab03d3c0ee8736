// Free play: how it opens, and the controls that stand on the stage.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { freePlayScript } from "../../www/src/engine/model/setups/free-play";
import { fastForward, runFor } from "./clock";
import { acting, lastStep } from "./core";
import { test } from "./fixtures";
import { axeFindings, framesAskedIn, SIZES } from "./harness";
import { button, chooseScenario, opened, skim, state, until } from "./reader";

/** The number of controls in the idle lab of 0.2.0, and the buttons for the rule and for Paxos. */
const CONTROLS_MAX = 37;
const REACH_PX = 150;

async function distance(a: Locator, b: Locator): Promise<number> {
  const [first, second] = [await a.boundingBox(), await b.boundingBox()];
  if (!first || !second) throw new Error("not visible");
  return Math.hypot(
    first.x + first.width / 2 - second.x - second.width / 2,
    first.y + first.height / 2 - second.y - second.height / 2,
  );
}

test("after an election, its line gives the reason, and a click replays it", async ({ lab }) => {
  const { page } = await lab.open({ route: "#/lab", size: { width: 1366, height: 768 } });
  const why = button(page, /^S2 wins the election.*lower id/);
  const crash = async (host: string): Promise<void> => {
    await page.locator(`button[data-host=${host}]`).click();
    await button(page, "Crash").click();
  };
  await button(page, "Write pink").waitFor();
  expect(await why.count()).toBe(0);

  await skim(page);
  await crash("s3");
  await until(page, "S2 leads", ({ servers }) => servers[1]?.role === "Leading");
  await fastForward(page, () => window.zablab.lab.resting);
  const end = await page.evaluate(() => window.zablab.lab.position);
  await why.click();
  await page.locator(".narration .text", { hasText: "S1 switches its vote to S2" }).waitFor();
  await fastForward(page, () => window.zablab.lab.resting);
  expect(await page.evaluate(() => window.zablab.lab.position)).toBe(end);

  await crash("s1");
  await page.locator("[data-transcript]", { hasText: "S1 crashes" }).waitFor();
  expect(await why.count()).toBe(1);
});

test("free play opens calm, suggests what to try, and rests after each action", async ({ lab }) => {
  const { page } = await lab.open({ route: "#/lab", size: { width: 1366, height: 768 } });
  await page.getByText("pick a color beside C1").waitFor();
  await page.locator("[data-row]").first().waitFor();
  await button(page, "Write pink").waitFor();
  const start = await state(page);
  expect(start.servers.map((server) => server?.phase)).toEqual(Array(3).fill("Broadcast"));
  await expect.poll(() => framesAskedIn(page, 200)).toBe(0);
  const controls = page.locator("button, a[href], input, [role=slider], [role=separator]");
  expect(await controls.filter({ visible: true }).count()).toBeLessThanOrEqual(CONTROLS_MAX);
  expect(await axeFindings(page)).toEqual([]);

  await skim(page);
  await button(page, "Write pink").click();
  await until(page, "the write has its reply", ({ results }) => results.includes("set OK"));
  await fastForward(page, () => window.zablab.lab.resting);
  await page.getByText("select the leader, and crash it").waitFor();

  await page.locator("[data-host=s3]").click();
  await button(page, "Crash").click();
  await fastForward(
    page,
    () => window.zablab.lab.resting && !window.zablab.lab.picture?.servers[2]?.up,
  );
  await runFor(page, 1000);
  const end = await state(page);
  expect(end.servers.map((server) => server?.role)).toEqual(["Following", "Leading", undefined]);
  expect(end.at_us - start.at_us).toBeLessThan(10e6);

  await chooseScenario(page, "Leader election");
  await page.locator("[data-pane=tally], [data-pane=comparison]").waitFor();
});

test.for(["desktop", "phone"] as const)(
  "on a %s, hosts are added on the stage, and each has its actions within reach",
  async (size, { lab }) => {
    const { page } = await lab.open({ calm: true, route: "#/lab", size: SIZES[size] });
    await opened(page);
    const change = async (name: RegExp): Promise<void> => {
      if (size === "phone") await button(page, "Add or remove hosts").click();
      await page.getByRole(size === "phone" ? "menuitem" : "button", { name }).click();
    };
    const expectHosts = async (servers: number, clients: number): Promise<void> => {
      await expect.poll(() => page.locator("[data-host]").count()).toBe(servers + clients);
      expect((await state(page)).servers).toHaveLength(servers);
    };
    const expectActionsInReach = async (servers: number): Promise<void> => {
      for (let sid = 1; sid <= servers; sid += 1) {
        const piece = page.locator(`[data-host=s${sid}]`);
        await piece.click();
        await page.getByRole("toolbar", { name: `S${sid}` }).waitFor();
        await expect.poll(() => distance(piece, button(page, "Crash"))).toBeLessThan(REACH_PX);
        await page.keyboard.press("Escape");
      }
      const colors = await distance(
        page.locator("[data-host=c1]"),
        button(page, "Write lime").first(),
      );
      expect(colors).toBeLessThan(REACH_PX);
    };

    await expectActionsInReach(3);
    await acting(page, () => change(/^Add a client/));
    expect(await lastStep(page)).toMatch(/^c2: connect 2,3,1/);
    await change(/^Add a server/);
    await expectHosts(4, 2);
    await change(/^Add a server/);
    await expectHosts(5, 2);
    await button(page, "Back to my run").click();
    await expectHosts(3, 2);
    await change(/^Add a server/);
    await expectHosts(4, 2);
    await change(/^Add a server/);
    await expectHosts(5, 2);
    await acting(page, () => button(page, "Write pink").first().click());
    await expectActionsInReach(5);
    await change(/^Remove a client/);
    await expectHosts(5, 1);

    await acting(page, () => button(page, "Write lime").press("Enter"));
    expect(await lastStep(page)).toBe('c1: set "/color" "lime"');
  },
);

/** The width of a server's piece, without the timer ring that its button includes. */
const pieceWidth = (page: Page, host: string): Promise<number> =>
  page
    .locator(`[data-item=${host}] > g > g:first-child`)
    .evaluate((piece) => piece.getBoundingClientRect().width);

test.for([
  { width: 1366, height: 768, clients: 2, least: 68 },
  { width: 390, height: 664, clients: 1, least: 44 },
])(
  "at $width by $height, five servers are a ring of pieces of $least px",
  async ({ width, height, clients, least }, { lab }) => {
    const { page } = await lab.open({ calm: true, route: "#/lab", size: { width, height } });
    await opened(page);
    const script = freePlayScript({ servers: 5, clients });
    await page.evaluate((script) => window.zablab.lab.opener.openAtRest(script), script);
    await expect.poll(() => page.locator("[data-row]").count()).toBe(5);

    expect(await page.locator("[data-stage]").getAttribute("data-stage")).toBe("ring");
    expect(await pieceWidth(page, "s1")).toBeGreaterThanOrEqual(least);
    expect(await button(page, "Write pink").count()).toBe(clients);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
  },
);

test("on a low phone, the transcript, the rule and the whole logs are one tap away", async ({
  lab,
}) => {
  const size = { width: 390, height: 664 };
  const { page } = await lab.open({ calm: true, route: "#/lab", size });
  await opened(page);
  await button(page, "Show the transcript").waitFor();
  expect(await axeFindings(page, { within: "[data-band]" })).toEqual([]);

  await button(page, "Show the transcript").click();
  await page.getByText("What follows is listed here").waitFor();
  await button(page, "Show the logs").click();

  await button(page, "Show the rule").click();
  await page.locator("[data-pane=rule]").waitFor();
  await button(page, "Hide the rule").click();

  await button(page, "Show the transcript").waitFor();
  await page.locator("[data-row=s1]").click();
  await page.getByRole("tab", { name: "Logs", selected: true }).waitFor();
});
