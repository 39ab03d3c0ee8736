// Every act of the core's table, chosen and filled in as a reader does it, and what the core makes of it.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { OFFERED, type Offered } from "../../www/src/faults/offers";
import { acting, holds, lastStep, prepare, PROPOSING, reach, SERVING } from "./core";
import { axeFindings, type Lab, launch, picture, sideways, SIZES } from "./harness";
import { opened } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

/** An act, what is filled in, the last step that the core takes for it, and what that leads to. */
type Case = [act: Offered, fields: { [name: string]: string }, step: RegExp | string, leadsTo?: string];

const STORIES: { [what: string]: { start: string[]; cases: Case[] } } = {
  "processes": { start: PROPOSING, cases: [
    ["Tear", {}, /^crash 3 keep \d+,\d+,[1-9]/, "leads(2)"],
    ["Start", {}, "start 3", "epoch(3) == 2 and state(c1) == CONNECTED"],
    ["Oversleep", {}, "oversleep c1", "state(c1) == EXPIRED"],
    ["Elect", {}, /^reset/, "epoch(1) == 3"],
    ["Pause", {}, "pause 1"],
    ["Resume", {}, "resume 1"],
    ["Crash", { keep: "all" }, "crash 1 keep all", "role(1) == DOWN"],
    ["Myid", { says: "3" }, "myid 1 is 3"],
    ["ZooCfg", {}, "zoo-cfg 1 names 1,2,3"],
    ["Trouble", { seed: "7", every: "2000" }, "trouble seed 7 every 2s times 5"],
    ["Calm", {}, "calm"],
  ] },
  "power failures": { start: PROPOSING, cases: [
    ["LoseSectors", {}, "lose-sectors 3 1", "role(3) == DOWN"],
    ["HoldReads", {}, "hold-reads 1"],
    ["PowerOff", {}, "power-off 1", "role(1) == DOWN"],
  ] },
  "links and messages": { start: PROPOSING, cases: [
    ["Hold", { from: "3", to: "1", kind: "PROPOSAL" }, /^hold/],
    ["Hold", { from: "3", to: "2" }, /^hold/],
    ["Release", { from: "3", to: "2" }, /^release/, "exists(3,/a) and last_logged(1) == (1,1)"],
    ["ReleaseAll", {}, /^release/],
    ["Lose", { from: "3", to: "1", kind: "PROPOSAL" }, /^release/, "role(1) == LOOKING and last_logged(1) == (1,1)"],
    ["Reset", { one: "3", other: "2" }, /^reset/, "role(2) == LOOKING"],
    ["Cut", {}, "cut 1 from 3"],
    ["Heal", {}, "heal 1 from 3"],
    ["CutOneWay", { from: "c1", to: "1" }, "cut c1->1"],
    ["Delay", { by: "250" }, "delay 1->2 250ms"],
    ["Jitter", {}, "jitter 1->2 100ms"],
    ["Lossy", { lost: "5" }, "lossy 1->2 5"],
    ["HealAll", {}, "heal"],
  ] },
  "disks and clocks": { start: PROPOSING, cases: [
    ["JumpClock", { by: "-90" }, "jump-clock 1 back 90s"],
    ["DriftClock", { fast: "-3" }, "drift-clock 1 -30000"],
    ["CopyDisk", {}, "copy-disk 1"],
    ["SlowDisk", {}, "slow-disk 1 500ms"],
    ["FillDisk", { left: "9" }, "fill-disk 1 9"],
    ["FreeDisk", {}, "free-disk 1"],
    ["FailDisk", {}, "fail-disk 1", "role(1) == DOWN"],
    ["FlipByte", { of: "record (1,1)" }, "flip-byte 1 record (1,1)"],
    ["Wipe", {}, "wipe 1"],
    ["RestoreDisk", {}, "restore-disk 1"],
    ["Start", {}, "start 1", "last_logged(1) == (1,1)"],
  ] },
  "a forged vote": { start: ["given election-alg 1", "start 1,2"], cases: [
    ["Forge", { leader: "1" }, /^forge 1->2 vote 1 \(9,9\)/, "count(NotificationReceived vote=(1,(9,9))) >= 1"],
  ] },
  "datagrams": { start: ["given election-alg 1", "start all"], cases: [
    ["Duplicate", {}, /^duplicate/],
    ["Deliver", {}, /^deliver/],
    ["Double", {}, "double 1->2"],
  ] },
};

