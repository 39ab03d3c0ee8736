// The inspector's tabs: events, details of each kind of selection, and invariant violations.
import { readFile } from "node:fs/promises";

import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { test } from "./fixtures";
import {
  expectAccessible,
  type Lab,
  picture,
  type Reader,
  sideways,
  SIZES,
  type Visit,
  waitFor,
} from "./harness";
import { opened, state } from "./reader";
import { en, inOrder, startingWith, zh } from "./wording";

const read = (path: string): Promise<string> =>
  readFile(new URL(`../../${path}`, import.meta.url), "utf8");
const lesson = (name: string): Promise<string> => read(`lessons/${name}.txt`);

async function visit(lab: Lab, reader: Reader = {}): Promise<Visit> {
  const visit = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(visit.page);
  await visit.page
    .getByRole("button", {
      name: (reader.language === "zh-CN" ? zh : en)("header.inspect"),
      exact: true,
    })
    .click();
  return visit;
}

/** Steps forward until the JSON of the frame at the cursor matches `pattern`. */
const stepTo = (page: Page, pattern: string): Promise<void> =>
  page.evaluate(async (pattern) => {
    const { lab } = window.zablab;
    for (let steps = 0; !new RegExp(pattern).test(JSON.stringify(lab.picture?.frame)); steps += 1) {
      if (steps === 400) throw new Error(`no step matches ${pattern}`);
      await lab.player.stepForward();
    }
  }, pattern);

async function play(page: Page, script: string, pattern: string): Promise<void> {
  expect(await page.evaluate((script) => window.zablab.lab.opener.openPlayed(script), script)).toBe(
    true,
  );
  await stepTo(page, pattern);
}

const panelOf = (page: Page): Locator => page.locator("aside [role=tabpanel]");
const shows = (page: Page, text: string | RegExp): Promise<void> =>
  panelOf(page).getByText(text).first().waitFor();
const openTab = (page: Page, name: string): Promise<void> =>
  page.getByRole("tab", { name }).click();

const selectedKind = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => {
    const { selection, picture } = window.zablab.lab;
    const id = selection?.kind === "flight" ? selection.id : null;
    return picture?.flights.find(({ flight }) => flight.id === id)?.flight.kind;
  });

async function expectUsable(page: Page, name: string): Promise<void> {
  await picture(page, `inspector-${name}`);
  const overflow = await sideways(page, "body :not(aside, aside *, :has(aside))");
  expect(overflow).toEqual([]);
  await expectAccessible(page, { within: "aside" });
}

test("a violation names the guilty message, shows it in the diagram, and can be linked to", async ({
  lab,
}) => {
  const { page, close } = await visit(lab);
  await play(
    page,
    await lesson("scenarios/recovery/bug-newleader-ack-before-fsync"),
    '"invariant":"L2"',
  );
  const { position } = await state(page);
  await page.getByRole("tab", { name: `${en("inspector.tab.checks")} 1` }).click();
  await panelOf(page)
    .getByRole("button", { name: `${en("checks.witness.early")} ACK 2:0 S1 → S3` })
    .click();
  await page.getByRole("tab", { name: en("view.diagram"), selected: true }).waitFor();
  await shows(page, `${en("inspector.entry.memory")} (S1)`);
  expect(await selectedKind(page)).toBe("ACK");
  expect(await panelOf(page).locator("[data-invariant=L2]").getAttribute("data-state")).toBe(
    "violated",
  );
  await expectAccessible(page, { within: ".narration" });
  await expectUsable(page, "checks");

  await panelOf(page).locator("[data-witness=asked]").click();
  await shows(page, en("checks.later", { id: "L2" }));
  await shows(page, en.like("checks.hold", { count: /\d+/ }));
  expect(await selectedKind(page)).toBe("NEWLEADER");

  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await panelOf(page)
    .getByRole("button", { name: en("checks.copy") })
    .click();
  await shows(page, en("checks.copied"));
  const route = new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
  await close();
  const other = await visit(lab, { route });
  await other.page.locator("[data-ending=write-at-risk]").waitFor();
  expect((await state(other.page)).position).toBe(position);
  await other.close();
});

