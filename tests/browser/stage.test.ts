// The stage in a browser. Its layout is checked in Node (www/tests/stage); this file confirms
// that the rendered page agrees, and that mouse, keyboard and touch work.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { SCRIPT_HEADER } from "../../www/src/engine/model/setups/presets";
import { runFor } from "./clock";
import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { opened, until } from "./reader";

const ELECTION = `${SCRIPT_HEADER}
given servers 5
start 1..5
run for 100ms
`;

/** A step of the election at which S1 switches its vote, with six votes in flight. */
const VOTE_SWITCH = 62;

/** S2 returns a stale value, because a COMMIT on its way is blocked. */
const STALE_READ = `${SCRIPT_HEADER}
given servers 3
start 1..3
run for 1s
c1: connect 1
c2: connect 2
run for 200ms
c1: create /config "old"
run for 200ms
partition 3->2
c1: set /config "new"
run for 200ms
c2: get /config
run for 5ms
`;

const FREE_PLAY = { calm: true, greeted: true, route: "#/lab" } as const;

/** Shows a step of a script, by default the last one. */
async function show(page: Page, script: string, step = Number.MAX_SAFE_INTEGER): Promise<void> {
  await opened(page);
  await page.evaluate(
    async ({ script, step }) => {
      const { lab } = window.zablab;
      await lab.opener.openPlayed(script, step);
      lab.player.pause();
      await document.fonts.ready;
    },
    { script, step },
  );
  await runFor(page, 600);
}

/** Runs in the page. Finds rendered text that overlaps, is clipped or leaves its message. */
function renderingDefects(minFontPx: number): string[] {
  // These are declared here because the page receives only this function.
  const ROUNDING_PX = 1;
  const BOTTOM_OVERHANG_PX = 6;
  const LINE_OVERLAP_SHARE = 0.45;

  const stage = document.querySelector("[data-stage]");
  if (!stage) return ["no stage"];

  // Line boxes are taller than glyphs, so the bottom edge has more room and the top is not checked.
  const contains = (outer: DOMRect, inner: DOMRect): boolean =>
    inner.left >= outer.left - ROUNDING_PX &&
    inner.right <= outer.right + ROUNDING_PX &&
    inner.bottom <= outer.bottom + BOTTOM_OVERHANG_PX;
  const overlap = (a: DOMRect, b: DOMRect, slack: number): boolean =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > ROUNDING_PX &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > slack;

  const defects: string[] = [];
  const texts = [...document.querySelectorAll<SVGTextElement>("[data-stage] text")].filter(
    (text) => text.textContent,
  );
  for (const [index, text] of texts.entries()) {
    const box = text.getBoundingClientRect();
    const name = text.textContent;
    const owner = text.closest("[data-message]") ?? stage;
    if (!contains(owner.getBoundingClientRect(), box)) defects.push(`${name} sticks out`);
    const size = Number(text.getAttribute("font-size")) * (text.getScreenCTM()?.a ?? 0);
    if (size < minFontPx - 0.1) defects.push(`${name} is ${size} px`);
    for (const other of texts.slice(index + 1)) {
      // Line boxes are taller than glyphs.
      const hides = overlap(box, other.getBoundingClientRect(), box.height * LINE_OVERLAP_SHARE);
      if (hides && other.textContent !== name)
        defects.push(`${name} overlaps ${other.textContent}`);
    }
  }

  const boxes = [...stage.querySelectorAll('[data-host^="s"], [data-message]')].map((part) =>
    part.getBoundingClientRect(),
  );
  for (const [index, box] of boxes.entries()) {
    if (!contains(stage.getBoundingClientRect(), box))
      defects.push("a piece or message is clipped");
    if (boxes.slice(index + 1).some((other) => overlap(box, other, ROUNDING_PX)))
      defects.push("two boxes overlap");
  }
  return defects;
}

const selection = (page: Page): Promise<unknown> =>
  page.evaluate(() => window.zablab.lab.selection);

