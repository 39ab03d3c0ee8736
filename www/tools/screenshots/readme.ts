// Records the README's loop: the leader crashes, the others elect a new one, and a write commits.
import { join } from "node:path";

import { ANIMATIONS } from "./paths.ts";
import { Recorder } from "./recorder.ts";
import type { LabWindow, OpenTab } from "./tab.ts";

declare const window: LabWindow;

const WINDOW = { width: 1040, height: 720 };
const STORY = "#/scenario/leader-crashes";
/** The screens to which the recorded clips lead. */
const SCREENS = ["looking", "vote", "established", "point"];
const REST_MS = 2000;

export async function readme(open: OpenTab): Promise<void> {
  const { page, language } = await open(STORY, { hasMotion: true });
  await page.setViewportSize(WINDOW);
  await page.waitForFunction(() => window.zablab?.lab.status === "ready");
  await page.waitForLoadState("networkidle");

  const area = await page.locator("main").boundingBox();
  if (!area) throw new Error(`${STORY} shows no story`);
  const recorder = new Recorder(page, area);
  await recorder.start();
  await recorder.recordFor(REST_MS);

  for (const screen of SCREENS) {
    await page.locator("[data-next-moment]").dispatchEvent("click");
    await recorder.recordUntil(page.locator(`[data-moment=${screen}]`));
    await recorder.recordFor(REST_MS);
  }
  await recorder.save(join(ANIMATIONS, `lab.${language}.webp`));
}
