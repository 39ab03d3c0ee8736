// Records the README's animation: an election, faults that lose a write, and the reasons for the loss.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import { decode } from "fast-png";
import { encode } from "modern-gif";

import { IMAGES } from "./paths.ts";
import { type LabWindow, type OpenTab, type Tab, VIEWPORT } from "./tab.ts";

declare const window: LabWindow;

type Frame = { data: Uint8ClampedArray<ArrayBuffer>; delay: number };

const SCRIPT = `zablab script 1
given revision 4
given servers 3
start all
advance 1s
c1: connect 3
advance 1s
crash 1
c1: create /a "x"
advance 1s
crash 2,3
wipe 2
advance 1s
start 1,2
advance 2s
start 3
advance 1s
`;

const STEPS_PER_FRAME = 2;
const FRAME_MS = 500;
const KEY_FRAME_MS = 1500;
const ENDING_MS = 8000;
const MAX_FRAMES_PER_PART = 40;
const MAX_GIF_BYTES = 1_500_000;

/** Takes a screenshot as RGBA pixels. Chromium omits the alpha channel of an opaque page. */
async function captureFrame(tab: Tab, delay: number): Promise<Frame> {
  await tab.finishAnimations();
  const png = decode(await tab.page.screenshot());
  const data = new Uint8ClampedArray(png.width * png.height * 4).fill(255);
  for (let pixel = 0; pixel < png.width * png.height; pixel += 1) {
    const start = pixel * png.channels;
    data.set(png.data.subarray(start, start + 3), pixel * 4);
  }
  return { data, delay };
}

/** Shows the messages of the first election, until all servers have synchronized. */
async function recordElection(tab: Tab, frames: Frame[]): Promise<void> {
  for (let count = 0; count < MAX_FRAMES_PER_PART; count += 1) {
    const isEstablished = await tab.page.evaluate(async (steps) => {
      const { lab } = window.zablab;
      for (let step = 0; step < steps; step += 1) await lab.player.stepForward();
      return lab.picture?.servers.every(({ up }) => up?.phase === "Broadcast");
    }, STEPS_PER_FRAME);
    frames.push(await captureFrame(tab, isEstablished ? KEY_FRAME_MS : FRAME_MS));
    if (isEstablished) return;
  }
  throw new Error(`no leader was elected within ${MAX_FRAMES_PER_PART} frames`);
}

/** Shows the remaining key moments, and then the ending with its causes. */
async function recordKeyMoments(tab: Tab, frames: Frame[]): Promise<void> {
  const { page } = tab;
  for (let count = 0; count < MAX_FRAMES_PER_PART; count += 1) {
    await page.keyboard.press("PageDown");
    await tab.settle();
    const isOver = await page.evaluate(() => {
      const { position, preparedSteps } = window.zablab.lab;
      return position >= preparedSteps;
    });
    if (isOver) {
      await tab.choose("view.servers");
      await page.locator("[data-pane=causes]").waitFor();
      await page.mouse.move(0, 0);
      await tab.settle();
      frames.push(await captureFrame(tab, ENDING_MS));
      return;
    }
    frames.push(await captureFrame(tab, KEY_FRAME_MS));
  }
  throw new Error(`the run has more than ${MAX_FRAMES_PER_PART} key moments`);
}

async function saveAnimation(frames: Frame[], path: string): Promise<void> {
  const gif = new Uint8Array(await encode({ ...VIEWPORT, frames }));
  if (gif.length > MAX_GIF_BYTES) {
    throw new Error(`${path} would have ${gif.length} bytes; the limit is ${MAX_GIF_BYTES}`);
  }
  await writeFile(path, gif);
}

export async function readme(open: OpenTab): Promise<void> {
  const tab = await open("#/lab");
  const { page } = tab;
  await tab.host("s1").waitFor();
  // The fonts, the timeline and the band load after the stage.
  await page.waitForLoadState("networkidle");
  await page.evaluate((script) => window.zablab.lab.opener.openPlayed(script), SCRIPT);

  const frames: Frame[] = [];
  await recordElection(tab, frames);
  await recordKeyMoments(tab, frames);
  await saveAnimation(frames, join(IMAGES, `lab.${tab.language}.gif`));
}
