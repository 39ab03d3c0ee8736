// The stage, the caption and the band: that they show one step, fit a laptop, and never move.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { sweepOf } from "../../www/tests/support/part";
import { Dice } from "../../www/tests/support/wander";
import { freePlayScript } from "../../www/src/engine/model/setups/free-play";
import { serverWidthMin } from "./boxes";
import { prepare, reach } from "./core";
import { test } from "./fixtures";
import { expectAccessible, SIZES } from "./harness";
import { opened } from "./reader";
import { anyOf, en, inOrder } from "./wording";

const LAPTOP = { width: 1366, height: 768 };
const FRAMES_PER_ACTION = 40;

const TALLIES = ["votes", "anyVotes", "reports", "promises", "synced", "acks"] as const;
/** Sources of the patterns that `disagreements` looks for. It replaces their words in capitals. */
const PATTERNS = {
  down: en("stage.server.down").toUpperCase(),
  committed: en.like("stage.committed", { zxid: "ZXID" }).source,
  lastElection: en.like("band.lastElection").source,
  tally: anyOf(...TALLIES.map((of) => en.like(`stage.tally.${of}`, { server: "SERVER" }))).source,
  count: en.like("stage.tally.count", { have: "HAVE", need: "NEED" }).source,
  votes: en.like("stage.tally.votes", { candidate: "CANDIDATE" }).source,
};

/** Runs in the page. Returns how the painted frame differs from the step at the cursor. */
function disagreements(patterns: typeof PATTERNS): string[] {
  const picture = window.zablab.lab.stepPicture;
  if (!picture) return ["no picture"];
  const found: string[] = [];
  const textOf = (selector: string): string =>
    [...document.querySelectorAll(`${selector} :is(text, h2)`)]
      .map((element) => element.textContent)
      .join("|");
  const expectIn = (selector: string, wanted: string): void => {
    const text = textOf(selector);
    if (!new RegExp(wanted, "s").test(text))
      found.push(`${selector} shows ${text} instead of ${wanted}`);
  };

  const at = document.querySelector("p[data-at]")?.getAttribute("data-at");
  if (at !== String(picture.narrated?.position)) found.push(`the caption is at step ${at}`);
  for (const { sid, up, log } of picture.servers) {
    // In a crowded cell of a larger ring, only the shape of the piece says the role.
    const hasRoleWord = new RegExp(`LOOKING|FOLLOWING|LEADING|${patterns.down}`).test(
      textOf(`[data-item=s${sid}]`),
    );
    if (hasRoleWord || picture.servers.length <= 3)
      expectIn(`[data-item=s${sid}]`, up?.role.toUpperCase() ?? patterns.down);
    if (up?.role === "Looking" && up.vote) expectIn(`[data-item=s${sid}]`, `S${up.vote.leader}`);
    const last = log.at(-1)?.zxid;
    if (last?.counter) expectIn(`[data-row=s${sid}]`, `${last.epoch}:${last.counter}`);
  }
  const committed = picture.ensemble?.last_committed;
  if (committed) {
    const zxid = `${committed.epoch}:${committed.counter}`;
    expectIn("[data-item=key]", patterns.committed.replace("ZXID", zxid));
  }

  const tally = textOf("[data-pane=tally]");
  const trays = picture.servers.filter(({ up }) => up?.tray);
  const atStep = (difference: string): string => `step ${picture.cursor.position}: ${difference}`;
  if (new RegExp(patterns.lastElection).test(tally)) return found.map(atStep);
  const cards = document.querySelectorAll("[data-pane]:not([data-pane=logs], [data-pane=rule])");
  if (cards.length > 1) found.push(`the band has ${cards.length} cards`);
  // A line of the transcript keeps the evidence of its deciding step.
  if (picture.line ?? picture.isAtRest) return found.map(atStep);
  const isLeaderWaiting = trays.some(({ up }) => up?.role === "Leading");
  if (isLeaderWaiting && cards.length === 0) found.push("the band has no card");
  const isTallyOf = ({ sid }: { sid: number }): boolean =>
    new RegExp(patterns.tally.replaceAll("SERVER", `S${sid}`), "s").test(tally);
  const tray = trays.find(isTallyOf)?.up?.tray;
  if (tally && !tray) found.push(`no server has the tally ${tally}`);
  if (tray) {
    const count = patterns.count.replace("HAVE", `${tray.have}`).replace("NEED", `${tray.need}`);
    expectIn("[data-pane=tally]", count);
  }
  if (tray?.candidate)
    expectIn("[data-pane=tally]", patterns.votes.replace("CANDIDATE", `S${tray.candidate}`));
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
  await page.getByRole("button", { name: en("band.rule.show") }).click();
  await page.evaluate(
    `window.disagreements = () => (${String(disagreements)})(${JSON.stringify(PATTERNS)})`,
  );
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
  await page.getByRole("button", { name: en("band.rule.show") }).click();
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
  await expectAccessible(page, { within: "main" });

  // The election's evidence stays with the caption that announces its winner.
  await reach(page, "role(4) == LEADING");
  await page
    .locator("[data-pane=tally]", {
      hasText: inOrder(
        en("stage.tally.votes", { candidate: "S4", server: "S4" }),
        en("band.lastElection"),
      ),
    })
    .waitFor();

  // Once the election is over, its card has gone, and the rule is still open after a reload.
  await page.evaluate(() => window.zablab.lab.player.runUntilQuiet());
  await page.locator("[data-host=s4]").click();
  await expectInView(page.locator("[data-pane]:not([data-pane=rule])"));
  await page.reload();
  await page.getByRole("button", { name: en("band.rule.hide") }).waitFor();
});

test("on a laptop, a partition leaves the servers large, and the inspector leaves them in place", async ({
  lab,
}) => {
  const { page } = await lab.open({ calm: true, route: "#/lab", size: LAPTOP });
  await opened(page);
  const clients = ["c1: connect 1", "c2: connect 2", "advance 1s"];
  await prepare(page, "given established", ...clients, "isolate 3", "advance 1s");
  const server = page.locator("button[data-host=s1]");
  await page
    .locator("[data-stage] text", { hasText: en.like("stage.count.enough", { count: /2\D+3.*/ }) })
    .waitFor();
  // The button is as large as the timer ring around the piece.
  const box = await server.boundingBox();
  expect(box?.width).toBeGreaterThanOrEqual(serverWidthMin(LAPTOP));

  await page.getByRole("button", { name: en("header.inspect") }).click();
  await page.getByRole("tab", { name: en("inspector.tab.events") }).waitFor();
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
    await page.getByRole("button", { name: en("why.title") }).waitFor();
    expect(await places(page)).toEqual(before);
  },
);
