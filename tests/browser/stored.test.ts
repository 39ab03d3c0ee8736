// What servers store is seen: a write arrives in one tree after the other, `get` shows what it read,
// and the clients say who holds a lock and who waits.
import { afterAll, beforeAll, expect, test } from "vitest";

import { launch } from "./harness";
import type { Lab } from "./harness";
import { opened } from "./reader";

let lab: Lab;
beforeAll(async () => {
  lab = await launch();
});
afterAll(() => lab.close());

const START = `zablab script 1
given servers 3
given seed 1
given clients c1 c2
`;

test("trees side by side, the value of a read, and the holder of a lock", async () => {
  const { page, close } = await lab.open({ language: "en" });
  await page.locator("button[data-host=s1]").waitFor();
  await page.evaluate(() => { window.zablab.lab.pause(); });
  await opened(page);
  await page.evaluate(async (start) => {
    const { lab } = window.zablab;
    await lab.open(start, ["start all", "c1: connect 1", "c2: connect 2"]);
    for (let n = 0; n < 400 && !lab.picture?.clients.every(({ state }) => state === "Connected"); n += 1) {
      await lab.stepForward();
    }
    await lab.act('c1: create "/color" "red"');
  }, START);

  // From step to step, until the first tree has it, and then until all have.
  await page.keyboard.press("t");
  const cells = (path: string): Promise<string[]> => page.locator("tbody tr", { has: page.getByRole("button", { name: path, exact: true }) })
    .locator("td").allInnerTexts();
  const forward = (): Promise<boolean> => page.evaluate(() => window.zablab.lab.stepForward());
  const seen = new Set<string>();
  for (let n = 0; n < 40 && seen.size < 4; n += 1) {
    await forward();
    const now = (await cells("/color")).map((cell) => cell.replace(/\s+/g, " ").trim());
    if (now.length > 0) seen.add(now.join(" | "));
    if (now.length > 0 && now.every((cell) => cell === "red ver. 0")) break;
  }
  // The leader has it first.
  expect([...seen][0]).toBe("– | – | red ver. 0");
  expect([...seen].at(-1)).toBe("red ver. 0 | red ver. 0 | red ver. 0");
  await page.getByRole("button", { name: "/color", exact: true }).click();
  await page.getByText("persistent: stays until it is deleted").waitFor();

  await page.evaluate(async () => {
    const { lab } = window.zablab;
    const go = async (until: () => boolean | undefined): Promise<void> => {
      for (let n = 0; n < 200 && !until(); n += 1) await lab.stepForward();
    };
    await lab.act('c1: get "/color"');
    await go(() => lab.picture?.clients[0]?.done.some(({ found }) => found === "red"));
    await lab.act("c2: lock /lock");
    await go(() => lab.picture?.clients[1]?.claims[0]?.held);
    await lab.act("c1: lock /lock");
  });
  await page.getByRole("button", { name: "Client c2, connected to server 2, holds /lock" }).waitFor();
  await page.getByRole("button", { name: "Client c1, connected to server 1, waits for /lock" }).click();
  await page.locator("#pane td", { hasText: "red" }).waitFor();
  expect(await page.locator("#pane").innerText()).toMatch(/lock\s+\/lock\s+waits/);
  await close();
}, 120_000);
