// The first minute of a newcomer: a bet, the answer with its reason, a crash, and the doors.
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { fastForward, runFor, runUntil } from "./clock";
import { axeFindings, launch, LANGUAGES, sideways, SIZES, waitFor } from "./harness";
import type { Lab, Reader, Visit } from "./harness";
import { state, until } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const pace = (page: Page, speed: number): Promise<void> => page.evaluate((to) => window.zablab.lab.setSpeed(to), speed);
const begin = async (reader: Reader = {}): Promise<Visit> => {
  const visit = await lab.open(reader);
  await visit.page.locator(".first").waitFor();
  return visit;
};

/** From one mark of the run to the next, until the card has something. */
const stepTo = async (page: Page, wanted: string): Promise<void> => {
  for (let marks = 0; marks < 10 && await page.locator(wanted).count() === 0; marks += 1) {
    await page.evaluate(() => window.zablab.lab.stepForward({ chapter: true }));
  }
};

const toDoors = async ({ page }: Visit): Promise<void> => {
  await stepTo(page, "[data-try]");
  await page.locator("[data-try]").click();
  await page.locator(".first [data-bet]").first().waitFor();
  await stepTo(page, "[data-on]");
  await page.locator("[data-on]").click();
  await page.locator("[data-door]").first().waitFor();
};

/** Waits until time stands still for the question. It says so, and nothing moves. */
const asked = async (page: Page): Promise<void> => {
  const waits = (): Promise<boolean> => page.evaluate(() => window.zablab.lab.waitsFor("question"));
  await runUntil(page, waits);
  expect(await waits(), JSON.stringify(await state(page))).toBe(true);
  expect(await page.locator(".first .said").innerText()).toMatch(/Time stands still|时间先停住了/);
  expect((await state(page)).servers.some((server) => server?.role === "Leading")).toBe(false);
};

test.each(LANGUAGES)("in %s time stands still until one has bet, and the narrator's reason is the answer, twice", async (language) => {
  const visit = await begin({ language });
  const { page, close } = visit;
  const card = page.locator(".first");
  await pace(page, 4);
  await asked(page);
  const { position } = await state(page);
  await runFor(page, 1_000);
  expect((await state(page)).position).toBe(position);
  // By keys alone. It goes on at once.
  await page.locator('[data-bet="1"]').focus();
  await page.keyboard.press("Enter");
  expect(await page.locator('[data-bet="1"]').getAttribute("aria-pressed")).toBe("true");
  expect((await state(page)).playing).toBe(true);

  await fastForward(page, () => document.querySelector("[data-try]")?.checkVisibility());
  expect((await state(page)).servers[2]?.role).toBe("Leading");
  expect(await card.locator("h2").innerText()).toMatch(/S3.*S1|S1.*S3/);
  // It is a part of what the story has told.
  const why = await card.locator("p").innerText();
  expect(why).toContain("zxid");
  expect((await page.locator("#pane").innerText()).replaceAll(/\s/g, "")).toContain(why.replaceAll(/\s/g, ""));
  // What had the focus is gone; it is not lost.
  expect(await card.evaluate((element) => element.contains(document.activeElement))).toBe(true);

  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await until(page, "S3 is down", ({ servers }) => servers[2] === null);
  expect(await page.locator("[data-bet]:not([data-bet=none])").count()).toBe(2);
  await asked(page);
  // Space lets time go on without a bet.
  await page.locator("#pane").focus();
  await page.keyboard.press("Space");
  await fastForward(page, () => document.querySelector("[data-on]")?.checkVisibility());
  expect((await state(page)).servers[1]?.role).toBe("Leading");
  expect(await card.locator("p").innerText()).toMatch(/S1.*S2|S2.*S1/);
  await close();
}, 240_000);

test("on a phone the question waits behind what one reads about it; closed, it holds nobody up", async () => {
  const { page, close } = await begin({ size: SIZES.phone });
  await page.locator("#tab-votes").tap();
  await pace(page, 4);
  await fastForward(page, () => document.querySelector(".open button")?.checkVisibility());
  await page.locator(".open button").tap();
  await page.locator(".first .close").tap();
  await until(page, "S3 leads", ({ servers }) => servers[2]?.role === "Leading");
  await close();
}, 240_000);

