// Records the README's loop: the leader crashes, the others elect a new one, and a write commits.
import { join } from "node:path";

import type { Locator } from "playwright-core";

import { SCRIPT_HEADER } from "../../src/engine/model/setups/presets.ts";
import { ANIMATIONS } from "./paths.ts";
import { Recorder } from "./recorder.ts";
import type { LabWindow, OpenTab, Tab } from "./tab.ts";

declare const window: LabWindow;

const WINDOW = { width: 1200, height: 860 };
/** Each client knows only the servers on its side of the stage, so that their links never cross. */
const SCRIPT = `${SCRIPT_HEADER}
given servers 5
given established
c1: connect 2
c2: connect 5,4
advance 100ms
c1: create /color "cyan"
advance 1900ms
`;

export async function readme(open: OpenTab): Promise<void> {
  const tab = await open("#/lab", { hasMotion: true });
  const { page } = tab;
  await page.setViewportSize(WINDOW);
  await tab.host("s1").waitFor();
  // The fonts, the timeline and the band load after the stage.
  await page.waitForLoadState("networkidle");
  await page.evaluate((script) => window.zablab.lab.opener.openPlayed(script, Infinity), SCRIPT);
  await tab.settle();

  // Only the stage, its evidence and its caption are recorded.
  const topOf = (selector: string): Promise<number> =>
    page.locator(selector).evaluate((element) => Math.floor(element.getBoundingClientRect().top));
  const top = await topOf("main");
  const area = { x: 0, y: top, width: WINDOW.width, height: (await topOf("footer")) - top };
  const recorder = new Recorder(page, area);
  await recorder.start();
  await recorder.recordFor(480);

  await tab.host("s5").click();
  await tab.control("action.crash").hover();
  await recorder.recordFor(640);
  await act(tab, tab.control("action.crash"));
  await recorder.recordFor(560);
  await recordConsequences(tab, recorder, 5600);

  const pink = tab.text("door.write", { color: tab.text("door.color.pink") });
  await act(tab, page.getByRole("button", { name: pink }).first());
  await recordConsequences(tab, recorder, 2200);
  await recorder.recordFor(1000);

  await recorder.save(join(ANIMATIONS, `lab.${tab.language}.webp`));
}

/** Clicks a button that changes the run, and pauses right after that change. */
async function act({ page }: Tab, button: Locator): Promise<void> {
  const before = await page.evaluate(() => window.zablab.lab.editCount);
  await button.click();
  await page.waitForFunction((count) => window.zablab.lab.editCount > count, before);

  await page.mouse.move(0, 0);
  await page.evaluate(() => {
    const { lab } = window.zablab;
    lab.player.pause();
    lab.select(null);
  });
}

/** Plays up to the last narrated step within `ms`, without waiting for the captions to be read. */
async function recordConsequences({ page }: Tab, recorder: Recorder, ms: number): Promise<void> {
  await page.evaluate(playToLastMoment, ms);
  await recorder.recordFor(ms);
}

/** Runs in the page. */
async function playToLastMoment(ms: number): Promise<void> {
  const { lab } = window.zablab;
  const start = lab.position;
  await lab.player.runUntilQuiet();
  const end = lab.moments(1)[0]?.position ?? lab.position;

  lab.player.seekPosition(start);
  void lab.player.playTo(end, ms);
}
