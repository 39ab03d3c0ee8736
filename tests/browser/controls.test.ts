// The actions and the timeline by keyboard, mouse and touch. Their logic is tested in Node.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { between } from "../../www/src/stage/ensemble/geometry";
import { overlap } from "../../www/tests/support/overlap";
import { boxesOf, boxOf, centerOf, isInside, overlapsAmong, type Point } from "./boxes";
import { fastForward } from "./clock";
import { acting, holds, lastStep, prepare, PROPOSING, SERVING } from "./core";
import { test } from "./fixtures";
import { expectAccessible, type Lab, picture, type Reader, SIZES, type Visit } from "./harness";
import { button, opened, state } from "./reader";
import { en, inOrder, zh } from "./wording";

const UNDONE_PAUSE = en.like("timeline.branch.menu", {
  name: en.like("timeline.branch.undo", {
    action: en.like("timeline.action.pause", { target: "S3" }),
  }),
});

/** Both followers have logged the write, and S1's ACK is ahead of S2's. */
const ACKING = [...PROPOSING, "run until last_durable(2) == (1,2) within 1s"];

async function visit(lab: Lab, reader: Reader, ...script: string[]): Promise<Visit> {
  const result = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(result.page);
  await result.page.getByRole("slider").waitFor();
  await prepare(result.page, ...script);
  return result;
}

const menuItem = (page: Page, name: string | RegExp): Locator =>
  page.getByRole("menu").locator("button", { hasText: name });
const action = (page: Page, id: string): Locator => page.locator(`[data-action=${id}]`);
const card = (page: Page, sid: number): Locator => page.locator(`[data-host=s${sid}]`);

const blockedLinks = (page: Page): Promise<string | undefined> =>
  page.evaluate(() =>
    window.zablab.lab.picture?.cuts
      .filter(({ from, to }) => from < to)
      .map(({ from, to }) => from + to)
      .join(" "),
  );

async function drag(page: Page, from: Point, to: Point): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 2 });
  await page.mouse.up();
}

/** Returns the track's labels that are clipped, outside the track, or overlap another label. */
async function labelDefects(page: Page): Promise<string[]> {
  const track = page.getByRole("slider");
  const spans = track.locator("span");
  const [bounds, labels] = [await boxOf(track), await boxesOf(spans)];
  const clipped = await spans.evaluateAll((all) =>
    all.filter((span) => span.scrollWidth > span.clientWidth + 1).map((span) => span.textContent),
  );
  const outside = labels.filter(({ box }) => !isInside({ ...box, y: bounds.y, height: 0 }, bounds));
  return [...clipped, ...outside.map(({ name }) => name), ...overlapsAmong(labels)];
}

