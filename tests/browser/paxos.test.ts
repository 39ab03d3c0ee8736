// Paxos by hand, from free play.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { fastForward } from "./clock";
import { holds } from "./core";
import { test } from "./fixtures";
import { axeFindings, SIZES } from "./harness";
import { button, opened, skim } from "./reader";

const DUEL_ACTIONS_MAX = 14;

type Phase = "Prepare" | "Accept";

const phaseButton = (page: Page, proposer: string, phase: Phase): Locator =>
  button(page.getByRole("group", { name: `Phases of ${proposer}` }), phase);

const rest = (page: Page): Promise<void> => fastForward(page, () => window.zablab.lab.resting);

async function send(page: Page, phase: Phase): Promise<void> {
  await button(page, `Send ${phase}`).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

test.for(["desktop", "phone"] as const)(
  "on a %s, a duel takes at most 14 actions",
  async (size, { lab }) => {
    const { page } = await lab.open({ route: "#/lab", size: SIZES[size] });
    await opened(page);
    // The page counts, so that no helper can hide an action.
    const actions = await page.evaluateHandle(() => {
      const counter = { count: 0 };
      for (const type of ["click", "change", "keydown"])
        window.addEventListener(type, () => (counter.count += 1), true);
      return counter;
    });
    const run = async (proposer: string, phase: Phase): Promise<void> => {
      await phaseButton(page, proposer, phase).click();
      await send(page, phase);
    };

    if (size === "phone") await page.getByRole("button", { name: /Free play/ }).click();
    await page
      .getByRole(size === "phone" ? "menuitem" : "button", { name: "Paxos by hand" })
      .click();
    await page.getByText("select a proposer, and choose Prepare").waitFor();
    await holds(page, "promised(A1) == none");
    expect(await axeFindings(page)).toEqual([]);

    // Nobody waits for playback between the phases.
    await run("P1", "Prepare");
    await run("P2", "Prepare");
    await run("P1", "Accept");
    await run("P1", "Prepare");
    await run("P2", "Accept");
    await run("P1", "Accept");
    await skim(page);
    await rest(page);

    await holds(page, 'chosen() == "v1" and accepted(A3) == (3,"v1") and stage(P2) == REFUSED');
    await holds(page, "count(BallotRefused ballot=1) == 3 and count(BallotRefused ballot=2) == 3");
    await holds(page, "count(BallotBegun) == 3");
    expect(await actions.evaluate(({ count }) => count)).toBeLessThanOrEqual(DUEL_ACTIONS_MAX);
  },
);

test("a problem's numbers, values and acceptors go into the forms", async ({ lab }) => {
  const { page } = await lab.open({ calm: true, route: "#/lab" });
  await button(page, "Paxos by hand").click();
  const number = page.getByLabel("Proposal number");
  const expectRefusal = async (text: string, reason: string): Promise<void> => {
    await number.fill(text);
    await button(page, "Send Prepare").click();
    await page.getByRole("alert").getByText(reason).waitFor();
  };

  await phaseButton(page, "P1", "Prepare").click();
  await expectRefusal("0", "whole number from 1");
  await expectRefusal("3.2", "For P1, enter 3 or 3.1");
  expect(await axeFindings(page)).toEqual([]);
  await number.fill("3.1");
  await page.getByLabel("Value").fill("X");
  await page.getByRole("checkbox", { name: "A3" }).uncheck();
  await send(page, "Prepare");

  await phaseButton(page, "P1", "Accept").click();
  await page.getByRole("checkbox", { name: "A1" }).uncheck();
  await send(page, "Accept");

  await phaseButton(page, "P1", "Prepare").click();
  await holds(page, 'accepted(A1) == none and accepted(A2) == (3,"X") and promised(A3) == none');
  await expectRefusal("2", "P1 has already used 3");
  await page.keyboard.press("Escape");

  await phaseButton(page, "P2", "Prepare").click();
  await number.fill("10");
  await send(page, "Prepare");
  await phaseButton(page, "P2", "Accept").click();
  await page.getByRole("dialog").getByText("under number 10·P2").waitFor();
  await send(page, "Accept");
  await holds(page, 'chosen() == "X"');
});