test("each door leads where it says", async () => {
  const visit = await begin({ calm: true });
  const { page, close } = visit;
  await toDoors(visit);
  await page.locator("[data-door=build]").click();
  await page.locator("dialog").waitFor();
  await page.keyboard.press("Escape");

  // What is no run is refused, and the card stays for another try.
  await page.locator(".first [data-door=open]").click();
  await page.locator(".first [name=link]").fill("https://example.org/");
  await page.keyboard.press("Enter");
  await page.locator(".problem").waitFor();
  const link = (await page.evaluate(() => window.zablab.lab.exportAs("zlab")))?.text ?? "";
  const bytes = Buffer.from(link.replace("#/lab/z1.", ""), "base64url");
  await page.locator(".first [name=file]").setInputFiles({ name: "run.zlab", mimeType: "", buffer: bytes });
  await page.locator(".first").waitFor({ state: "detached" });
  expect((await state(page)).servers[2]).toBeNull();

  // It does not come again.
  await page.goto("about:blank");
  await page.goto(lab.url);
  await waitFor(page, () => window.zablab?.lab.status === "ready");
  await runFor(page, 1_500);
  expect(await page.locator(".first").count()).toBe(0);
  await close();
}, 180_000);

test.each(["write", "lock"])("the door %s shows clients that ask for it", async (door) => {
  const visit = await begin();
  const { page, close } = visit;
  await toDoors(visit);
  await page.locator(`[data-door=${door}]`).click();
  await page.locator(".first").waitFor({ state: "detached" });
  // The story goes on from where the requests set out, through followers.
  const asked = await until(page, "the request is under way", ({ flights, playing }) =>
    playing && flights.some(({ kind }) => kind === "create"));
  expect(asked.servers.map((server) => server?.role)).toEqual(["Following", "Following", "Leading"]);
  expect(asked.clients).toEqual(door === "write" ? [1] : [1, 2]);
  expect(await page.evaluate(() => window.zablab.lab.problem)).toBeNull();
  await close();
}, 120_000);

test("the door paxos shows two proposers", async () => {
  const visit = await begin();
  const { page, close } = visit;
  await toDoors(visit);
  await page.locator("[data-door=paxos]").click();
  await page.locator(".first").waitFor({ state: "detached" });
  await waitFor(page, () => window.zablab.lab.picture?.servers.some(({ paxos }) => paxos));
  await close();
}, 60_000);

test("a link, a reload and whoever has closed it are not greeted", async () => {
  const { page, close } = await begin();
  await page.locator(".first .close").click();
  await page.reload();
  await waitFor(page, () => window.zablab?.lab.status === "ready" && window.zablab.lab.picture);
  await runFor(page, 1_500);
  expect(await page.locator(".first").count()).toBe(0);
  await close();
});

test.each(["desktop", "phone"] as const)("on a %s what the card offers is found again after it was closed", async (width) => {
  const { page, close } = await begin({ size: SIZES[width] });
  await page.locator(".first .close").click();
  // From the help, too, and back to it.
  await page.locator(".top .help").click();
  await page.locator("dialog ul button").click();
  await page.locator("dialog [data-door=open]").click();
  expect(await page.evaluate(() => document.activeElement?.getAttribute("name"))).toBe("link");
  await page.keyboard.type("https://example.org/");
  await page.keyboard.press("Enter");
  await page.locator("dialog [role=alert]").waitFor();
  expect(await axeFindings(page, { within: "dialog" })).toEqual([]);
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  expect(await page.evaluate(() => document.activeElement?.classList.contains("help"))).toBe(true);

  await page.locator(".top .new").focus();
  await page.keyboard.press("Enter");
  await page.locator("dialog [data-door=lock]").focus();
  await page.keyboard.press("Enter");
  await page.locator("dialog").waitFor({ state: "detached" });
  await until(page, "both clients ask for the lock", ({ clients, flights }) =>
    clients.length === 2 && flights.some(({ kind }) => kind === "create"));
  await close();
}, 120_000);

test("on a phone it hides nothing, fits, and axe finds nothing", async () => {
  const visit = await begin({ size: SIZES.phone });
  const { page, close } = visit;
  const isClear = async (): Promise<void> => {
    const board = await page.locator(".board").boundingBox();
    const card = await page.locator(".first").boundingBox();
    expect((board?.y ?? 0) + (board?.height ?? 0)).toBeLessThanOrEqual((card?.y ?? 0) + 1);
    expect(await sideways(page, ".faults, .tabs, .time")).toEqual([]);
    expect(await axeFindings(page, { within: ".first" })).toEqual([]);
  };
  await isClear();
  await toDoors(visit);
  await isClear();
  await close();
}, 180_000);
