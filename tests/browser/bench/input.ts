// Input latency, and CPU use while paused.
import { countFrames, framesAskedIn } from "../harness";
import { pausedTab } from "./tab";
import { quantile, type Row } from "./table";

/** Steps, tabs and the diagram; the last key crashes or starts the selected server. */
const KEYS = [".", ".", ".", "v", ".", ".", "l", ",", "t", ".", "s", ".", "e", "x"];
const ROUNDS = 6;
const BETWEEN_MS = 60;
/** The shortest duration that the browser reports. */
const SHORTEST_MS = 16;
/** Long enough for the page to save its run and finish its timers. */
const SETTLE_MS = 4_000;
const IDLE_MS = 3_000;

export async function input(): Promise<Row[]> {
  const { page, painted, close } = await pausedTab();
  const longest = await page.evaluateHandle((durationThreshold) => {
    const byInput = new Map<number, number>();
    const wanted = { type: "event", durationThreshold };
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries()) {
        const id = Number(Reflect.get(entry, "interactionId"));
        if (id > 0) byInput.set(id, Math.max(entry.duration, byInput.get(id) ?? 0));
      }
    }).observe(wanted);
    return byInput;
  }, SHORTEST_MS);
  for (let round = 0; round < ROUNDS; round += 1) {
    await page.locator(`button[data-host=s${1 + Math.floor(round / 2)}]`).click();
    for (const key of KEYS) {
      await page.keyboard.press(key);
      await painted();
      await page.waitForTimeout(BETWEEN_MS);
    }
  }
  const reported = await longest.evaluate((byInput) => [...byInput.values()]);
  await close();
  const all = Array.from(
    { length: ROUNDS * (KEYS.length + 1) },
    (_, index) => reported[index] ?? SHORTEST_MS,
  );
  return [
    {
      measure: "input to paint, p95",
      figure: quantile(all, 0.95),
      unit: "ms",
      most: 100,
    },
  ];
}

export async function idle(): Promise<Row[]> {
  const { page, metric, close } = await pausedTab();
  await page.evaluate(countFrames);
  await page.waitForTimeout(SETTLE_MS);
  const before = await metric("TaskDuration");
  const asked = await framesAskedIn(page, IDLE_MS);
  const share = (1000 * ((await metric("TaskDuration")) - before)) / IDLE_MS;
  await close();
  return [
    {
      measure: "paused: animation frames asked for",
      figure: asked,
      unit: "",
      most: 0,
    },
    {
      measure: "paused: main thread at work, rounded",
      figure: Math.round(100 * share),
      unit: "%",
      most: 0,
    },
  ];
}
