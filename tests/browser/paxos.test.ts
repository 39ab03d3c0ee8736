// Paxos by hand, from free play.
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

import { thinned } from "../../www/tests/support/part";
import { fastForward } from "./clock";
import { holds } from "./core";
import { test } from "./fixtures";
import { expectAccessible, SIZES } from "./harness";
import { button, opened, skim } from "./reader";
import { en } from "./wording";

const DUEL_ACTIONS_MAX = 14;

type Phase = "prepare" | "accept";

const phaseButton = (page: Page, proposer: string, phase: Phase): Locator =>
  button(
    page.getByRole("group", { name: en("actions.phases", { name: proposer }) }),
    en(`action.${phase}`),
  );

const rest = (page: Page): Promise<void> => fastForward(page, () => window.zablab.lab.resting);

async function send(page: Page, phase: Phase): Promise<void> {
  await button(page, en(`actions.form.${phase}.send`)).click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
}

test.for(thinned(["desktop", "phone"] as const, 2))(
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

    if (size === "phone")
      await page
        .getByRole("button", { name: en("scenario.label", { title: en("title.freePlay") }) })
        .click();
    await page
      .getByRole(size === "phone" ? "menuitem" : "button", { name: en("example.paxos") })
      .click();
    await page.getByText(en("suggestion.prepare")).waitFor();
    await holds(page, "promised(A1) == none");
    await expectAccessible(page);

    // Nobody waits for playback between the phases.
    await run("P1", "prepare");
    await run("P2", "prepare");
    await run("P1", "accept");
    await run("P1", "prepare");
    await run("P2", "accept");
    await run("P1", "accept");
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
  await button(page, en("example.paxos")).click();
  const number = page.getByLabel(en("actions.form.proposalNumber"));
  const expectRefusal = async (text: string, reason: string): Promise<void> => {
    await number.fill(text);
    await button(page, en("actions.form.prepare.send")).click();
    await page.getByRole("alert").getByText(reason).waitFor();
  };

  await phaseButton(page, "P1", "prepare").click();
  await expectRefusal("0", en("actions.form.error.number"));
  await expectRefusal(
    "3.2",
    en("actions.form.error.numberOwner", { name: "P1", round: 3, own: "3.1" }),
  );
  await expectAccessible(page);
  await number.fill("3.1");
  await page.getByLabel(en("actions.form.value")).fill("X");
  await page.getByRole("checkbox", { name: "A3" }).uncheck();
  await send(page, "prepare");

  await phaseButton(page, "P1", "accept").click();
  await page.getByRole("checkbox", { name: "A1" }).uncheck();
  await send(page, "accept");

  await phaseButton(page, "P1", "prepare").click();
  await holds(page, 'accepted(A1) == none and accepted(A2) == (3,"X") and promised(A3) == none');
  await expectRefusal("2", en("actions.form.error.numberUsed", { name: "P1", used: 3 }));
  await page.keyboard.press("Escape");

  await phaseButton(page, "P2", "prepare").click();
  await number.fill("10");
  await send(page, "prepare");
  await phaseButton(page, "P2", "accept").click();
  await page
    .getByRole("dialog")
    .getByText(en.like("actions.form.accept.note", { ballot: "10·P2" }))
    .waitFor();
  await send(page, "accept");
  await holds(page, 'chosen() == "X"');
});
