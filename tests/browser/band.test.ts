// The stage, the caption and the band: that they show one step, fit a laptop, and never move.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { sweepOf } from "../../www/tests/support/part";
import { Dice } from "../../www/tests/support/wander";
import { freePlayScript } from "../../www/src/engine/model/setups/free-play";
import { METRICS } from "../../www/src/stage/ensemble/layout/sizes";
import { prepare, reach } from "./core";
import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { opened } from "./reader";

const LAPTOP = { width: 1366, height: 768 };
const FRAMES_PER_ACTION = 40;

/** Runs in the page. Returns how the painted frame differs from the step at the cursor. */
function disagreements(): string[] {
  const picture = window.zablab.lab.stepPicture;
  if (!picture) return ["no picture"];
  const found: string[] = [];
  const textOf = (selector: string): string =>
    [...document.querySelectorAll(`${selector} :is(text, h2)`)]
      .map((element) => element.textContent)
      .join("|");
  const expectIn = (selector: string, wanted: string): void => {
    const text = textOf(selector);
    if (!text.includes(wanted)) found.push(`${selector} shows ${text} instead of ${wanted}`);
  };

  const at = document.querySelector("p[data-at]")?.getAttribute("data-at");
  if (at !== String(picture.narrated?.position)) found.push(`the caption is at step ${at}`);
  for (const { sid, up, log } of picture.servers) {
    // In a crowded cell of a larger ring, only the shape of the piece says the role.
    const hasRoleWord = /LOOKING|FOLLOWING|LEADING|DOWN/.test(textOf(`[data-item=s${sid}]`));
    if (hasRoleWord || picture.servers.length <= 3)
      expectIn(`[data-item=s${sid}]`, up?.role.toUpperCase() ?? "DOWN");
    if (up?.role === "Looking" && up.vote) expectIn(`[data-item=s${sid}]`, `S${up.vote.leader}`);
    const last = log.at(-1)?.zxid;
    if (last?.counter) expectIn(`[data-row=s${sid}]`, `${last.epoch}:${last.counter}`);
  }
  const committed = picture.ensemble?.last_committed;
  if (committed) expectIn("[data-item=key]", `last commit ${committed.epoch}:${committed.counter}`);

  const tally = textOf("[data-pane=tally]");
  const trays = picture.servers.filter(({ up }) => up?.tray);
  const atStep = (difference: string): string => `step ${picture.cursor.position}: ${difference}`;
  if (tally.includes("in its last election")) return found.map(atStep);
  const cards = document.querySelectorAll("[data-pane]:not([data-pane=logs], [data-pane=rule])");
  if (cards.length > 1) found.push(`the band has ${cards.length} cards`);
  // A line of the transcript keeps the evidence of its deciding step.
  if (picture.line ?? picture.isAtRest) return found.map(atStep);
  const isLeaderWaiting = trays.some(({ up }) => up?.role === "Leading");
  if (isLeaderWaiting && cards.length === 0) found.push("the band has no card");
  const tray = trays.find(({ sid }) => new RegExp(`(at|by|with) S${sid}`).test(tally))?.up?.tray;
  if (tally && !tray) found.push(`no server has the tally ${tally}`);
  if (tray) expectIn("[data-pane=tally]", `has ${tray.have}, needs ${tray.need}`);
  if (tray?.candidate) expectIn("[data-pane=tally]", `Votes for S${tray.candidate},`);
  return found.map(atStep);
}

function randomAction(dice: Dice, servers: number, down: Set<number>): string {
  const sid = dice.below(2) === 0 ? servers : 1 + dice.below(servers);
  const kind = dice.one(["write", "toggle", "toggle", "isolate", "heal"] as const);
  if (kind === "write") return `c1: set /color "${dice.one(["cyan", "pink", "lime"])}"`;
  if (kind === "isolate") return `isolate ${sid}`;
  if (kind === "heal") return "heal";
  if (down.delete(sid)) return `start ${sid}`;
  down.add(sid);
  return `crash ${sid}`;
}

test("on random runs, the stage, the caption and the band agree in every frame", async ({
  lab,
}) => {
  const { page } = await lab.open({ route: "#/lab", size: LAPTOP });
  await page.locator("[data-row]").first().waitFor();
  await page.getByRole("button", { name: "Show the rule" }).click();
  await page.evaluate(`window.disagreements = ${String(disagreements)}`);
  const shown = new Set<string>();
  for (const seed of sweepOf({ short: [1, 2], whole: [1, 2, 3] })) {
    const dice = new Dice(seed);
    const servers = seed === 1 ? 3 : 5;
    const down = new Set([servers]);
    const actions = Array.from({ length: 3 }, () => randomAction(dice, servers, down));
    const run = {
      script: freePlayScript({ servers, clients: 1 }),
      actions: [`crash ${servers}`, ...actions],
      byBeat: seed !== 2,
      frames: FRAMES_PER_ACTION,
    };
    const { found, panes } = await page.evaluate(async ({ script, actions, byBeat, frames }) => {
      const { lab } = window.zablab;
      const check = Reflect.get(window, "disagreements") as () => string[];
      lab.player.configure({ byBeat, readingTime: () => 0 });
      lab.player.setSpeed(byBeat ? 1 : 4);
      await lab.opener.openAtRest(script);
      window.clock.isManual = true;
      const found: string[] = [];
      const panes: string[] = [];
      for (const line of actions) {
        await lab.edits.act(line);
        for (let frame = 0; frame < frames; frame += 1) {
          // This resumes after the lab's own callback for the frame, and before the frame is painted.
          await window.clock.tick(80);
          found.push(...check());
          for (const pane of document.querySelectorAll<HTMLElement>("[data-pane]"))
            panes.push(pane.dataset["pane"] ?? "");
        }
      }
      window.clock.isManual = false;
      return { found, panes };
    }, run);
    expect(found, `seed ${seed}: ${run.actions.join(", ")}`).toEqual([]);
    for (const pane of panes) shown.add(pane);
  }
  expect([...shown]).toEqual(expect.arrayContaining(["logs", "tally", "comparison", "rule"]));
});

