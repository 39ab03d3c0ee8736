// Queries and prepares the run of an open page in the script language.
import type { Page } from "playwright-core";
import { expect } from "vitest";

import { SCRIPT_HEADER } from "../../www/src/engine/model/setups/presets";
import "./reader";

/** Waits until a predicate is true at the cursor. */
export const holds = (page: Page, predicate: string): Promise<void> =>
  expect
    .poll(
      () =>
        page.evaluate(
          (predicate) => window.zablab.lab.queries.check(predicate, window.zablab.lab.cursor),
          predicate,
        ),
      { message: predicate },
    )
    .toBe(true);

/** Steps forward until a predicate is true. */
export const reach = (page: Page, predicate: string): Promise<void> =>
  page.evaluate(async (predicate) => {
    const { lab } = window.zablab;
    for (let steps = 0; steps < 400; steps += 1) {
      if (await lab.queries.check(predicate, lab.cursor)) return;
      if (lab.problem || !(await lab.player.stepForward())) break;
    }
    throw new Error(`not reached: ${predicate} ${lab.problem?.message ?? ""}`);
  }, predicate);

/** Opens a script, paused at its end. */
export const prepare = (page: Page, ...lines: string[]): Promise<void> =>
  page.evaluate(
    async (script) => {
      const { lab } = window.zablab;
      if (!(await lab.opener.openPlayed(`${script}\nwait 1us\n`)))
        throw new Error(lab.problem?.message);
      for (let position = 0; lab.frameAt(position)?.step !== "wait 1us";) {
        if (lab.frameAt(position + 1)) lab.player.seekPosition((position += 1));
        else await lab.player.stepForward();
      }
      // A message's position depends on its arrival time, which the simulator finds by running ahead.
      const { position } = lab.cursor;
      await lab.player.stepForward();
      lab.player.seekPosition(position);
    },
    [SCRIPT_HEADER, ...lines].join("\n"),
  );

/** S3 leads, and C1 has a session at S1. */
export const SERVING = [
  "start all",
  "run until epoch(1) == 1 and epoch(2) == 1 within 5s",
  "c1: connect 1,2,3",
  "run for 100ms",
];
/** The same, with C1's write proposed to both followers. */
export const PROPOSING = [
  ...SERVING,
  "c1: create /a",
  "run until last_logged(3) == (1,2) within 1s",
];
/** The same, a second after S3 has crashed with that write pending. */
export const CRASHED_IN_WRITE = [...PROPOSING, "crash 3", "run for 1s"];

/** Performs an action, and waits until the simulator has applied it. */
export async function acting(page: Page, act: () => Promise<unknown>): Promise<void> {
  const before = await page.evaluateHandle(() => window.zablab.lab.cursor);
  await act();
  await page.waitForFunction(
    (before) => window.zablab.lab.cursor !== before && window.zablab.lab.acted,
    before,
    { polling: 20 },
  );
}

/** The last step, in the script language. */
export const lastStep = (page: Page): Promise<string | null | undefined> =>
  page.evaluate(() => window.zablab.lab.picture?.frame.step);