test("the keyboard reaches events, messages and log entries", async ({ lab }) => {
  const { page, close } = await visit(lab);
  const panel = panelOf(page);
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await play(page, await lesson("scenarios/sync/sync-trunc-diff"), '"kind":"TRUNC"');
  await page.getByRole("tab", { name: en("inspector.tab.events") }).click();
  await panel.getByRole("button", { name: en("inspector.events.detailed") }).click();
  await panel
    .getByRole("heading", {
      name: inOrder(startingWith(en("timeline.phase.election")), / \d\.\d+ s$/),
    })
    .first()
    .waitFor();
  const rows = panel.locator("[data-position]");
  const previous = Number(await rows.last().getAttribute("data-position"));
  expect(previous).toBeLessThan((await state(page)).position);
  await panel.getByRole("button", { name: en("inspector.events.current") }).focus();
  await press("ArrowUp", "Enter");
  expect((await state(page)).position).toBe(previous);
  expect(Number(await rows.last().getAttribute("data-position"))).toBeLessThan(previous);
  await panel.locator("[aria-current=step]:focus").waitFor();

  await stepTo(page, '"kind":"TRUNC"');
  await openTab(page, en("inspector.tab.details"));
  const select = (sid: number | null): Promise<void> =>
    page.evaluate(
      (sid) => window.zablab.lab.select(sid === null ? null : { kind: "server", sid }),
      sid,
    );
  await select(3);
  await shows(
    page,
    en.like("inspector.sync.trunc.other", { leader: "S2", learner: "S3", last: "5:3" }),
  );
  await select(null);
  const list = panel.getByRole("listbox", { name: en("inspector.messages") });
  await list.focus();
  await press("End", "h");
  await list
    .getByRole("option", {
      name: inOrder("NEWLEADER", en("inspector.message.held")),
      selected: true,
    })
    .waitFor();
  await press("ArrowUp");
  await panel.getByRole("heading", { name: /^COMMIT/ }).waitFor();
  await press("d");
  await waitFor(page, () => window.zablab.lab.picture?.flights.some(({ lost }) => lost));
  expect(await list.evaluate((element) => element === document.activeElement)).toBe(true);

  await play(page, await lesson("scenarios/sync/sync-trunc-diff"), '"mark":"truncated"');
  await select(3);
  await panel.getByRole("button", { name: inOrder("5:3", en("logs.state.truncated")) }).click();
  await shows(page, en("inspector.corrupt.notOnDisk"));
  await select(2);
  await panel.getByRole("button", { name: /^5:2/ }).press("Enter");
  await panel.getByRole("button", { name: en("inspector.corrupt") }).press("Enter");
  await shows(page, en.like("inspector.corrupt.alreadyDamaged"));
  expect(await page.evaluate(() => window.zablab.lab.picture?.servers[1]?.damaged)).toEqual({
    epoch: 5,
    counter: 2,
  });
  await expectUsable(page, "logs");
  await close();
});

test("details mark the beliefs of an expired client and a deposed leader", async ({ lab }) => {
  const { page, close } = await visit(lab);
  const panel = panelOf(page);
  const script = await read("www/tests/fixtures/sessions.txt");
  await play(page, script.replace("ann: crash", "ann: pause"), '"step":"[^"]*pause');
  await openTab(page, en("inspector.tab.details"));
  const session = panel.locator("[data-session=c1]");
  await session
    .getByText(en.like("inspector.session.deadline", { server: "S3", time: /\d.*/ }))
    .waitFor();
  await stepTo(page, '"expired_unaware":true');
  expect(await session.textContent()).toMatch(
    inOrder(
      en("inspector.session.actual"),
      en("inspector.session.expired"),
      en("inspector.client.connected", { server: "S3" }),
      en("inspector.session.unaware"),
    ),
  );
  await stepTo(page, '"kind":"NodeDeleted"');
  await page.evaluate(() => window.zablab.lab.player.stepForward());
  await shows(page, en.like("inspector.watches.notified", { count: 2 }));
  await session.getByRole("button", { name: "ANN" }).click();
  await shows(page, en.like("inspector.client.expiredAt", { time: /\d.*/ }));

  await page.locator("button[data-host=s3]").click();
  await shows(page, en("inspector.timer.Expire"));
  await page.evaluate(() => window.zablab.lab.edits.act("pause 3"));
  await stepTo(page, '"deposed":');
  await shows(page, en("stage.deposed"));
  await shows(
    page,
    [
      en("inspector.server.voter"),
      en("inspector.role.Leading"),
      en("inspector.server.paused"),
    ].join(" · "),
  );
  await close();
});

test("every kind of details is accessible and fits a phone, in Chinese and the dark theme", async ({
  lab,
}) => {
  const { page, close } = await visit(lab, {
    size: SIZES.phone,
    language: "zh-CN",
    theme: "dark",
  });
  const panel = panelOf(page);
  await play(page, await lesson("course/leader-election/script"), '"Decide"');
  await openTab(page, zh("inspector.tab.events"));
  await expectUsable(page, "events-phone");
  await openTab(page, zh("inspector.tab.details"));
  await panel.locator("[data-section=votes] li:has([data-finalize-wait]) button").first().click();
  await shows(page, zh("inspector.votes.received"));
  await expectUsable(page, "server-phone");

  await play(page, await read("www/tests/fixtures/sessions.txt"), '"step":"[^"]*crash');
  await panel.getByRole("button", { name: "BOB" }).click();
  await shows(page, zh("inspector.client.title", { name: "BOB" }));
  await expectUsable(page, "client-phone");

  await play(page, await lesson("scenarios/paxos/paxos-competing-proposals"), '"adopted":true');
  await shows(page, zh("inspector.ballots.adopts", { value: "v2" }));
  await expectUsable(page, "paxos-phone");
  await close();
});