test("the keyboard moves through time, injects faults and sends requests", async ({ lab }) => {
  const { page } = await visit(lab, {}, ...ACKING);
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  const act = (...keys: string[]): Promise<void> => acting(page, () => press(...keys));
  const direction = async (key: string): Promise<number> => {
    const now = (): Promise<number> => page.evaluate(() => window.zablab.lab.displayNow);
    const before = await now();
    await press(key);
    await expect.poll(now, { message: key, interval: 10 }).not.toBe(before);
    return Math.sign((await now()) - before);
  };

  await press("2");
  for (const key of [",", "ArrowLeft", "<", "PageUp", "Shift+ArrowLeft", "Home"])
    expect(await direction(key), key).toBe(-1);
  for (const key of [".", "ArrowRight", ">", "PageDown", "Shift+ArrowRight", "End", "End"])
    expect(await direction(key), key).toBe(1);
  await press("End");
  await page.getByText(en("actions.notice.quiet")).waitFor();
  await press("=", "-", "-");
  await button(page, en("timeline.speed.menu", { speed: "0.5×" })).waitFor();

  await prepare(page, ...ACKING);
  await press("1", "ArrowDown", "u");
  await page.getByText(en("actions.notice.duplicate")).waitFor();
  for (const [key, step] of [
    ["}", /^retime/],
    ["h", /^hold/],
    ["h", /^release/],
    ["d", /^drop/],
  ] as const) {
    await act(key);
    expect(await lastStep(page), key).toMatch(step);
  }

  await prepare(page, ...SERVING);
  await act("p", "2");
  expect(await blockedLinks(page)).toBe("s1s2 s2s3");
  await act("f");
  await act("1", "c", "2");
  expect(await blockedLinks(page)).toBe("s1s2");
  await press("3", "Enter");
  await action(page, "crash").and(page.locator(":focus")).waitFor();
  await act("ArrowRight", "Enter");
  expect(await lastStep(page)).toBe("pause 3");
  await press("Escape", "Control+z");
  await button(page, UNDONE_PAUSE).waitFor();
  await press("[");
  await button(
    page,
    en.like("timeline.branch.menu", {
      name: en.like("timeline.action.partition", { target: "S2" }),
    }),
  ).waitFor();
  await press("]");
  await button(page, UNDONE_PAUSE).waitFor();
  await press("b");
  await page.locator("dialog input:focus").fill("mine");
  await press("Enter");
  await button(page, en("timeline.branch.menu", { name: "mine" })).waitFor();
  await page.locator("dialog").waitFor({ state: "detached" });
  await act("2", "x");
  await holds(page, "role(2) == DOWN");

  await press("1", "w");
  const prompt = page.getByRole("textbox", { name: en.like("console.command") });
  await prompt.and(page.locator(":focus")).fill("create /typed");
  await press("Enter");
  await page.getByRole("log").getByText("Created /typed").waitFor();
  await button(page, en("console.fold")).press("Enter");

  // The page's commands.
  for (const [key, tab] of Object.entries({
    t: en("inspector.tab.znodes"),
    i: en("inspector.tab.details"),
    k: en("inspector.tab.checks"),
    e: en("inspector.tab.events"),
    D: en("view.data"),
    s: en("view.diagram"),
    g: en("view.servers"),
  })) {
    await press(key);
    await page.getByRole("tab", { name: tab, selected: true }).waitFor();
  }
  for (const [key, selector] of Object.entries({
    F: "[data-fault=Crash]",
    "?": "dialog kbd",
    y: "dialog input",
  })) {
    await press(key);
    await page.locator(selector).first().waitFor();
    await press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
  }
  await prepare(page, ...PROPOSING);
  for (const [key, section] of Object.entries({
    m: "messages",
    v: "votes",
    S: "sessions",
  })) {
    await press("e", key);
    await page.locator(`[data-section="${section}"] [aria-expanded=true]`).first().waitFor();
  }
  await press("l");
  await page.getByRole("tabpanel", { name: en("view.logs") }).waitFor();
  await page.getByRole("tab", { name: en("view.servers") }).click();
  await press("o");
  await page.locator("[data-host=c1][aria-pressed=true]").waitFor();
  await press("R");
  await page
    .locator("[aria-live]", {
      hasText: inOrder(en("stage.name.server", { sid: 1 }), en("stage.name.server", { sid: 3 })),
    })
    .waitFor();
  await press("r");
  const caption = await page.locator(".narration .text").innerText();
  await page.locator("[aria-live]", { hasText: caption }).waitFor();
  await press("/");
  await page
    .getByRole("tabpanel", { name: en("view.diagram") })
    .locator("input:focus")
    .waitFor();
});