async function centerOf(locator: Locator): Promise<[number, number]> {
  const box = await locator.boundingBox();
  if (!box) throw new Error("not visible");
  return [box.x + box.width / 2, box.y + box.height / 2];
}

test("rendered pieces, labels and messages fit at every size", async ({ lab }) => {
  const { page, close } = await lab.open(FREE_PLAY);
  for (const [script, step] of [[ELECTION, VOTE_SWITCH], [STALE_READ]] as const) {
    await show(page, script, step);
    for (const size of [SIZES.phone, { width: 1280, height: 720 }, { width: 1920, height: 1080 }]) {
      await page.setViewportSize(size);
      await runFor(page, 300);
      expect(await page.evaluate(renderingDefects, 12), `${size.width} px`).toEqual([]);
    }
    expect(await page.locator("[data-message]").count()).toBeGreaterThan(0);
    await page.keyboard.press("Shift+P");
    await page.locator("html[data-present]").waitFor();
    await runFor(page, 300);
    expect(await page.evaluate(renderingDefects, 20), "presenting").toEqual([]);
    await page.keyboard.press("Shift+P");
  }
  await close();
});

async function checkHoverExplains(page: Page): Promise<void> {
  const tooltip = page.getByRole("tooltip");
  const second = page.locator("button[data-host=s2]");
  expect(await second.getAttribute("aria-label")).toMatch(/FOLLOWING, epoch 1, .*“old”, stale/);

  await expect
    .poll(
      async () => {
        await page.mouse.move(
          ...(await centerOf(page.locator("[data-item=s1] [data-topic=value]"))),
          { steps: 2 },
        );
        await runFor(page, 600);
        return tooltip.allInnerTexts();
      },
      { timeout: 20_000 },
    )
    .toEqual(["/config: On S1, this znode has the value “new”."]);
  expect(await tooltip.evaluate((element) => element.matches(":popover-open"))).toBe(true);
  expect(await axeFindings(page, { within: "[data-stage]" })).toEqual([]);
}

async function checkClickSelects(page: Page): Promise<void> {
  await page.mouse.click(...(await centerOf(page.locator("[data-kind=PROPOSAL]"))));
  expect(await selection(page)).toMatchObject({ kind: "flight" });
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Link between S2 and S3" }).click();
  expect(await selection(page)).toEqual({ kind: "way", a: "s2", b: "s3" });
}

async function checkKeyboardSelectsAndExplains(page: Page): Promise<void> {
  await page.locator("button[data-host=s2]").focus();
  await page.keyboard.press("Enter");
  expect(await selection(page)).toEqual({ kind: "server", sid: 2 });
  await page.keyboard.press("ArrowDown");
  await runFor(page, 800);
  expect(await page.getByRole("tooltip").innerText()).toMatch(
    /^PROPOSAL: S3 proposes 1:4\..*link or port is blocked/,
  );
  await page.keyboard.press("Escape");
  await page.evaluate(() => window.zablab.lab.select(null));
}

async function checkDragPartitions(page: Page): Promise<void> {
  const [stage, first] = await Promise.all([
    page.locator("[data-stage]").boundingBox(),
    page.locator("button[data-host=s1]").boundingBox(),
  ]);
  if (!stage || !first) throw new Error("not visible");
  const x = first.x + first.width + 20;
  await page.mouse.move(x, stage.y + stage.height - 3);
  await page.mouse.down();
  await page.mouse.move(x, stage.y + 3, { steps: 3 });
  await page.mouse.up();
  await page.locator("[data-partition]").click();
  expect(await selection(page)).toEqual({ kind: "partition" });
}

async function checkLegendOpensAndCloses(page: Page): Promise<void> {
  await page.evaluate(() => (window.location.hash = "#/pieces"));
  await page.getByRole("heading", { name: "Legend" }).waitFor();
  expect(await page.locator("dd:empty").count()).toBe(0);
  await page.getByRole("link", { name: "Free play" }).click();
  await page.locator("button[data-host=s2]").waitFor();
}

