// Frame rate and main-thread time per frame with many messages in flight.
import { DIST } from "../harness";
import { serve } from "../server";
import { pausedTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

const WATCH_MS = 3_000;
const ROUNDS = 21;
const PLAY_MS = 15_000;

/** Issues writes until `messages` are in flight, and returns that position. */
const crowd = (tab: Tab, servers: number, messages: number): Promise<number> =>
  tab.page.evaluate(
    async ({ servers, messages }) => {
      const { lab } = window.zablab;
      const clients = ["c1", "c2", "c3"];
      const until = async (holds: () => boolean | undefined): Promise<void> => {
        while (!holds())
          if (!(await lab.player.stepForward()) || lab.cursor.position > 20_000)
            throw new Error("the stage does not fill");
      };
      await lab.opener.open(
        `zablab script 2\ngiven servers ${servers}\ngiven delay 150ms\ngiven jitter 40ms\n`,
        [
          "start all",
          ...clients.map((client, index) => `${client}: connect ${index + 1} timeout 30s`),
        ],
      );
      await until(() => lab.picture?.clients.every(({ state }) => state === "Connected"));
      const writes = Math.ceil((1.1 * messages) / (servers - 1) / clients.length);
      for (const client of clients)
        await lab.edits.act(`${client}: create /${client} sequential times ${writes}`);
      await until(() => (lab.picture?.flights.length ?? 0) >= messages);
      return lab.cursor.position;
    },
    { servers, messages },
  );

/** Opens a new ensemble, and returns the position at which its election starts. */
const election = (tab: Tab, servers: number, revision = 4): Promise<number> =>
  tab.page.evaluate(
    async ({ servers, revision }) => {
      const { lab } = window.zablab;
      // The baselines cannot read a later version.
      const script = `zablab script 1\ngiven revision ${revision}\ngiven servers ${servers}\n`;
      if (!(await lab.opener.open(script, ["start all", "c1: connect 1"])))
        throw new Error("the page does not open the election");
      return lab.cursor.position;
    },
    { servers, revision },
  );

/** Plays from `from`, and rewinds whenever too few messages are in flight. */
async function watch(
  tab: Tab,
  from: number,
  messages: number,
  ms = WATCH_MS,
): Promise<{ fps: number; ms: number }> {
  let count = 0;
  const cost = await tab.cost(async () => {
    count = await tab.page.evaluate(
      async ({ from, messages, ms }) => {
        const { lab } = window.zablab;
        lab.player.seekPosition(from);
        lab.player.play();
        let count = 0;
        for (const end = performance.now() + ms; performance.now() < end; count += 1) {
          await new Promise(requestAnimationFrame);
          if (!lab.playing) throw new Error("it does not play");
          if ((lab.picture?.flights.length ?? 0) < messages) lab.player.seekPosition(from);
        }
        lab.player.pause();
        return count;
      },
      { from, messages, ms },
    );
  });
  return { fps: (1000 * count) / ms, ms: cost / count };
}

/** The frame rate of a first election as a user sees it, with the pauses for captions. */
async function playing(servers: number, slower: number): Promise<number> {
  const tab = await pausedTab();
  const from = await election(tab, servers);
  await tab.slowDown(slower);
  const { fps } = await watch(tab, from, 0, PLAY_MS);
  await tab.close();
  return fps;
}

/** How 0.2.0 configures playback. */
type ReleasedSetters = { setReading(time: () => number): void; setByPhase(on: boolean): void };

/** Skips the pauses for captions, during which frames cost almost nothing. */
const playEveryMessage = (tab: Tab): Promise<void> =>
  tab.page.evaluate(() => {
    const { lab } = window.zablab;
    const released = lab as Partial<ReleasedSetters>;
    if (!released.setReading) return lab.player.configure({ readingTime: () => 0, byPhase: false });
    released.setReading(() => 0);
    released.setByPhase?.(false);
  });

async function measure(
  servers: number,
  messages: number,
  { slower = 1, deviceScaleFactor = 1 } = {},
): Promise<{ fps: number; ms: number }> {
  const tab = await pausedTab({ deviceScaleFactor });
  const from = await (messages > 0 ? crowd(tab, servers, messages) : election(tab, servers));
  await playEveryMessage(tab);
  // Warm-up.
  await watch(tab, from, messages);
  await tab.slowDown(slower);
  const seen = await watch(tab, from, messages);
  await tab.close();
  return seen;
}

export async function frames(): Promise<Row[]> {
  const played = await playing(5, 4);
  const five = await measure(5, 0, { slower: 4 });
  const plain = await measure(7, 200);
  const slow = await measure(7, 200, { slower: 4 });
  const dense = await measure(7, 200, { deviceScaleFactor: 2 });
  const full = await measure(9, 1_000);
  return [
    {
      measure: "5 servers playing: CPU 4 times slower",
      figure: played,
      unit: "fps",
      least: 45,
    },
    {
      measure: "5 servers, no pauses: CPU 4 times slower",
      figure: five.fps,
      unit: "fps",
      least: 45,
    },
    { measure: "7 servers, 200 messages", figure: plain.fps, unit: "fps" },
    {
      measure: "7 servers, 200 messages: a frame",
      figure: plain.ms,
      unit: "ms",
      most: 8,
    },
    {
      measure: "7 servers, 200 messages: CPU 4 times slower",
      figure: slow.fps,
      unit: "fps",
      least: 45,
    },
    {
      measure: "7 servers, 200 messages: scale 2",
      figure: dense.fps,
      unit: "fps",
      least: 30,
    },
    {
      measure: "9 servers, 1,000 messages",
      figure: full.fps,
      unit: "fps",
      least: 45,
    },
    {
      measure: "9 servers, 1,000 messages: a frame",
      figure: full.ms,
      unit: "ms",
    },
  ];
}

/** Measures this build and the one in the directory `baseline` alternately, on the same election. */
export async function sideBySide(baseline: string): Promise<Row[]> {
  const prepare = async (directory: string) => {
    const tab = await pausedTab({}, await serve(directory, "/"));
    // Builds of release 39e97078 have no later revision.
    const from = await election(tab, 5, 3);
    await playEveryMessage(tab);
    await watch(tab, from, 0);
    return { tab, from, rates: [] as number[] };
  };
  const builds = [await prepare(baseline), await prepare(DIST)];
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const { tab, from, rates } of builds) {
      await tab.slowDown(4);
      rates.push((await watch(tab, from, 0)).fps);
      // A throttled tab uses the CPU even while it is idle.
      await tab.slowDown(1);
    }
  }
  for (const { tab } of builds) await tab.close();
  const [before = [], now = []] = builds.map(({ rates }) => rates);
  // The machine's speed drifts, so only the rates of one round are compared.
  const ratios = now.map((rate, round) => rate / (before[round] ?? NaN));
  const measure = "5 servers, no pauses: CPU 4 times slower";
  return [
    { measure: `${measure}, baseline`, figure: quantile(before, 0.5), unit: "fps" },
    { measure, figure: quantile(now, 0.5), unit: "fps" },
    { measure, figure: quantile(ratios, 0.5), unit: "× baseline", least: 0.95 },
  ];
}
