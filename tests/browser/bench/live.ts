// Live mode against a real `zablab up`: how soon a write shows, and the page under a steady load.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile } from "node:fs/promises";

import { BINARY, type Ensemble, startEnsemble } from "../ensemble";
import { openPanel } from "../reader";
import { newTab, type Tab } from "./tab";
import { quantile, type Row } from "./table";

const WRITES = 30;
const BETWEEN_MS = 250;
const RATE = 1_000;
/** The load writes to 100,000 znodes, half of which are the children of one znode. */
const PARENTS = ["/first", "/second"];
const CHILDREN = 50_000;
/** The duration of the load. It lasts at least until the replay has reached the recording's end. */
export const LOAD_S = Number(process.env["LIVE_SECONDS"] ?? 180);
const PROBE_MS = 50;
const MB = 1e6;

async function withLivePage(measure: (tab: Tab, up: Ensemble) => Promise<Row[]>): Promise<Row[]> {
  const [tab, ensemble] = await Promise.all([newTab(), startEnsemble()]);
  try {
    await tab.page.goto(ensemble.live.url + ensemble.live.route);
    await tab.page.waitForFunction(() => window.zablabLive?.lab.backend.current);
    await tab.page.getByRole("slider").waitFor();
    return await measure(tab, ensemble);
  } finally {
    await Promise.all([tab.close(), ensemble.stop()]);
  }
}

/** Runs in the page. Resolves with the time at which a text has been painted. */
const paintedAt = (text: string): Promise<number> =>
  new Promise((done) => {
    const observer = new MutationObserver(() => {
      if (!document.body.textContent.includes(text)) return;
      observer.disconnect();
      requestAnimationFrame(() => setTimeout(() => done(Date.now())));
    });
    observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  });

export const liveLatency = (): Promise<Row[]> =>
  withLivePage(async ({ page }, ensemble) => {
    const cli = spawn(BINARY, ["cli", "--server", await ensemble.connectString()], {
      stdio: ["pipe", "ignore", "ignore"],
    });
    const delays = [];
    for (let index = 0; index < WRITES; index += 1) {
      // Transaction 1:1 creates the session.
      const painted = page.evaluate(paintedAt, `last commit 1:${index + 2}`);
      await page.waitForTimeout(BETWEEN_MS);
      const sent = Date.now();
      cli.stdin.write(`create /write-${index}-x\n`);
      delays.push((await painted) - sent);
    }
    cli.stdin.end();
    await once(cli, "exit");
    const measure = "live: create in zkCli to paint";
    return [
      { measure: `${measure}, median`, figure: quantile(delays, 0.5), unit: "ms" },
      { measure: `${measure}, p95`, figure: quantile(delays, 0.95), unit: "ms", most: 300 },
    ];
  });

/** Runs in the page. Returns how long a task waits for the main thread, in regular samples. */
async function sampleDelays([seconds, everyMs]: readonly [number, number]): Promise<number[]> {
  const delays = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end;) {
    const due = performance.now() + everyMs;
    await new Promise((done) => setTimeout(done, everyMs));
    delays.push(performance.now() - due);
  }
  return delays;
}

async function heapSize({ devtools }: Tab): Promise<number> {
  await devtools.send("HeapProfiler.collectGarbage");
  const { usedSize, backingStorageSize } = await devtools.send("Runtime.getHeapUsage");
  return (usedSize + backingStorageSize) / MB;
}

async function residentSize(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, "utf8");
  return (1024 * Number(/RssAnon:\s*(\d+)/.exec(status)?.[1])) / MB;
}

/** Creates `CHILDREN` znodes under one znode below `parent`, and then keeps writing to them. */
async function startWriter(ensemble: Ensemble, parent: string): Promise<ChildProcess> {
  await ensemble.cli("create", parent);
  const options = {
    server: (await ensemble.connectString()) + parent,
    znodes: CHILDREN,
    rate: RATE / PARENTS.length,
    connections: 3,
    duration: LOAD_S + 900,
  };
  const flags = Object.entries(options).flatMap(([name, value]) => [`--${name}`, String(value)]);
  return spawn(BINARY, ["bench", "set", "--keep", ...flags], { stdio: "ignore" });
}

/** Opens the first parent in the Znodes tab, and selects a child. */
async function openLargeParent({ page }: Tab): Promise<void> {
  await openPanel(page, "Znodes");
  let selector = `[role=treeitem][title="${PARENTS[0]}"]`;
  for (let depth = 0; depth < 3; depth += 1) {
    const row = page.locator(selector).first();
    await row.click();
    selector = `[role=treeitem][title^="${await row.getAttribute("title")}/"]`;
    await page.keyboard.press("ArrowRight");
  }
}

async function measureLoad(tab: Tab, ensemble: Ensemble): Promise<Row[]> {
  const sample = (seconds: number) => tab.page.evaluate(sampleDelays, [seconds, PROBE_MS] as const);
  const leader = async () => {
    const { servers, leader: id } = await ensemble.status();
    return servers.find((server) => server.id === id)?.state;
  };
  const memory = async () => ({
    "page heap": await heapSize(tab),
    "page process": (await tab.resident()) / MB,
    "zablab up": await residentSize(ensemble.pid),
  });
  const replaying: number[] = [];
  while (((await leader())?.znodes ?? 0) < PARENTS.length * CHILDREN) {
    replaying.push(...(await sample(1)));
  }
  await openLargeParent(tab);
  const [start, firstZxid] = [Date.now(), BigInt((await leader())?.lastCommitted ?? 0)];
  const elapsed_s = (): number => (Date.now() - start) / 1000;
  while (!(await tab.page.evaluate(() => window.zablabLive.lab.backend.stop))) {
    replaying.push(...(await sample(1)));
  }
  const [replay_s, afterReplay] = [elapsed_s(), await memory()];
  const later: number[] = [];
  do later.push(...(await sample(10)));
  while (elapsed_s() < LOAD_S);
  const writes = Number(BigInt((await leader())?.lastCommitted ?? 0) - firstZxid);
  const [load_s, atEnd] = [elapsed_s(), await memory()];

  const row = (measure: string, figure: number, unit: string, most?: number): Row => ({
    measure: `live under load: ${measure}`,
    figure,
    unit,
    ...(most === undefined ? {} : { most }),
  });
  return [
    row("duration", load_s, "s"),
    row("writes", writes / load_s, "/s"),
    row("replay of the full recording", replay_s, "s"),
    row("input delay while replaying, p95", quantile(replaying, 0.95), "ms", 100),
    row("input delay after the replay, p95", quantile(later, 0.95), "ms", 100),
    ...Object.entries(afterReplay).flatMap(([name, size]) => [
      row(`${name} after the replay`, size, "MB"),
      row(`${name} at the end`, atEnd[name as keyof typeof atEnd], "MB", 1.1 * size + 10),
    ]),
  ];
}

export const liveLoad = (): Promise<Row[]> =>
  withLivePage(async (tab, ensemble) => {
    const writers = await Promise.all(PARENTS.map((parent) => startWriter(ensemble, parent)));
    try {
      return await measureLoad(tab, ensemble);
    } finally {
      for (const writer of writers) writer.kill("SIGKILL");
    }
  });
