// Records a page as an animated WebP picture. The page's clock advances only between frames, so
// the result is smooth on a machine of any speed.
import { writeFile } from "node:fs/promises";

import type { Locator, Page } from "playwright-core";
import sharp from "sharp";

type Frame = { png: Buffer; delay: number };
type Area = { x: number; y: number; width: number; height: number };

const FRAME_MS = 60;
const CLIP_MS_MAX = 60_000;
const COLORS = 128;
/** Each version stays in the repository's history. */
const MAX_BYTES = 1_000_000;
/** The clock can be paused only at a time that it has not reached yet. */
const PAUSE_DELAY_MS = 60_000;

export class Recorder {
  readonly #page: Page;
  readonly #area: Area;
  readonly #frames: Frame[] = [];

  constructor(page: Page, area: Area) {
    this.#page = page;
    const { x, y, width, height } = area;
    this.#area = { x, y: Math.ceil(y), width: Math.floor(width), height: Math.floor(height) };
  }

  /** Stops the page's timers and CSS animations. */
  async start(): Promise<void> {
    await this.#page.clock.install();
    await this.#page.clock.pauseAt(Date.now() + PAUSE_DELAY_MS);

    const session = await this.#page.context().newCDPSession(this.#page);
    await session.send("Animation.setPlaybackRate", { playbackRate: 0 });
  }

  async recordFor(ms: number): Promise<void> {
    for (let elapsed = 0; elapsed < ms; elapsed += FRAME_MS) await this.#recordFrame();
  }

  async recordUntil(target: Locator): Promise<void> {
    for (let elapsed = 0; elapsed < CLIP_MS_MAX; elapsed += FRAME_MS) {
      await this.#recordFrame();
      if (await target.isVisible()) return;
    }
    throw new Error(`${target.toString()} did not appear within ${CLIP_MS_MAX} ms`);
  }

  async save(path: string): Promise<void> {
    const webp = await encode(this.#frames, this.#area);
    if (webp.length > MAX_BYTES) {
      throw new Error(`${path} would have ${webp.length} bytes; the limit is ${MAX_BYTES}`);
    }
    await writeFile(path, webp);
  }

  async #recordFrame(): Promise<void> {
    await this.#page.clock.runFor(FRAME_MS);
    await this.#page.evaluate(advanceAnimations, FRAME_MS);

    const png = await this.#page.screenshot({ clip: this.#area });
    const previous = this.#frames.at(-1);
    if (previous?.png.equals(png)) previous.delay += FRAME_MS;
    else this.#frames.push({ png, delay: FRAME_MS });
  }
}

/** With few colors, lossless compression is smaller than lossy, and keeps the text sharp. */
async function encode(frames: readonly Frame[], { width, height }: Area): Promise<Buffer> {
  const pngs = frames.map(({ png }) => png);
  const across = Math.ceil(Math.sqrt(pngs.length));
  const mosaic = await sharp(pngs, { join: { across } })
    .resize(width, height, { fit: "fill", kernel: "nearest" })
    .png()
    .toBuffer();

  // The GIF encoder reduces all frames to the colors of the first.
  const reduced = await sharp([mosaic, ...pngs], { join: { animated: true } })
    .gif({ colors: COLORS, dither: 0, interPaletteMaxError: 256, keepDuplicateFrames: true })
    .toBuffer();
  return sharp(reduced, { page: 1, pages: pngs.length })
    .webp({ delay: frames.map(({ delay }) => delay), loop: 0, lossless: true, minSize: true })
    .toBuffer();
}

/** Runs in the page. */
function advanceAnimations(ms: number): void {
  for (const animation of document.getAnimations()) {
    if (animation.playState !== "running") continue;
    animation.currentTime = Number(animation.currentTime) + ms;
  }
}