async function expectInView(locator: Locator, count = 1): Promise<void> {
  await expect.poll(() => locator.count(), { message: String(locator) }).toBe(count);
  const hidden = await locator.evaluateAll((all) =>
    all.flatMap((element) => {
      const box = element.getBoundingClientRect();
      const frame = (
        element.closest("[data-band], [data-stage]") ?? element
      ).getBoundingClientRect();
      const isInside =
        box.top >= frame.top - 1 && box.bottom <= Math.min(innerHeight, frame.bottom + 1);
      return box.height > 0 && isInside && box.right <= frame.right + 1
        ? []
        : [element.textContent];
    }),
  );
  expect(hidden).toEqual([]);
}

test("a laptop shows the servers, all logs, the tally and its rule together", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab", size: LAPTOP });
  await opened(page);
  expect(await page.locator("[data-line]").count()).toBe(0);
  await page.getByRole("button", { name: "Show the rule" }).click();
  for (const servers of [3, 5]) {
    const setup = [`given servers ${servers}`, "given established", "c1: connect 1", "run for 1s"];
    const runs = [
      ["c1: create /a", "last_durable(1) == (1,2)", "commit.quorum"],
      [`crash ${servers}`, "role(1) == LOOKING", "vote.quorum"],
    ] as const;
    for (const [action, predicate, line] of runs) {
      await prepare(page, ...setup, action);
      await reach(page, predicate);
      await expectInView(page.locator("[data-host^=s]"), servers);
      await expectInView(page.locator("[data-row]"), servers);
      await expectInView(page.locator("[data-pane=tally] > svg"));
      await expectInView(page.locator(`[data-pane=rule] [data-line="${line}"]`));
    }
  }
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(LAPTOP.height);
  expect(await axeFindings(page, { within: "main" })).toEqual([]);

  // The election's evidence stays with the caption that announces its winner.
  await reach(page, "role(4) == LEADING");
  await page
    .locator("[data-pane=tally]", { hasText: "Votes for S4, counted by S4 in its last election" })
    .waitFor();

  // Once the election is over, its card has gone, and the rule is still open after a reload.
  await page.evaluate(() => window.zablab.lab.player.runUntilQuiet());
  await page.locator("[data-host=s4]").click();
  await expectInView(page.locator("[data-pane]:not([data-pane=rule])"));
  await page.reload();
  await page.getByRole("button", { name: "Hide the rule" }).waitFor();
});

test("on a laptop, a partition leaves the servers large, and the inspector leaves them in place", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/lab", size: LAPTOP });
  await opened(page);
  const clients = ["c1: connect 1", "c2: connect 2", "advance 1s"];
  await prepare(page, "given established", ...clients, "isolate 3", "advance 1s");
  const server = page.locator("button[data-host=s1]");
  await page.locator("[data-stage] text", { hasText: /^2 of 3.*: a quorum/ }).waitFor();
  // The button is as large as the timer ring around the piece.
  const box = await server.boundingBox();
  expect(box?.width).toBeGreaterThanOrEqual(METRICS.medium.zone);

  await page.getByRole("button", { name: "Inspect" }).click();
  await page.getByRole("tab", { name: "Events" }).waitFor();
  expect(await page.locator("[data-band]").count()).toBe(0);
  expect(await server.boundingBox()).toEqual(box);
});

const places = (page: Page): Promise<unknown> =>
  page
    .locator("[data-stage], [data-band], footer")
    .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

test.for(["desktop", "phone"] as const)(
  "on a %s, no panel moves when the caption becomes an ending",
  async (size, { lab }) => {
    const { page } = await lab.open({ calm: true, route: "#/lab", size: SIZES[size] });
    await page.locator("[data-transcript]").waitFor();
    const before = await places(page);
    await page.evaluate(async () => {
      const { lab } = window.zablab;
      for (const line of ["crash 1", "isolate 2"]) await lab.edits.act(line);
      await lab.player.runUntilQuiet();
    });
    await page.locator("[data-ending]").waitFor();
    await page.getByRole("button", { name: "Why?" }).waitFor();
    expect(await places(page)).toEqual(before);
  },
);
