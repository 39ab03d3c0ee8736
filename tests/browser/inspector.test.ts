// The inspector with something to show: a break and its witnesses, sessions and watches, a log that is cut, the wait after
// a quorum, ballots, and messages by keys.
import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { SIZES, axeFindings, launch, picture, sideways, waitFor } from "./harness";
import type { Lab, Reader } from "./harness";
import { opened, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const SESSIONS = "www/tests/fixtures/sessions.txt";
/** A script, a tab, and what the picture's JSON has at the moment that is wanted. */
const SCENES = {
  checks: ["lessons/bg-2/script.txt", "checks", '"invariant":"L2"'],
  sessions: [SESSIONS, "sessions", '"step":"[^"]*crash'],
  tree: [SESSIONS, "tree", '"step":"[^"]*crash'],
  log: ["lessons/sy-2/script.txt", "log", '"kind":"TRUNC"'],
  votes: ["lessons/el-1/script.txt", "votes", '"Decide"'],
  ballots: ["lessons/px-3/script.txt", "votes", '"adopted":true'],
  message: ["lessons/sy-2/script.txt", "message", '"kind":"TRUNC"'],
} as const;

const stepTo = (page: Page, wanted: string): Promise<void> => page.evaluate(async (wanted) => {
  const { lab } = window.zablab;
  for (let n = 0; !new RegExp(wanted).test(JSON.stringify(lab.picture)); n += 1) {
    if (n === 400) throw new Error(`${wanted} never comes`);
    await lab.stepForward();
  }
}, wanted);

async function show(page: Page, scene: keyof typeof SCENES): Promise<void> {
  const [file, tab, wanted] = SCENES[scene];
  const script = await readFile(new URL(`../../${file}`, import.meta.url), "utf8");
  expect(await page.evaluate((script) => window.zablab.lab.openPlayed(script), script)).toBe(true);
  await stepTo(page, wanted);
  await page.locator(`#tab-${tab}`).click();
  await page.locator("#pane .pane-body").waitFor();
}

async function visit(reader: Reader = {}) {
  const visit = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(visit.page);
  return visit;
}

const said = (page: Page, text: string | RegExp): Promise<void> => page.locator("#pane").getByText(text).first().waitFor();
const selected = (page: Page) => page.evaluate(() => {
  const { selection, picture } = window.zablab.lab;
  return picture?.flights.find(({ flight }) => selection?.kind === "flight" && flight.id === selection.id)?.flight.kind;
});

test("a break names the message that was sent too early, shows it in the diagram, and gives a link", async () => {
  const { page, close } = await visit();
  await show(page, "checks");
  const { position } = await state(page);
  await page.locator("#tab-story").click();
  await page.locator(".board").getByRole("button", { name: "Sent too early ACK e2·0 S1 → S3" }).click();
  await page.locator("section.diagram").waitFor();
  await said(page, "in memory (S1)");
  expect(await selected(page)).toBe("ACK");
  await picture(page, "inspector-witness");

  await page.locator("#pane [data-witness=asked]").click();
  await said(page, "L2 breaks later");
  expect(await selected(page)).toBe("NEWLEADER");
  expect(await page.locator("[data-rule=L2]").getAttribute("data-state")).toBe("holds");

  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.locator("#pane").getByRole("button", { name: "Copy link" }).click();
  await said(page, "Copied");
  const route = new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
  await close();
  const other = await visit({ route });
  await other.page.locator(".board [data-witness=early]").waitFor();
  expect((await state(other.page)).position).toBe(position);
  await other.close();
}, 120_000);

test("by keys, messages are held and dropped, and a record is damaged", async () => {
  const { page, close } = await visit();
  const press = async (...keys: string[]): Promise<void> => { for (const key of keys) await page.keyboard.press(key); };
  await show(page, "message");
  const list = page.getByRole("listbox", { name: "Messages in flight" });
  await list.focus();
  await press("End", "h");
  await list.getByRole("option", { name: /NEWLEADER.*held/, selected: true }).waitFor();
  await press("ArrowUp");
  expect(await selected(page)).toBe("COMMIT");
  await picture(page, "inspector-held");
  await press("d");
  await waitFor(page, () => window.zablab.lab.picture?.flights.some(({ lost }) => lost));
  expect(await list.evaluate((one) => one === document.activeElement)).toBe(true);

  await show(page, "log");
  await said(page, "e5·3, lay inside the window but is not in S2's log");
  expect(await page.locator("#pane .coming").count()).toBe(2);
  await stepTo(page, '"mark":"truncated"');
  await page.getByRole("button", { name: /e5·3.*cut off/ }).click();
  await said(page, "nothing to damage");
  await press("ArrowLeft", "ArrowUp", "Tab", "Tab", "Enter");
  await said(page, "damaged on disk");
  expect(await page.evaluate(() => window.zablab.lab.picture?.servers[1]?.damaged)).toEqual({ epoch: 5, counter: 2 });
  await page.getByRole("button", { name: "Widen" }).click();
  await page.locator("#pane .region.wide").waitFor();
  await picture(page, "inspector-wide");
  await close();
}, 120_000);

test("a session's bar runs out by the leader's timer, and the bells fire", async () => {
  const { page, close } = await visit();
  await show(page, "tree");
  await page.getByRole("rowheader", { name: /master data watch wakes BOB.* CAT/ }).waitFor();
  await page.getByRole("rowheader", { name: /config fired at/ }).waitFor();
  await page.locator("button[data-host=s3]").click();
  await said(page, "Ends sessions and znodes");
  await picture(page, "inspector-timers");
  await page.locator("#tab-sessions").click();
  const share = (): Promise<number> => page.locator("[data-session=c1] .pane-bar i").evaluate((bar) => parseFloat(bar.style.width));
  const before = await share();
  await stepTo(page, '"mark":"expired"');
  await said(page, /ANN\s+expired/);
  await page.evaluate(() => { const { lab } = window.zablab; lab.seekPosition(lab.cursor.position - 1); });
  expect(await share()).toBeLessThan(before / 2);
  await stepTo(page, '"kind":"NodeDeleted"');
  await page.evaluate(() => window.zablab.lab.stepForward());
  await said(page, "Woke 2 clients");
  await close();
}, 120_000);

test.each([["desktop", "en", "light"], ["phone", "zh-CN", "dark"]] as const)("axe finds nothing, and all fits: %s, %s, %s", async (size, language, theme) => {
  const { page, close } = await visit({ size: SIZES[size], language, theme });
  const found: string[] = [];
  for (const scene of Object.keys(SCENES) as (keyof typeof SCENES)[]) {
    await show(page, scene);
    if (scene === "checks") found.push(...await axeFindings(page, { within: ".board > .broken" }));
    if (scene === "checks" && size === "phone") await page.locator(".inspector .handle").click();
    if (scene === "votes") await page.locator("#pane .pick button").first().click();
    if (scene === "votes") await page.locator("#pane .waiting").waitFor();
    if (scene === "log") await page.locator("#pane .record").last().click();
    found.push(...await axeFindings(page, { within: ".inspector" }), ...await sideways(page, ".faults, .lanes, .inspector .region"));
    await picture(page, `inspector-${scene}-${size}`);
  }
  expect(found).toEqual([]);
  await close();
}, 180_000);
