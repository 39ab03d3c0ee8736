// Frame rate and main-thread time per frame with many messages in flight.
import { pausedTab, type Tab } from "./tab";
import type { Row } from "./table";

const WATCH_MS = 3_000;

/** Issues writes until `messages` are in flight, and returns that position. */
const crowd = (tab: Tab, servers: number, messages: number): Promise<number> =>
  tab.page.evaluate(
    async ({ servers, messages }) => {
      const { lab } = window.zablab;
      const clients = ["c1", "c2", "c3"];
      const until = async (holds: () => boolean | undefined): Promise<void> => {
        while (!holds())
          if (!(await lab.stepForward()) || lab.cursor.position > 20_000)
            throw new Error("the stage does not fill");
      };
      await lab.open(
        `zablab script 1\ngiven servers ${servers}\ngiven delay 150ms\ngiven jitter 40ms\n`,
        [
          "start all",
          ...clients.map((client, index) => `${client}: connect ${index + 1} timeout 30s`),
        ],
      );
      await until(() => lab.picture?.clients.every(({ state }) => state === "Connected"));
      const writes = Math.ceil((1.1 * messages) / (servers - 1) / clients.length);
      for (const client of clients)
        await lab.act(`${client}: create /${client} sequential times ${writes}`);
      await until(() => (lab.picture?.flights.length ?? 0) >= messages);
      // Skip the pauses for captions, during which frames cost nothing.
      lab.setReading(() => 0);
      return lab.cursor.position;
    },
    { servers, messages },
  );

/** Opens a new ensemble, and returns the position at which its election starts. */
const election = (tab: Tab, servers: number): Promise<number> =>
  tab.page.evaluate(async (servers) => {
    const { lab } = window.zablab;
    await lab.open(`zablab script 1\ngiven servers ${servers}\n`, ["start all", "c1: connect 1"]);
    lab.setReading(() => 0);
    return lab.cursor.position;
  }, servers);

/** Plays from `from`, and rewinds whenever too few messages are in flight. */
async function watch(
  tab: Tab,
  from: number,
  messages: number,
): Promise<{ fps: number; ms: number }> {
  let count = 0;
  const cost = await tab.cost(async () => {
    count = await tab.page.evaluate(
      async ({ from, messages, ms }) => {
        const { lab } = window.zablab;
        lab.seekPosition(from);
        lab.play();
        let count = 0;
        for (const end = performance.now() + ms; performance.now() < end; count += 1) {
          await new Promise(requestAnimationFrame);
          if (!lab.playing) throw new Error("it does not play");
          if ((lab.picture?.flights.length ?? 0) < messages) lab.seekPosition(from);
        }
        lab.pause();
        return count;
      },
      { from, messages, ms: WATCH_MS },
    );
  });
  return { fps: (1000 * count) / WATCH_MS, ms: cost / count };
}

async function measure(
  servers: number,
  messages: number,
  { slower = 1, deviceScaleFactor = 1 } = {},
): Promise<{ fps: number; ms: number }> {
  const tab = await pausedTab({ deviceScaleFactor });
  const from = await (messages > 0 ? crowd(tab, servers, messages) : election(tab, servers));
  // Warm-up.
  await watch(tab, from, messages);
  await tab.slowDown(slower);
  const seen = await watch(tab, from, messages);
  await tab.close();
  return seen;
}

export async function frames(): Promise<Row[]> {
  const five = await measure(5, 0, { slower: 4 });
  const plain = await measure(7, 200);
  const slow = await measure(7, 200, { slower: 4 });
  const dense = await measure(7, 200, { deviceScaleFactor: 2 });
  const full = await measure(9, 1_000);
  return [
    {
      measure: "5 servers, election: CPU 4 times slower",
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
