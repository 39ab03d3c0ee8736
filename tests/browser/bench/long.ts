// A long run: opening its link, memory use, seeking and the space-time diagram.
import { waitFor } from "../harness";
import { linkOf, type Run, STEPS } from "./runs";
import { newTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

const MB = 1e6;
const SEEKS = 60;
/** The frames measured per zoom level, and the playback time between them at 4× speed. */
const DRAWS = 40;
const DRAW_MS = 4_000 / 60;

/** Milliseconds from navigation until the linked step is shown, and until all steps have loaded. */
export type Long = { tab: Tab; shown: number; whole: number };

export async function openLong(run: Run): Promise<Long> {
  const link = await linkOf(run, STEPS);
  const tab = await newTab();
  const { page } = tab;
  await tab.go(link);
  const shown = await page.waitForFunction(
    () => document.querySelector("[data-host=s1]") && performance.now(),
    undefined,
    { polling: 20 },
  );
  const whole = await page.waitForFunction(
    (steps) => window.zablab.lab.cursor.position === steps && performance.now(),
    STEPS,
    { polling: 100 },
  );
  // Saving the run for a reload also takes time and memory.
  await waitFor(page, () => window.sessionStorage.getItem("zablab.run"));
  return { tab, shown: Number(await shown.jsonValue()), whole: Number(await whole.jsonValue()) };
}

export const link = ({ shown, whole }: Long): Row[] => [
  { measure: "its link shows the moment", figure: shown / 1000, unit: "s", most: 3 },
  { measure: "all steps are there", figure: whole / 1000, unit: "s" },
];

export async function memory({ tab }: Long): Promise<Row[]> {
  await tab.devtools.send("HeapProfiler.collectGarbage");
  const { usedSize, embedderHeapUsedSize, backingStorageSize } =
    await tab.devtools.send("Runtime.getHeapUsage");
  const module =
    (await tab.page
      .workers()[0]
      ?.evaluate(() => (Reflect.get(self, "memory") as WebAssembly.Memory).buffer.byteLength)) ??
    NaN;
  return [
    {
      measure: "memory of page and module",
      figure: (usedSize + embedderHeapUsedSize + backingStorageSize + module) / MB,
      unit: "MB",
      most: 150,
    },
    { measure: "memory of the module alone", figure: module / MB, unit: "MB" },
    { measure: "memory of the whole process", figure: (await tab.resident()) / MB, unit: "MB" },
  ];
}

/** Positions spread over the run, each far from the previous one. */
const scattered = (index: number): number => Math.floor((((index + 1) * 0.618034) % 1) * STEPS);
const goTo = (tab: Tab, position: number): Promise<void> =>
  tab.page.evaluate((to) => window.zablab.lab.seekPosition(to), position);

export async function seek({ tab }: Long): Promise<Row[]> {
  const costs = [];
  for (let index = 0; index < SEEKS; index += 1)
    costs.push(await tab.cost(() => goTo(tab, scattered(index))));
  return [
    { measure: "seek, p95", figure: quantile(costs, 0.95), unit: "ms", most: 100 },
    { measure: "seek, worst", figure: quantile(costs, 1), unit: "ms", most: 250 },
  ];
}

/** The cost of each frame during playback in the middle of the run. */
async function draws(tab: Tab): Promise<number[]> {
  await goTo(tab, STEPS / 2);
  await tab.painted();
  const costs = [];
  for (let index = 0; index < DRAWS; index += 1) {
    costs.push(
      await tab.cost(() =>
        tab.page.evaluate(
          (ms) => window.zablab.lab.seekStory(window.zablab.lab.storyNow + ms),
          DRAW_MS,
        ),
      ),
    );
  }
  return costs;
}

export async function diagram({ tab }: Long): Promise<Row[]> {
  const { page } = tab;
  // Warm-up.
  await draws(tab);
  const without = await draws(tab);
  const open = await tab.cost(async () => {
    await page.keyboard.press("s");
    await waitFor(page, () => document.querySelector(".diagram .lanes .grid"));
  });
  /** Returns false at the zoom limit. */
  const zoom = (direction: "in" | "out"): Promise<boolean> =>
    page.evaluate((direction) => {
      const button = document.querySelector<HTMLElement>(`[aria-label="Zoom ${direction}"]`);
      if (!button) throw new Error("the diagram has no zoom");
      const enabled = button.ariaDisabled !== "true";
      button.click();
      return enabled;
    }, direction);
  while (await zoom("in")) await tab.painted();
  const [moving, seeks]: [number[], number[]] = [[], []];
  do {
    moving.push(
      quantile(
        (await draws(tab)).map((cost, index) => cost - (without[index] ?? NaN)),
        0.95,
      ),
    );
    seeks.push(await tab.cost(() => goTo(tab, scattered(seeks.length))));
  } while (await zoom("out"));
  return [
    { measure: "diagram, first open", figure: open, unit: "ms", most: 200 },
    {
      measure: "diagram, a frame, p95 at the worst zoom",
      figure: Math.max(...moving),
      unit: "ms",
      most: 6,
    },
    {
      measure: "diagram, seek at the worst zoom",
      figure: Math.max(...seeks),
      unit: "ms",
      most: 250,
    },
  ];
}
