// Animation frames that a test draws itself.
import { vi } from "vitest";

/** The requested frames that have not been drawn. */
export const pendingFrames: FrameRequestCallback[] = [];

/** Collects the requests for frames until the test ends. */
export function stubFrames(): void {
  pendingFrames.length = 0;
  vi.stubGlobal("requestAnimationFrame", (frame: FrameRequestCallback) =>
    pendingFrames.push(frame),
  );
  vi.stubGlobal("cancelAnimationFrame", () => pendingFrames.splice(0));
}

export function drawFrames(now: number): void {
  for (const frame of pendingFrames.splice(0)) frame(now);
}
