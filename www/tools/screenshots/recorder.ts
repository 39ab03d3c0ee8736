// Records a page as an animated WebP picture. The page's clock advances only between frames, so
// the result is smooth on a machine of any speed.
import { writeFile } from "node:fs/promises";

import type { Page } from "playwright-core";
import sharp from "sharp";

type Frame = { png: Buffer; delay: number };
type Area = { x: number; y: number; width: number; height: number };

const FRAME_MS = 40;
const QUALITY = 70;
/** Each version stays in the repository's history. */
const MAX_BYTES = 700_000;
/** The clock can be paused only at a time that it has not reached yet. */
const PAUSE_DELAY_MS = 60_000;

export class Recorder {
  readonly #page: Page;
  readonly #area: Area;
  readonly #frames: Frame[] = [];

  constructor(page: Page, area: Area) {
    this.#page = page;
    this.#area = area;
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

  async save(path: string): Promise<void> {
    const pngs = this.#frames.map(({ png }) => png);
    const delay = this.#frames.map((frame) => frame.delay);
    const webp = await sharp(pngs, { join: { animated: true } })
      .webp({ delay, quality: QUALITY, minSize: true, mixed: true })
      .toBuffer();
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

/** Runs in the page. */
function advanceAnimations(ms: number): void {
  for (const animation of document.getAnimations()) {
    if (animation.playState !== "running") continue;
    animation.currentTime = Number(animation.currentTime) + ms;
  }
}