test("the mouse adds a client, causes an outage and measures it", async ({ lab }) => {
  const { page } = await visit(lab, {}, ...SERVING.slice(0, 2));

  // There is no client yet.
  await card(page, 2).click({ position: { x: 30, y: 30 } });
  await button(page, en("actions.more")).click();
  await menuItem(page, en("action.request")).click();
  await page.getByRole("textbox", { name: en.like("console.command") }).fill("create /a v1");
  await page.keyboard.press("Enter");
  await page.getByRole("log").getByText("Created /a").waitFor();
  expect((await state(page)).clients).toEqual([2]);
  await button(page, en("console.fold")).click();

  await page.locator("[data-host=c1]").click();
  await button(page, en("actions.more")).click();
  await expectAccessible(page, { within: "[role=menu]" });
  await menuItem(page, en("action.command")).click();
  const form = page.getByRole("dialog", { name: en("actions.form.clientCommand") });
  await form.getByRole("textbox", { name: en("actions.form.command") }).fill("get -w /a");
  await page.keyboard.press("Enter");
  await form
    .getByRole("alert")
    .filter({ hasText: en.like("actions.form.error.column", { column: 5 }) })
    .waitFor();
  await expectAccessible(page, { within: "[role=toolbar]" });
  await form.getByRole("button", { name: en("dialog.close") }).click();

  await card(page, 3).click({ position: { x: 30, y: 30 } });
  await acting(page, () => action(page, "pause").click());
  await card(page, 3).click({ position: { x: 30, y: 30 } });
  expect(await page.getByRole("toolbar").getByRole("button").allInnerTexts()).toEqual([
    en("action.resume"),
    en("action.crash"),
    en("action.partition"),
    en("action.duration"),
    en("actions.more.short"),
  ]);
  const pausedAt = (await state(page)).at_us;
  await button(page, en.like("timeline.speed.menu")).click();
  await button(page, "3 s").click();
  await expect.poll(async () => (await state(page)).at_us).toBe(pausedAt + 3_000_000);
  await button(page, en.like("timeline.speed.menu")).click();
  await button(page, en("timeline.runUntilQuiet")).click();
  await holds(page, "epoch(1) == 2");

  const track = page.getByRole("slider");
  await track.getByText(en.like("timeline.action.pause", { target: "S3" })).waitFor();
  const outage = await boxOf(track.locator("[data-outage]").first());
  await drag(
    page,
    { x: outage.x + 2, y: outage.y + 30 },
    { x: outage.x + outage.width - 1, y: outage.y + 30 },
  );
  await picture(page, "controls-outage");
  expect(await track.locator("[data-outage]").last().innerText()).toContain(
    await track.locator("output").innerText(),
  );
  await button(page, en("timeline.forward")).click();
  expect(await labelDefects(page)).toEqual([]);
  await expectAccessible(page, { within: "footer" });

  // Drags on the stage.
  await prepare(page, ...ACKING);
  const ack = (await state(page)).flights.find(({ kind }) => kind === "ACK")?.id;
  await acting(page, async () =>
    drag(page, await centerOf(page.locator(`[data-message="${ack}"]`)), { x: 400, y: 5 }),
  );
  expect(await lastStep(page)).toMatch(/^drop/);
  await button(page, en("actions.undo")).click();
  await holds(page, "count(MessageLost) == 0");
  await button(page, en("actions.redo")).click();
  await expect.poll(() => lastStep(page)).toMatch(/^drop/);

  await prepare(page, ...SERVING);
  const [s1, s2, s3] = [
    await centerOf(card(page, 1)),
    await centerOf(card(page, 2)),
    await centerOf(card(page, 3)),
  ];
  const [link12, link13] = [between(s1, s2, 0.5), between(s1, s3, 0.5)];
  await acting(page, () => drag(page, between(link12, link13, -0.2), between(link12, link13, 1.2)));
  expect(await blockedLinks(page)).toBe("s1s2 s1s3");
  await page.locator("[data-partition]").first().click();
  await acting(page, () => action(page, "heal").click());
  expect(await blockedLinks(page)).toBe("");
});

