// A busy run of 100,000 steps: its memory, and the time to seek in it.
import { waitFor } from "../harness";
import { linkOfBusyRun } from "./runs";
import { newTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

const STEPS = 100_000;
const SEEKS = 60;
const MB = 1e6;

export async function longRun(): Promise<Row[]> {
  const tab = await newTab();
  await tab.go(await linkOfBusyRun(STEPS));
  await tab.page.waitForFunction(
    (steps) => "zablab" in window && window.zablab.lab.cursor.position === steps,
    STEPS,
    { polling: 50 },
  );
  // Saving the run for a reload also takes memory.
  await waitFor(tab.page, () => window.sessionStorage.getItem("zablab.run"));

  const bytes = await memoryOf(tab);
  const seeks = await seekCosts(tab);
  await tab.close();
  return [
    { measure: "busy run: memory of page and module", figure: bytes / MB, unit: "MB", most: 100 },
    { measure: "busy run: seek, p95", figure: quantile(seeks, 0.95), unit: "ms", most: 150 },
  ];
}

/** Returns the bytes that the page and the WebAssembly module use. */
async function memoryOf(tab: Tab): Promise<number> {
  await tab.devtools.send("HeapProfiler.collectGarbage");
  const { usedSize, embedderHeapUsedSize, backingStorageSize } =
    await tab.devtools.send("Runtime.getHeapUsage");
  const module = await tab.page
    .workers()[0]
    ?.evaluate(() => (Reflect.get(self, "memory") as WebAssembly.Memory).buffer.byteLength);
  return usedSize + embedderHeapUsedSize + backingStorageSize + (module ?? NaN);
}

/** Seeks to positions all over the run, each far from the previous one. */
async function seekCosts({ page, cost }: Tab): Promise<number[]> {
  const costs = [];
  for (let count = 1; count <= SEEKS; count += 1) {
    const position = Math.floor(((count * 0.618034) % 1) * STEPS);
    const seek = () => page.evaluate((to) => window.zablab.lab.player.seekPosition(to), position);
    costs.push(await cost(seek));
    await page.evaluate(() => window.zablab.lab.player.loadHeartbeats());
  }
  return costs;
}