async function choose(page: Page, act: Offered): Promise<void> {
  await page.keyboard.press("F");
  await page.locator(`[data-fault=${act}]`).press("Enter");
}

async function fill(page: Page, [act, fields]: Case): Promise<void> {
  await choose(page, act);
  if (act === "Deliver" || act === "Duplicate") {
    for (const key of ["ArrowDown", "Enter"]) await page.locator("[data-host=s1]").press(key);
    return page.keyboard.press("Escape");
  }
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`dialog [name=${name}]`);
    await (await field.getAttribute("type") ? field.fill(value) : field.selectOption(value));
  }
  await page.locator("dialog [type=submit]").press("Enter");
}

test("each act that is offered becomes the step that was meant", async () => {
  const stories = Object.values(STORIES);
  expect(new Set(stories.flatMap(({ cases }) => cases.map(([act]) => act)))).toEqual(new Set(OFFERED));
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.tablet });
  await opened(page);
  await page.locator(".faults").waitFor();
  for (const { start, cases } of stories) {
    await prepare(page, ...start);
    for (const one of cases) {
      const [act, , step, leadsTo] = one;
      await acting(page, () => fill(page, one)).catch((cause: unknown) => { throw new Error(`${act} was not done`, { cause }); });
      await page.locator("dialog").waitFor({ state: "detached" });
      expect(await lastStep(page), act).toMatch(step);
      expect(await page.locator(".narration").innerText(), act).not.toMatch(/[{}]|event\./);
      if (leadsTo) await reach(page, leadsTo);
    }
  }
  await close();
}, 240_000);

test("what lasts is counted, seen and mended, and what cannot be done says why", async () => {
  const { page, close } = await lab.open({ calm: true, greeted: true, size: SIZES.phone, language: "zh-CN", theme: "dark" });
  await opened(page);
  const lasting = ["pause 1", "slow-disk 2 1s", "fill-disk 2", "jump-clock 3 5s", "drift-clock 3 100", "delay 3->1 1s", "jitter 3->1 1s", "lossy c1->1 9"];
  await prepare(page, ...SERVING, ...lasting, "cut 2->3");
  await expect.poll(() => page.locator(".bears").textContent()).toMatch(/故障2台\s*无法过半/);
  await expect.poll(() => page.locator("[data-lasting]").count()).toBe(lasting.length);
  await page.locator("[data-act=more]").tap();
  expect(await page.locator("[data-fault=Start][aria-disabled=true]").innerText()).toContain("没有宕机的服务器");
  await picture(page, "faults-all");
  expect([...await axeFindings(page, { within: "dialog" }), ...await sideways(page, ".tabs")]).toEqual([]);

  await page.locator("[data-fault=Cut]").tap();
  await page.locator("[name=those] [value='1']").tap();
  await page.locator("dialog [type=submit][aria-disabled=true]").waitFor();
  await page.locator("[name=these] [value='3']").tap();
  expect(await page.locator("dialog code").innerText()).toBe("cut 3 from 1,2");
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
  await page.keyboard.press("Escape");

  await page.locator("dialog").waitFor({ state: "detached" });
  for (const key of ["2", "Enter"]) await page.keyboard.press(key);
  await acting(page, () => page.locator(".act-menu [data-mend=SlowDisk]").tap());
  expect(await lastStep(page)).toBe("slow-disk 2 1ms");
  for (let left = lasting.length - 1; left > 0; left -= 1) {
    await page.locator("dialog").waitFor({ state: "detached" });
    await page.keyboard.press("F");
    await acting(page, () => page.locator("[data-mend]").first().press("Enter"));
  }
  expect(await page.evaluate(() => window.zablab.lab.picture?.faults)).toMatchObject({ lasting: [], away: [], quorum: true });
  await holds(page, "leads(3)");
  await close();
});