test("a phone offers the same actions in Chinese, beside the selection and on screen", async ({
  lab,
}) => {
  const { page } = await visit(
    lab,
    { size: SIZES.phone, language: "zh-CN", theme: "dark" },
    ...PROPOSING,
  );
  const devtools = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: Point[]) =>
    devtools.send("Input.dispatchTouchEvent", { type, touchPoints });

  const caption = await centerOf(page.locator(".narration"));
  await touch("touchStart", caption);
  await touch("touchMove", { ...caption, x: caption.x - 100 });
  await touch("touchEnd");
  await holds(page, "last_durable(3) == (1,2)");
  // A long press goes to the next beat, which is several steps away.
  await touch("touchStart", await centerOf(button(page, zh("timeline.forward"))));
  await holds(page, "last_logged(1) == (1,2) and last_logged(2) == (1,2)");
  await touch("touchEnd");

  for (const sid of [3, 2, 1]) {
    await page.evaluate((sid) => window.zablab.lab.select({ kind: "server", sid }), sid);
    // The toolbar is placed once it has been measured.
    const placement = async () => {
      const bar = await boxOf(
        page.getByRole("toolbar", { name: zh("actions.for", { name: `S${sid}` }) }),
      );
      const selected = await boxOf(card(page, sid));
      const isOnScreen = bar.x >= 0 && bar.x + bar.width <= SIZES.phone.width;
      return { isOnScreen, isClear: !overlap(bar, selected) };
    };
    await expect.poll(placement).toEqual({ isOnScreen: true, isClear: true });
    expect((await boxOf(action(page, "crash"))).height).toBeGreaterThanOrEqual(44);
  }
  await page
    .getByRole("toolbar")
    .getByRole("button", { name: zh("actions.more") })
    .tap();
  await menuItem(page, zh("action.block")).tap();
  const stage = await boxOf(page.locator("[data-stage]"));
  expect((await boxOf(page.locator("[data-pending]"))).y).toBeGreaterThan(stage.y + stage.height);
  await page
    .locator("[data-pending]")
    .getByRole("button", { name: zh("dialog.cancel") })
    .tap();
  await acting(page, () => action(page, "partition").tap());
  expect(await blockedLinks(page)).toBe("s1s2 s1s3");
  // The action dismisses the bar, and a tap on the selection brings it back.
  await action(page, "crash").waitFor({ state: "detached" });
  await card(page, 1).tap({ position: { x: 20, y: 20 } });
  await action(page, "crash").waitFor();

  await page.evaluate(() => window.zablab.lab.select(null));
  await button(page, zh("actions.faults.count", { count: 1 })).tap();
  await menuItem(page, zh("action.allFaults")).tap();
  await page.locator("[data-fault=SlowDisk]").tap();
  expect(await page.locator("dialog code").innerText()).toBe("slow-disk 1 500ms");
  await expectAccessible(page, { within: "dialog" });
  await acting(page, () => page.locator("dialog [type=submit]").tap());
  await button(page, zh("actions.faults.count", { count: 2 })).tap();
  await acting(page, () =>
    menuItem(page, zh("actions.active.SlowDisk", { host: "S1", value: 500 })).tap(),
  );
  expect(await lastStep(page)).toBe("slow-disk 1 1ms");
  await page.evaluate(() => window.zablab.lab.player.runUntilQuiet());
  expect(await labelDefects(page)).toEqual([]);
  await picture(page, "controls-phone");
});

test("playback pauses before a held message is lost, and resumes when it is released", async ({
  lab,
}) => {
  const { page } = await visit(lab, {}, ...PROPOSING);
  const proposal = (await state(page)).flights.find(({ kind }) => kind === "PROPOSAL")?.id;
  await page.locator(`[data-message="${proposal}"]`).click();
  await acting(page, () => action(page, "hold").click());
  await page.evaluate(() => {
    window.zablab.lab.player.configure({ readingTime: () => 0 });
    window.zablab.lab.player.setSpeed(4);
  });
  await button(page, en("timeline.play")).click();
  await fastForward(page, () => window.zablab.lab.waitsFor("held"));
  await page.getByText(en.like("actions.paused.held")).waitFor();
  await action(page, "release").click();
  await button(page, en("timeline.pause")).waitFor();
});

test("the focus returns to the server when its selected message arrives", async ({ lab }) => {
  const { page } = await visit(lab, {}, ...ACKING);
  for (const key of ["1", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await action(page, "hold").and(page.locator(":focus")).waitFor();
  await page.evaluate(() => window.zablab.lab.player.runUntilQuiet());
  await card(page, 1).and(page.locator(":focus")).waitFor();
});