// The checks share one page, because opening a page is slow. Each continues from the one before.
test("mouse and keyboard select and explain, a drag partitions, and the legend opens", async ({
  lab,
}) => {
  const { page, close } = await lab.open(FREE_PLAY);
  await show(page, STALE_READ);
  await checkHoverExplains(page);
  await checkClickSelects(page);
  await checkKeyboardSelectsAndExplains(page);
  await checkDragPartitions(page);
  await checkLegendOpensAndCloses(page);
  await close();
});

test("a tap selects, and a long press only explains", async ({ lab }) => {
  const { page, close } = await lab.open({ ...FREE_PLAY, size: SIZES.phone });
  await show(page, STALE_READ);
  const session = await page.context().newCDPSession(page);
  const [x, y] = await centerOf(page.locator("[data-item=s1] [data-topic=epoch]"));
  await page.locator("[data-stage] [aria-live]").waitFor({ state: "attached" });
  await session.send("Input.dispatchTouchEvent", {
    type: "touchStart",
    touchPoints: [{ x, y }],
  });
  await runFor(page, 600);
  await session.send("Input.dispatchTouchEvent", {
    type: "touchEnd",
    touchPoints: [],
  });
  expect(await page.getByRole("tooltip").innerText()).toContain("currentEpoch");
  expect(await selection(page)).toBeNull();

  await page.touchscreen.tap(...(await centerOf(page.locator("button[data-host=s3]"))));
  await expect.poll(() => selection(page)).toEqual({ kind: "server", sid: 3 });
  await close();
});

async function checkBandComparesVotes(page: Page): Promise<void> {
  await show(page, ELECTION, VOTE_SWITCH);
  await page.locator("[data-band]").getByText("Which vote wins at S1?").waitFor();
}

async function checkPiecesStayInPlace(page: Page): Promise<void> {
  const places = (): Promise<unknown> =>
    page
      .locator("button[data-host]")
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

  await show(page, STALE_READ);
  const before = await places();
  await page.getByRole("button", { name: "See as" }).click();
  await page.getByRole("menu").getByText("Simple").click();
  expect(await page.locator("[data-item=s1]").textContent()).not.toContain("FOLLOWING");
  await page.getByRole("button", { name: "See as" }).click();
  await page.getByRole("menu").getByText("Protocol").click();
  await page.locator("button[data-host=c1]").click();
  expect(await places()).toEqual(before);
}

async function checkCrashDuringWrite(page: Page): Promise<void> {
  await page.getByRole("toolbar").getByRole("button", { name: "Write", exact: true }).click();
  await until(page, "COMMIT is sent", ({ flights }) => flights.some((it) => it.kind === "COMMIT"));
  await page.evaluate(() => window.zablab.lab.edits.act("crash 3"));
  await until(page, "S3 is down", ({ servers }) => servers[2] === null);
}

async function checkViewOfOneServer(page: Page): Promise<void> {
  await page.getByRole("button", { name: "See as…" }).click();
  await page.getByRole("menuitemradio", { name: "What S2 knows" }).click();
  await page.getByText(/^S3, LEADING, .* ago/).waitFor({ state: "attached" });
  expect(await page.locator("[data-known] [data-message]").count()).toBe(0);
  const truth = page.getByRole("region", { name: "Actual state" });
  expect(await truth.locator("[data-item=s3]").textContent()).toContain("DOWN");
  expect(await axeFindings(page)).toEqual([]);

  // axe does not report poor contrast over the stage, so the buttons need an opaque background.
  const menu = page.getByRole("button", { name: "What S2 knows" });
  const tools = page.locator(".tools", { has: menu });
  expect(await tools.evaluate((one) => getComputedStyle(one).backgroundColor)).toMatch(/^rgb\(/);
  const label = menu.getByText("What S2 knows");
  expect(await label.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
}

// The checks share one page, because opening a page is slow. Each continues from the one before.
test("the band and a server's view stay off the stage", async ({ lab }) => {
  const { page, close } = await lab.open(FREE_PLAY);
  await checkBandComparesVotes(page);
  await checkPiecesStayInPlace(page);
  await checkCrashDuringWrite(page);
  await checkViewOfOneServer(page);
  await close();
});
