// Records a page as a GIF. The page's clock advances only between frames, so the result is smooth
// on a machine of any speed.
import { writeFile } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";

import { decode } from "fast-png";
import { encode } from "modern-gif";
import type { Page } from "playwright-core";

type Frame = { data: Uint8ClampedArray<ArrayBuffer>; delay: number };
type Area = { x: number; y: number; width: number; height: number };

const FRAME_MS = 40;
const MAX_GIF_BYTES = 1_500_000;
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
    const { width, height } = this.#area;
    const gif = new Uint8Array(await encode({ width, height, frames: this.#frames }));
    if (gif.length > MAX_GIF_BYTES) {
      throw new Error(`${path} would have ${gif.length} bytes; the limit is ${MAX_GIF_BYTES}`);
    }
    await writeFile(path, gif);
  }

  async #recordFrame(): Promise<void> {
    await this.#page.clock.runFor(FRAME_MS);
    await this.#page.evaluate(advanceAnimations, FRAME_MS);

    const data = pixelsOf(await this.#page.screenshot({ clip: this.#area }));
    const previous = this.#frames.at(-1);
    if (previous && isDeepStrictEqual(previous.data, data)) previous.delay += FRAME_MS;
    else this.#frames.push({ data, delay: FRAME_MS });
  }
}

/** Runs in the page. */
function advanceAnimations(ms: number): void {
  for (const animation of document.getAnimations()) {
    if (animation.playState !== "running") continue;
    animation.currentTime = Number(animation.currentTime) + ms;
  }
}

/** Returns RGBA pixels. Chromium omits the alpha channel of an opaque page. */
function pixelsOf(screenshot: Uint8Array): Frame["data"] {
  const { width, height, channels, data } = decode(screenshot);
  const pixels = new Uint8ClampedArray(width * height * 4).fill(255);
  for (let pixel = 0; pixel < width * height; pixel += 1) {
    for (let channel = 0; channel < 3; channel += 1) {
      pixels[pixel * 4 + channel] = data[pixel * channels + channel] ?? 0;
    }
  }
  return pixels;
}
