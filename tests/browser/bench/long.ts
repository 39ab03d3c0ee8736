// A long run: opening its link, memory use, seeking and the space-time diagram.
import { DIST, waitFor } from "../harness";
import { serve } from "../server";
import { linkOf, type Run, simulationMs, STEPS } from "./runs";
import { newTab, type Tab, withoutServiceWorker } from "./tab";
import { quantile, type Row } from "./table";

const MB = 1e6;
const SEEKS = 60;
/** The frames measured per zoom level, and the playback time between them at 4× speed. */
const DRAWS = 40;
const DRAW_MS = 4_000 / 60;
/** A longer frame is dropped at 60 fps. */
const FRAME_MS = 16.7;

/** Milliseconds from navigation until the linked step is shown, and until all steps have loaded. */
export type Long = { tab: Tab; link: string; shown: number; whole: number };

/** Opens a link in the build of the page in `directory`. */
async function openLink(link: string, steps: number, directory = DIST): Promise<Long> {
  const tab = await newTab({}, await serve(directory, "/"));
  const { page } = tab;
  await withoutServiceWorker(page);
  await tab.go(link);
  const shown = await page.waitForFunction(
    () => document.querySelector("[data-host=s1]") && performance.now(),
    undefined,
    { polling: 20 },
  );
  const whole = await page.waitForFunction(
    (steps) => window.zablab.lab.cursor.position === steps && performance.now(),
    steps,
    { polling: 50 },
  );
  // Saving the run for a reload also takes time and memory.
  await waitFor(page, () => window.sessionStorage.getItem("zablab.run"));
  return {
    tab,
    link,
    shown: Number(await shown.jsonValue()),
    whole: Number(await whole.jsonValue()),
  };
}

export const openLong = async (run: Run): Promise<Long> =>
  openLink(await linkOf(run, STEPS), STEPS);

export async function link({ link, shown, whole }: Long): Promise<Row[]> {
  const plain = await simulationMs(link);
  return [
    { measure: "plain simulation", figure: plain / 1000, unit: "s" },
    {
      measure: "its link shows the moment",
      figure: shown / plain,
      unit: "× simulation",
    },
    {
      measure: "all steps are there",
      figure: whole / plain,
      unit: "× simulation",
      most: 4,
    },
  ];
}

/** Returns the bytes that the page and the WebAssembly module use. */
export async function memoryOf(tab: Tab): Promise<{ total: number; module: number }> {
  await tab.devtools.send("HeapProfiler.collectGarbage");
  const { usedSize, embedderHeapUsedSize, backingStorageSize } =
    await tab.devtools.send("Runtime.getHeapUsage");
  const module =
    (await tab.page
      .workers()[0]
      ?.evaluate(() => (Reflect.get(self, "memory") as WebAssembly.Memory).buffer.byteLength)) ??
    NaN;
  return {
    total: usedSize + embedderHeapUsedSize + backingStorageSize + module,
    module,
  };
}

export async function memory({ tab }: Long): Promise<Row[]> {
  const { total, module } = await memoryOf(tab);
  return [
    {
      measure: "memory of page and module",
      figure: total / MB,
      unit: "MB",
      most: 75,
    },
    { measure: "memory of the module alone", figure: module / MB, unit: "MB" },
    {
      measure: "memory of the whole process",
      figure: (await tab.resident()) / MB,
      unit: "MB",
    },
  ];
}

async function costOf(link: string, steps: number, directory = DIST) {
  const { tab, whole } = await openLink(link, steps, directory);
  const { total } = await memoryOf(tab);
  await tab.close();
  return { seconds: whole / 1000, bytes: total };
}

/** Compares a run with one that has ten times as many steps. */
export async function scaling(run: Run): Promise<Row[]> {
  const short = await costOf(await linkOf(run, STEPS), STEPS);
  const long = await costOf(await linkOf(run, 10 * STEPS), 10 * STEPS);
  return [
    {
      measure: "ten times the steps",
      figure: long.seconds / short.seconds,
      unit: "×",
      most: 12,
    },
    {
      measure: "ten times the steps, memory",
      figure: long.bytes / MB,
      unit: "MB",
    },
  ];
}

/** Opens a run in the build in the directory `baseline`, and then in this one. */
export async function besideBaseline(run: Run, baseline: string): Promise<Row[]> {
  const link = await linkOf(run, STEPS);
  const before = await costOf(link, STEPS, baseline);
  const now = await costOf(link, STEPS);
  return [
    { measure: "loading, baseline", figure: before.seconds, unit: "s" },
    {
      measure: "loading",
      figure: now.seconds / before.seconds,
      unit: "× baseline",
    },
    { measure: "memory, baseline", figure: before.bytes / MB, unit: "MB" },
    { measure: "memory", figure: now.bytes / before.bytes, unit: "× baseline" },
  ];
}

/** Positions spread over the run, each far from the previous one. */
const scattered = (index: number): number => Math.floor((((index + 1) * 0.618034) % 1) * STEPS);
const goTo = (tab: Tab, position: number): Promise<void> =>
  tab.page.evaluate((to) => window.zablab.lab.player.seekPosition(to), position);

export async function seek({ tab }: Long): Promise<Row[]> {
  const costs = [];
  const heartbeats = [];
  for (let index = 0; index < SEEKS; index += 1) {
    costs.push(await tab.cost(() => goTo(tab, scattered(index))));
    await tab.page.evaluate(() => window.zablab.lab.player.loadHeartbeats());
  }
  for (let index = SEEKS; index < 2 * SEEKS; index += 1) {
    const ms = await tab.page.evaluate(async (position) => {
      const since = performance.now();
      window.zablab.lab.player.seekPosition(position);
      await window.zablab.lab.player.loadHeartbeats();
      return performance.now() - since;
    }, scattered(index));
    heartbeats.push(ms);
  }
  return [
    {
      measure: "seek, p95",
      figure: quantile(costs, 0.95),
      unit: "ms",
      most: 100,
    },
    {
      measure: "seek, until its heartbeats are loaded, p95",
      figure: quantile(heartbeats, 0.95),
      unit: "ms",
      most: 250,
    },
    {
      measure: "seek, worst",
      figure: quantile(costs, 1),
      unit: "ms",
      most: 250,
    },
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
          (ms) => window.zablab.lab.player.seekStory(window.zablab.lab.storyNow + ms),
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
  const withStage = await draws(tab);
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
  // The stage has had a warm-up too.
  await draws(tab);
  const whole: number[] = [];
  const seeks: number[] = [];
  do {
    whole.push(quantile(await draws(tab), 0.95));
    seeks.push(await tab.cost(() => goTo(tab, scattered(seeks.length))));
  } while (await zoom("out"));
  return [
    { measure: "diagram, first open", figure: open, unit: "ms", most: 200 },
    { measure: "stage, a frame, p95", figure: quantile(withStage, 0.95), unit: "ms" },
    {
      measure: "diagram, a frame, p95 at the worst zoom",
      figure: Math.max(...whole),
      unit: "ms",
      most: FRAME_MS,
    },
    {
      measure: "diagram, seek at the worst zoom",
      figure: Math.max(...seeks),
      unit: "ms",
      most: 250,
    },
  ];
}
