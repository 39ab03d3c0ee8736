// A fake clock for the page. It follows real time until a test takes control of it. Then each
// animation frame advances it by a fixed step, however slow or fast the machine is.
import type { Page } from "playwright-core";

/** The longest step that the player accepts in one frame. */
export const STEP_MS = 100;

declare global {
  interface Window {
    /** While true, each frame takes the longest step, however soon it comes. */
    isClockHurried?: boolean;
    clock: {
      /** While true, the timestamps of animation frames advance only by `tick`. */
      isManual: boolean;
      /** Advances frame timestamps and timeouts by `ms`, and waits for the next frame. */
      tick: (ms: number) => Promise<void>;
    };
  }
}

/** Runs in the page before its own scripts. */
export function installClock(stepMs: number): void {
  const requestFrame = window.requestAnimationFrame.bind(window);
  const setTimer = window.setTimeout.bind(window);
  const clearTimer = window.clearTimeout.bind(window);
  const timers = new Map<unknown, { due: number; fire: () => void }>();
  let [frameTime, lastRealTime, pending] = [0, 0, 0];

  window.requestAnimationFrame = (callback) =>
    requestFrame((realTime) => {
      if (realTime !== lastRealTime) {
        const elapsed = window.isClockHurried ? stepMs : realTime - lastRealTime;
        frameTime += window.clock.isManual ? pending : elapsed;
        [lastRealTime, pending] = [realTime, 0];
      }
      callback(frameTime);
    });
  const clearTimeout = (id?: number): void => {
    timers.delete(id);
    clearTimer(id);
  };
  const setTimeout = (
    callback: (...rest: unknown[]) => void,
    ms = 0,
    ...rest: unknown[]
  ): number => {
    const fire = (): void => {
      clearTimeout(id);
      callback(...rest);
    };
    const id = setTimer(fire, ms);
    timers.set(id, { due: performance.now() + ms, fire });
    return id;
  };
  Object.assign(window, { setTimeout, clearTimeout });

  window.clock = {
    isManual: false,
    async tick(ms) {
      pending = ms;
      for (const [id, timer] of [...timers]) {
        timer.due -= ms;
        if (timers.has(id) && timer.due <= performance.now()) timer.fire();
      }
      await new Promise(requestFrame);
    },
  };
}

/** Advances the clock frame by frame until `isDone` returns true. Returns false after `ms`. */
export async function runUntil(
  page: Page,
  isDone: () => Promise<unknown>,
  ms = 600_000,
): Promise<boolean> {
  await page.evaluate(() => (window.clock.isManual = true));
  try {
    for (let elapsed = 0; !(await isDone()); elapsed += STEP_MS) {
      if (elapsed >= ms) return false;
      await page.evaluate((step) => window.clock.tick(step), STEP_MS);
    }
    return true;
  } finally {
    await page.evaluate(() => (window.clock.isManual = false));
  }
}

/** Advances the clock by `ms`. */
export async function runFor(page: Page, ms: number): Promise<void> {
  await runUntil(page, () => Promise.resolve(false), ms);
}

/** Advances the clock until `holds`, which runs in the page, returns a truthy value. */
export async function fastForward(page: Page, holds: () => unknown): Promise<void> {
  if (!(await runUntil(page, () => page.evaluate(holds)))) throw new Error(`never true: ${holds}`);
}
