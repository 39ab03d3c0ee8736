// Sharing and opening runs, a known bug from its list to its cause, and recovery after a simulator crash.
import { readFileSync } from "node:fs";

import { expect } from "vitest";

import { test } from "./fixtures";
import { waitFor } from "./harness";
import { chooseScenario, download, drop, opened, state } from "./reader";
import { en, inOrder } from "./wording";

const WARNING = en.like("bugs.warning", { bugs: "M02" });

test("a known bug is marked on every export, and its run comes back from a link or a file", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true, theme: "dark" });
  await chooseScenario(page, en("scenario.bugs"));
  await page.locator("[type=search]:not(header *)").fill("3911");
  await page.getByRole("link", { name: en("bugs.watch") }).click();
  const warning = page.getByRole("note", { name: en("bugs.mode") });
  await warning.getByText(en("bug.M02")).waitFor();
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    while (lab.picture?.broken.length === 0) await lab.player.stepForward();
  });
  const { position } = await state(page);

  await page.getByRole("button", { name: en("header.share") }).click();
  const run = await download(page, en("share.run"));
  expect(run.toString("latin1", 0, 4)).toBe("ZLAB");
  const svg = (await download(page, en("share.svg"))).toString();
  expect(svg).toMatch(WARNING);
  expect(svg).not.toMatch(/var\(|color-mix|class=|data-|<foreignObject/);
  expect((await download(page, en("share.transcript"))).toString()).toMatch(WARNING);
  expect((await download(page, en("share.script"))).toString()).toContain("given bug M02");
  await page
    .getByRole("dialog")
    .getByRole("button", { name: en("view.diagram") })
    .click();
  expect(await page.getByLabel(en("share.embed")).inputValue()).toContain("view=diagram");
  expect((await download(page, en("share.png"))).toString("latin1", 1, 4)).toBe("PNG");

  // A link to a violation opens the diagram. Mail programs may append punctuation.
  await page.goto(`${await page.getByLabel(en("share.link")).inputValue()}).`);
  await page.getByRole("tabpanel", { name: en("view.diagram") }).waitFor();
  await warning.getByRole("button").click();
  await page.getByRole("group", { name: en("diagram.twin.correct") }).waitFor();

  await drop(page, "notes.txt", "Buy milk.");
  await page.getByRole("alert").getByText("notes.txt").waitFor();
  expect((await state(page)).position).toBe(position);
  await drop(page, "five.txt", "zablab script 2\ngiven servers 5\nstart 1..4\n");
  await waitFor(page, () => window.zablab.lab.picture?.servers.length === 5);
  await warning.waitFor({ state: "detached" });

  await chooseScenario(page, en("scenario.open"));
  const input = page.locator("input[type=file]");
  await input.setInputFiles({ name: "half.zlab", mimeType: "", buffer: run.subarray(0, 40) });
  await page.getByRole("dialog").getByText("half.zlab").waitFor();
  await input.setInputFiles({ name: "run.zlab", mimeType: "", buffer: run });
  await page.getByRole("dialog").waitFor({ state: "detached" });
  expect((await state(page)).position).toBe(position);
  await close();
});

test("a script that is not Unicode opens in the encoding that the user chooses", async ({
  lab,
}) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  const big5 = Buffer.from("zablab script 2\nstart all # \xa7\x41\xa6\x6e\n", "latin1");
  const dialog = page.getByRole("dialog", { name: en("encoding.title") });

  await drop(page, "old.txt", big5);
  await dialog.getByRole("button", { name: en("dialog.close") }).click();
  await page.getByRole("alert").getByText(en("input.no-encoding")).waitFor();

  await drop(page, "old.txt", big5);
  await dialog.getByRole("button", { name: /你好.*Big5/ }).click();
  await waitFor(page, () => window.zablab.lab.source?.includes("你好") === true);
  await close();
});

test("an image shows a truncated entry, as the stage does", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    const given = "given log all: (1,1)\ngiven log 1: (1,2)\n";
    const steps = "start 2,3\nrun for 1s\nstart 1\nrun for 1s\n";
    await lab.opener.openPlayed(`zablab script 2\ngiven servers 3\n${given}${steps}`, Infinity);
    lab.player.seekPosition(lab.marks.find(({ mark }) => mark === "truncated")?.position ?? 0);
  });
  await page
    .locator("[data-stage]")
    .getByText(inOrder("1:2", en("stage.key.truncated")))
    .waitFor();
  await page.getByRole("button", { name: en("header.share") }).click();
  expect((await download(page, en("share.svg"))).toString()).toMatch(
    new RegExp(`1:2\\W* ${en.like("stage.key.truncated").source}`),
  );
  await close();
});

test("after the simulator crashes, the run can be saved and continued", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.evaluate(async () => {
    const { lab } = window.zablab;
    for (let count = 0; count < 6; count += 1) await lab.player.stepForward();
    lab.player.stepBack();
    await lab.edits.act("crash 1");
  });
  const before = await state(page);
  // The worker sends this message after a panic.
  await page
    .workers()[0]
    ?.evaluate(() => self.postMessage({ is: "failed", message: "index out of bounds" }));
  await page.getByRole("alert").getByText("index out of bounds").waitFor();
  expect((await download(page, en("stopped.save"))).toString("latin1", 0, 4)).toBe("ZLAB");
  await Promise.all([
    page.waitForEvent("load"),
    page.getByRole("button", { name: en("stopped.again") }).click(),
  ]);
  await opened(page);
  expect(await state(page)).toEqual(before);
  await close();
});

test("a file opens from a page that has no use for it", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  const recording = readFileSync(new URL("../../sim/tests/recordings/race.zrec", import.meta.url));
  for (const [index, route] of ["start", "real/logs", "learn/teach"].entries()) {
    await page.goto(`${lab.url}#/${route}`);
    await page.getByRole("heading", { level: 1 }).filter({ hasNotText: ".zrec" }).waitFor();
    await drop(page, `${index}.zrec`, recording);
    await expect.poll(() => page.title()).toContain(`${index}.zrec`);
  }

  await drop(page, "five.txt", "zablab script 2\ngiven servers 5\nstart all\n");
  await waitFor(page, () => window.zablab.lab.picture?.servers.length === 5);
  expect(page.url()).toMatch(/#\/lab$/);
  await close();
});

test("an image has a timer's seconds in front of its label", async ({ lab }) => {
  const { page, close } = await lab.open({ calm: true, greeted: true });
  await opened(page);
  await page.evaluate(async () => {
    const script = "zablab script 2\ngiven established\nisolate 3\nadvance 9s\n";
    await window.zablab.lab.opener.openPlayed(script, Infinity);
  });
  await page.locator("[data-stage]").getByText(en("stage.deadline.leader")).first().waitFor();
  await page.getByRole("button", { name: en("header.share") }).click();
  const svg = (await download(page, en("share.svg"))).toString();
  expect(svg).toMatch(inOrder(`>${en("stage.deadline.leader")}<`, ">1.0 s<"));
  await close();
});
