// Every key of the help, and every drag, long press and swipe: what each does to the run, as the core tells it.
import type { Locator, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { COMMANDS, meant } from "../../www/src/shell/keys";
import { acting, holds, lastStep, prepare, PROPOSING, reach, SERVING } from "./core";
import { type Lab, launch, picture, type Reader, SIZES, type Visit } from "./harness";
import { opened, skim, state } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

/** Both followers have the write on their disks, and their ACKs are under way: that of S1 comes first. */
const ACKING = [...PROPOSING, "run until last_durable(2) == (1,2) within 1s"];

async function visit(reader: Reader, ...lines: string[]): Promise<Visit> {
  const visit = await lab.open({ calm: true, greeted: true, ...reader });
  await opened(visit.page);
  await visit.page.locator(".faults").waitFor();
  await visit.page.locator("#about-s1").waitFor({ state: "attached" });
  await prepare(visit.page, ...lines);
  return visit;
}

const position = async (page: Page): Promise<number> => (await state(page)).position;
const mark = (page: Page) => page.evaluate(() => window.zablab.lab.picture?.frame.mark);
const cuts = (page: Page) => page.evaluate(() =>
  window.zablab.lab.picture?.cuts.filter(({ from, to }) => from < to).map(({ from, to }) => from + to).join(" "));
/** Whose ACK is still under way when the write is committed. */
const lateAck = async (page: Page): Promise<string | undefined> => {
  await reach(page, "exists(3,/a)");
  return (await state(page)).flights.find(({ kind }) => kind === "ACK")?.from;
};

type Point = { x: number; y: number };
const middle = async (of: Locator): Promise<Point> => {
  const box = await of.boundingBox();
  if (!box) throw new Error("it is not drawn");
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
};
const between = (a: Point, b: Point, share: number): Point => ({ x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share });
const server = (page: Page, sid: number): Promise<Point> => middle(page.locator(`[data-host=s${sid}]`));

async function drag(page: Page, from: Point, to: Point, meanwhile?: () => Promise<unknown>): Promise<void> {
  await page.mouse.move(from.x, from.y);
  await page.mouse.down();
  await page.mouse.move(to.x, to.y, { steps: 2 });
  await meanwhile?.();
  await page.mouse.up();
}

test("every key does what the help says", async () => {
  const { page, close } = await visit({}, ...ACKING);
  const used = new Set<string | undefined>();
  const press = async (...all: string[]): Promise<void> => {
    for (const keys of all) {
      const key = keys.split("+").at(-1) ?? "";
      used.add(meant({ key, shift: keys.includes("Shift"), control: keys.includes("Control"), alt: false }, true)?.command);
      await page.keyboard.press(keys);
    }
  };
  const act = (...keys: string[]): Promise<void> => acting(page, () => press(...keys));
  const moves = async (key: string): Promise<number> => {
    const now = (): Promise<number> => page.evaluate(() => window.zablab.lab.storyNow);
    const before = await now();
    await press(key);
    await expect.poll(now, { message: key }).not.toBe(before);
    return Math.sign(await now() - before);
  };

  // Time.
  await press("End");
  const end = await position(page);
  await press("Home");
  await holds(page, "steps() == 0");
  for (const key of [".", "ArrowRight", "PageUp", "Shift+ArrowRight", "Shift+ArrowRight"]) expect(await moves(key)).toBe(1);
  expect(await mark(page)).not.toBeNull();
  await press("End");
  await holds(page, `steps() == ${end}`);
  for (const key of [",", "ArrowLeft", "PageDown", "Shift+ArrowLeft"]) expect(await moves(key)).toBe(-1);
  expect(await mark(page)).toBe("committed");
  await press("2");
  for (const key of [">", "<"]) {
    await moves(key);
    expect(await page.evaluate(() => window.zablab.lab.picture?.frame.servers.map(({ sid }) => sid))).toContain(2);
  }
  await press("=", "-", "-", " ");
  expect(await page.evaluate(() => [window.zablab.lab.speed, window.zablab.lab.playing])).toEqual([0.5, true]);
  await press(" ");

  // Messages.
  await prepare(page, ...ACKING);
  await act("1", "ArrowDown", "}");
  expect(await lateAck(page)).toBe("s1");
  await prepare(page, ...ACKING);
  await act("2", "ArrowUp", "{");
  expect(await lateAck(page)).toBe("s1");
  await press("1", "ArrowDown", "u");
  await page.getByText("A TCP connection delivers nothing twice").first().waitFor();
  for (const [key, step] of [["h", /^hold/], ["h", /^release/], ["a", /^deliver/]] as const) {
    await act(key);
    expect(await lastStep(page)).toMatch(step);
  }
  await act("2", "ArrowDown", "d");
  await reach(page, "role(2) == LOOKING");
  await prepare(page, "given paxos peers 3", 'A1: prepare "x"', "run for 5ms");
  // The pieces of Paxos are loaded with its first run; until then, no piece can take the focus.
  await page.locator("[data-host=s2].mat").waitFor();
  await act("2", "ArrowDown", "u");
  expect((await state(page)).flights.filter(({ to }) => to === "s2")).toHaveLength(2);

  // Servers, links and branches.
  await prepare(page, "given servers 5", ...SERVING);
  await act("p", "1", "2", "3", "3", "4", "4", "1", "1", "Enter");
  expect(await cuts(page)).toBe("s1s3 s1s4 s1s5 s2s3 s2s4 s2s5");
  await act("f");
  await act("1", "c", "4");
  expect(await cuts(page)).toBe("s1s4");
  await act("5", "x");
  for (const [key, role] of [["Control+z", "LEADING"], ["Control+Shift+z", "DOWN"]] as const) {
    await press(key);
    await holds(page, `role(5) == ${role}`);
  }
  const own = (await state(page)).branch;
  for (const [key, branch] of [["]", own + 1], ["[", own]] as const) {
    await press(key);
    await expect.poll(async () => (await state(page)).branch).toBe(branch);
  }
  await act("5", "x");
  await holds(page, "role(5) != DOWN");
  await page.locator("[data-rename]").waitFor();
  await press("b");
  await page.locator("input:focus").fill("mine");
  await press("Enter");
  await expect.poll(() => page.evaluate(() => window.zablab.lab.lanes.find(({ current }) => current)?.name)).toBe("mine");

  // The page.
  await page.locator("dialog").waitFor({ state: "detached" });
  for (const [key, tab] of Object.entries({ e: "story", i: "server", m: "message", v: "votes", l: "log", t: "tree", o: "clients", S: "sessions", k: "checks" })) {
    await press(key);
    await page.locator(`#tab-${tab}[aria-selected=true]`).waitFor();
  }
  const heard = page.locator(".narration + [aria-live]");
  await heard.filter({ hasText: "S5 starts" }).waitFor();
  await press("R");
  await heard.filter({ hasText: /Server 1.*Server 5.*tolerated/s }).waitFor();
  await press("r");
  await heard.filter({ hasText: "S5 starts" }).waitFor();
  const opens = { "ContextMenu": ".act-menu", "F": "[data-fault=Crash]", "y": "dialog", "?": "dialog", "w": "[name=path]:focus", "/": "[data-find]:focus" };
  for (const [key, what] of Object.entries(opens)) {
    await press("1", key);
    await page.locator(what).waitFor();
    await press("Escape");
    await page.locator(what).waitFor({ state: "detached" });
  }
  await press("g");
  await page.locator("section.diagram").waitFor({ state: "detached" });

  // A lesson.
  await page.goto(`${lab.url}#/lesson/el-1`);
  await page.locator(".lesson [data-on]").waitFor();
  await skim(page);
  await press("=", "=", "=", "n");
  await page.locator(".parts li:nth-child(2) [aria-current]").waitFor();
  await press("N");
  await page.locator(".parts li:first-child [aria-current]").waitFor();

  expect(COMMANDS.filter((command) => !used.has(command))).toEqual([]);
  await close();
}, 240_000);

test("a mouse draws cuts and walls, and drags messages and time", async () => {
  const { page, close } = await visit({}, ...SERVING);
  const [s1, s2, s3] = [await server(page, 1), await server(page, 2), await server(page, 3)];
  const [on13, on23] = [between(s1, s3, 0.5), between(s2, s3, 0.5)];
  const wall = [between(on13, on23, -0.3), between(on13, on23, 1.2)] as const;
  await drag(page, ...wall, () => page.keyboard.press("Escape"));
  await acting(page, () => drag(page, wall[0], between(on13, on23, 0.4)));
  expect(await cuts(page)).toBe("s1s3");
  await acting(page, () => drag(page, ...wall, () => picture(page, "drawing-a-wall")));
  expect(await cuts(page)).toBe("s1s3 s2s3");
  await acting(page, () => page.locator(".faults [data-act=healAll]").click());
  for (const what of [".faults [data-act=wall]", "[data-host=s2]"]) await page.locator(what).click();
  await acting(page, () => page.locator("[data-build]").click());
  expect(await cuts(page)).toBe("s1s2 s2s3");

  const ack = (nth: number): Promise<Point> => middle(page.locator("[data-layer=messages] > g").nth(nth));
  await prepare(page, ...ACKING);
  await acting(page, async () => drag(page, await ack(1), between(s2, s3, 0.8)));
  expect(await lateAck(page)).toBe("s1");
  await prepare(page, ...ACKING);
  const first = await ack(0);
  await page.mouse.click(first.x, first.y, { button: "right" });
  await acting(page, () => page.locator(".act-menu [data-act=later]").click());
  expect(await lateAck(page)).toBe("s1");
  await prepare(page, ...ACKING);
  await acting(page, async () => drag(page, await ack(0), { x: s1.x, y: 5 }));
  await reach(page, "role(1) == LOOKING");

  const end = await position(page);
  const axis = await middle(page.getByRole("slider"));
  await drag(page, axis, { x: 0, y: axis.y });
  await holds(page, "time() == 0");
  await page.getByRole("button", { name: "To the end" }).click();
  await holds(page, `steps() == ${end}`);
  await page.getByRole("button", { name: "One step back" }).click({ modifiers: ["Shift"] });
  expect(await mark(page)).toBe("committed");
  await page.getByRole("button", { name: "Undo" }).click();
  await holds(page, "count(MessageLost) == 0 and last_durable(1) == (1,2) and role(1) == FOLLOWING");
  await page.getByRole("button", { name: "Redo" }).click();
  await expect.poll(() => lastStep(page)).toMatch(/^lose/);
  await page.getByRole("button", { name: "To the start" }).click();
  await holds(page, "steps() == 0");
  await close();
});

test("a finger swipes through the story, rests on a step, and pauses a server", async () => {
  const { page, close } = await visit({ size: SIZES.phone }, ...PROPOSING);
  const devtools = await page.context().newCDPSession(page);
  const touch = (type: "touchStart" | "touchMove" | "touchEnd", ...touchPoints: Point[]) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints });
  const text = await middle(page.locator(".narration"));
  for (const [by, durable] of [[-100, "(1,2)"], [100, "(1,1)"]] as const) {
    await touch("touchStart", text);
    await touch("touchMove", { ...text, x: text.x + by });
    await touch("touchEnd");
    await holds(page, `last_durable(3) == ${durable}`);
  }
  await touch("touchStart", await middle(page.getByRole("button", { name: "One step on" })));
  await holds(page, "exists(3,/a)");
  await touch("touchEnd");
  expect(await mark(page)).toBe("committed");

  await page.locator("[data-host=s2]").tap();
  for (const act of ["pause", "resume"]) {
    await page.locator("[data-host=s2]").tap();
    await acting(page, () => page.locator(`.act-menu [data-act=${act}]`).tap());
    expect(await lastStep(page)).toBe(`${act} 2`);
  }
  await close();
});
