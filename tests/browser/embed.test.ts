// A moment inside somebody else's page: one line that is pasted there shows it, and that page can steer it.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";

import { DIST, launch } from "./harness";
import type { Lab, Visit } from "./harness";
import { opened, state } from "./reader";
import { type FileServer, serve } from "./server";

declare const heard: object[];

/** A teacher's own site, at another origin. */
let site: Lab;
let folder: string;
let host: FileServer;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "zablab-slides-"));
  [host, site] = await Promise.all([serve(DIST, "/some/where/"), launch("/", folder)]);
});
afterAll(async () => {
  await Promise.all([host.close(), site.close(), rm(folder, { recursive: true })]);
});

const slides = async (body: string): Promise<Visit> => {
  const listens = "const heard = []; onmessage = ({ data }) => heard.push(data);";
  await writeFile(join(folder, "index.html"), `<!doctype html><meta charset="utf-8"><link rel="icon" href="data:,"><script>${listens}</script>
    <div id="app"><h1>Elections</h1>${body}<div style="height: 200vh"></div></div>`);
  return site.open({ calm: true, greeted: true });
};
const send = (page: Page, command: object): Promise<void> =>
  page.evaluate(({ command, url }) => window.frames[0]?.postMessage({ zablab: 1, ...command }, url), { command, url: host.url });

test("the pasted line shows the moment that was shared, lets the page scroll, and obeys nobody", async () => {
  const teacher = await slides("");
  await teacher.page.goto(host.url);
  await opened(teacher.page);
  await teacher.page.evaluate(async () => { for (let n = 0; n < 12; n += 1) await window.zablab.lab.stepForward(); });
  const shared = await state(teacher.page);
  await teacher.page.getByRole("button", { name: "Share" }).click();
  await teacher.page.getByText("served by your own computer").waitFor();
  const pasted = () => teacher.page.locator("#share-embed").inputValue();
  await expect.poll(pasted).toMatch(/^<iframe src="http:[^"]*\/some\/where\/\?embed&amp;lang=en#\/lab\/z1\.[^"]*" /);
  const line = await pasted();
  await teacher.close();

  const { page, close } = await slides(line);
  const frame = page.frameLocator("iframe");
  await frame.locator("button[data-host=s3]").waitFor();
  const position = () => frame.locator("main").evaluate(() => window.zablab.lab.cursor.position);
  await send(page, { do: "seek", position: 0 });
  await frame.getByRole("button", { name: "Transcript" }).click();
  await frame.getByRole("dialog").getByRole("listitem").nth(11).waitFor();
  await page.keyboard.press("Escape");
  expect(await position()).toBe(shared.position);
  expect(await frame.getByRole("link", { name: "Open the whole lab" }).getAttribute("href")).toMatch(/^\/some\/where\/\?lang=en#\/lab\/z1\./);
  await frame.getByRole("slider").press("PageDown");
  await expect.poll(position).toBeGreaterThan(shared.position);
  await frame.locator(".stage").hover();
  await page.mouse.wheel(0, 200);
  await expect.poll(() => page.evaluate(() => window.scrollY)).toBeGreaterThan(0);
  expect(await page.evaluate(() => heard)).toEqual([]);
  await close();
});

test("it loads when it is seen, and talks with the page whose origin it was given", async () => {
  const address = `${host.url}?embed=1&lesson=el-1&step=3&theme=dark&origin=${site.url}`;
  const { page, requests, close } = await slides(`<iframe src="${address}" width="800" height="450" style="margin-top: 200vh"></iframe>`);
  const frame = page.frameLocator("iframe");
  const hears = (news: object) =>
    expect.poll(() => page.evaluate(() => heard)).toContainEqual(expect.objectContaining({ zablab: 1, ...news }));
  await frame.locator(".embed > button").waitFor({ state: "attached" });
  expect(requests.filter((url) => /worker|\.wasm/.test(url))).toEqual([]);
  await page.locator("iframe").scrollIntoViewIfNeeded();
  await hears({ is: "ready", bugs: [] });
  await hears({ is: "step", lesson: "el-1", step: 3, steps: 8 });
  expect(await frame.locator("html").getAttribute("data-theme")).toBe("dark");
  await frame.getByRole("button", { name: "A follower" }).click();
  await hears({ is: "answered", question: "q1", said: "follows", answer: "wins" });
  await send(page, { do: "goto", step: 9 });
  await hears({ is: "error", message: "This lesson has no part 9, only 1 to 8." });
  await send(page, { zablab: 2, do: "play" });
  await hears({ is: "error", message: "version 2; this page knows 1" });

  await send(page, { do: "goto", to: "#/bug/M02" });
  await send(page, { do: "step", by: 30 });
  await hears({ is: "ready", bugs: ["M02"] });
  await hears({ is: "event", broken: expect.arrayContaining(["L2"]) as string[] });
  await send(page, { do: "seek", position: 3 });
  await expect.poll(() => page.evaluate(() => heard.at(-1))).toMatchObject({ is: "event", position: 3, broken: [] });
  for (const [what, name] of [["play", "Pause"], ["pause", "Play"]] as const) {
    await send(page, { do: what });
    await frame.getByRole("button", { name }).waitFor();
  }
  await send(page, { do: "setTheme", theme: "light" });
  await send(page, { do: "setLang", lang: "zh-CN" });
  await frame.locator("html[data-theme=light]").getByRole("note", { name: "错误协议" }).waitFor();
  // Neither is the reader's own choice.
  expect(await frame.locator("main").evaluate(() => Object.keys(localStorage).sort())).toEqual(["zablab.place"]);
  await close();
});
