// The whole course in the page: a reader goes through each lesson, wanders off, does its task, and practises.
import { readdirSync, readFileSync } from "node:fs";

import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { axeFindings, launch, picture, sideways, SIZES } from "./harness";
import type { Lab, Reader } from "./harness";
import "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const FOLDER = new URL("../../lessons/", import.meta.url);
const LESSONS = readdirSync(FOLDER, { recursive: true, encoding: "utf8" }).flatMap((path) => /^(.+).en\.md$/.exec(path)?.[1] ?? []);
const READERS: Record<string, Reader> = {
  desktop: {},
  ...(process.env["PICTURES"] ? { phone: { size: SIZES.phone, language: "zh-CN" } } : {}),
};

/** The lines with which a script reaches a goal. */
const solutionOf = (id: string, goal: string): string[] => {
  const after = readFileSync(new URL(`${id}/script.txt`, FOLDER), "utf8").split(new RegExp(`^goal ${goal} .*`, "m"))[1] ?? "";
  const lines = after.split(/^(?:mark|predict|goal) /m)[0]?.replace(/^----\n(.+\n)*/gm, "").split("\n") ?? [];
  return lines.filter((line) => !/^(#|expect|$)/.test(line));
};

/** Does them, but only at moments at which the step button stops. Runs in the page. */
const solve = async (lines: string[]): Promise<void> => {
  const { lab } = window.zablab;
  const holds = (predicate: string): Promise<boolean> => lab.check(predicate, lab.cursor);
  const now = (): number => lab.picture?.frame.at_us ?? 0;
  const isDone = (): boolean => document.querySelector(".lesson h2") !== null;
  lab.pause();
  for (const line of lines) {
    const [, event, times = 1] = /^run until event (.+?)(?: times (\d+))? within/.exec(line) ?? [];
    let before = 0;
    while (event && await holds(`count(${event}) > ${before}`)) before += 1;
    const until = event ? `count(${event}) >= ${before + Number(times)}` : /^run until (.+) within/.exec(line)?.[1];
    const [, time, unit] = /^run for (\d+)(ms|s)$/.exec(line) ?? [];
    const end = now() + Number(time ?? 0) * (unit === "s" ? 1e6 : 1e3);
    if (isDone()) return;
    if (!line.startsWith("run ")) await lab.act(line);
    for (let steps = 0; !isDone() && (until ? !await holds(until) : now() < end); steps += 1) {
      if (lab.problem || steps > 300 || !await lab.stepForward()) throw new Error(`not reached: ${line} ${lab.problem?.message ?? ""}`);
    }
    if (lab.problem) throw new Error(`${line}: ${lab.problem.message}`);
  }
};

/** Presses a button of the card, and tells what the card has once the picture has followed. */
const press = (page: Page, button: string | null) => page.evaluate(async (button) => {
  const find = (what: string) => document.querySelector<HTMLElement>(`.lesson${what}`);
  if (button) {
    const found = find(` ${button}`);
    if (!found) throw new Error(`no ${button} in: ${find("")?.innerText}`);
    found.click();
  }
  do await new Promise((done) => { setTimeout(done); });
  while (!find(":not([data-moving])"));
  const { lab } = window.zablab;
  if (lab.problem) throw new Error(lab.problem.message);
  // What would play now is jumped over.
  if (find("[data-doing=watches]") && !find(" [data-back]")) {
    find(" [data-skip]")?.click();
    do await new Promise((done) => { setTimeout(done); });
    while (find("[data-moving]"));
  }
  const { part = "", doing } = find("")?.dataset ?? {};
  return { part, doing, asks: find(" [data-answer]") !== null, verdict: find(" .box h2")?.innerText, place: [lab.cursor.branch, lab.cursor.position] };
}, button);

const goThrough = async (page: Page, id: string, look: (name: string) => Promise<void>): Promise<void> => {
  await page.evaluate((id) => { window.location.hash = `#/lesson/${id}`; }, id);
  await page.waitForFunction((id) => window.location.hash.startsWith(`#/lesson/${id}/`), id, { polling: 20 });
  let card = await press(page, null);
  let [hasWandered, tasks] = [false, 0];
  for (;;) {
    if (card.part === "end") await page.waitForFunction(() => document.querySelector(".lesson a[href^='#/scenario/']"), null, { polling: 20 });
    await look(card.part);
    if (card.asks && !hasWandered) {
      hasWandered = await page.evaluate(() => {
        const { lab } = window.zablab;
        const server = lab.picture?.servers.find(({ up, paxos }) => up ?? paxos?.up);
        return lab.act(`crash ${server?.paxos?.name ?? server?.sid}`);
      });
      expect(await press(page, "[data-back]")).toEqual(card);
    }
    if (card.asks) {
      expect(await press(page, "[data-answer]")).toMatchObject({ part: card.part, verdict: expect.stringMatching(/[:：]\s*[^\s{]/) as string });
      await look(`${card.part}-why`);
    } else if (card.doing === "acts") {
      await page.evaluate(solve, solutionOf(id, card.part));
      await page.locator(".lesson .right").waitFor();
      tasks += 1;
      await look(`${card.part}-why`);
    }
    if (card.part === "practice") break;
    card = await press(page, card.part === "end" ? "[data-practise]" : "[data-on]");
  }
  expect([hasWandered, tasks > 0]).toEqual([true, true]);
};

test.each(Object.entries(READERS))("each goal of each lesson is reached, on a %s", async (name, reader) => {
  const { page, close } = await lab.open({ ...reader, calm: true, route: "#/learn/answers" });
  const lessons = process.env["LESSON"]?.split(" ") ?? LESSONS;
  const failures: string[] = [];
  for (const id of lessons) {
    let count = 10;
    await goThrough(page, id, (part) => picture(page, `course/${id}/${name}-${count += 1}-${part}`))
      .catch((error: Error) => failures.push(`${id}: ${error.message}`));
  }
  expect(failures).toEqual([]);
  await page.locator(".top .learn").click();
  await expect.poll(() => page.locator(".map .done").count()).toBe(lessons.length);
  await close();
}, 1_200_000);

test("a student goes on from the map, and a teacher reads the student's code", async () => {
  const { page, close } = await lab.open({ calm: true, route: "#/lesson/el-1/q2" });
  const isSound = async (name: string, within: string): Promise<void> => {
    await picture(page, `course/${name}`);
    expect([...await axeFindings(page, { within }), ...await sideways(page, ".tabs, .faults")], name).toEqual([]);
  };
  await page.locator("[data-answer]").first().waitFor();
  await press(page, "[data-answer=takes-over]");
  await isSound("why", ".lesson");
  await page.getByRole("link", { name: "Lessons", exact: true }).click();
  expect(await page.getByRole("link", { name: "Go on with lesson 2" }).getAttribute("href")).toBe("#/lesson/el-1/q2");
  await page.locator("figure [data-host]").first().waitFor();
  await isSound("home", ".course");

  await page.getByRole("link", { name: "Answer codes" }).click();
  await page.getByRole("textbox", { name: "Name" }).fill("李明");
  const code = await page.getByLabel("Your answer code").inputValue();
  await page.getByLabel("Codes of your students").fill(`${code}\n${code.slice(0, -3)}`);
  await page.getByText("1 of 1 said: Yes, its number is the largest").waitFor();
  expect(await page.locator(".class tbody tr > *").allInnerTexts()).toEqual(["李明", "–", "0/1", "–", "–"]);
  expect(await page.getByRole("alert").innerText()).toContain("line 2 is cut off");
  await isSound("answers", ".course");
  await close();
});
