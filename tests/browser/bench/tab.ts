// The page in its own browser, instrumented through the DevTools protocol.
import { readFile } from "node:fs/promises";

import type { Page } from "playwright-core";

import { DIST, SIZES, startBenchmarkBrowser } from "../harness";
import { type FileServer, serve } from "../server";

const PATIENCE_MS = 300_000;

export type Tab = Awaited<ReturnType<typeof newTab>>;

async function withoutServiceWorker(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Reflect.deleteProperty(Navigator.prototype, "serviceWorker");
  });
}

/** Opens a blank tab. */
export async function newTab(host?: FileServer) {
  const server = host ?? (await serve(DIST, "/"));
  const browser = await startBenchmarkBrowser();
  const page = await browser.newPage({ viewport: SIZES.desktop, locale: "en" });
  page.setDefaultTimeout(PATIENCE_MS);
  // Only a measurement of loading includes the service worker, which downloads all files.
  if (!host) await withoutServiceWorker(page);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const metric = async (wanted: string): Promise<number> =>
    (await devtools.send("Performance.getMetrics")).metrics.find(({ name }) => name === wanted)
      ?.value ?? NaN;
  const painted = (): Promise<void> =>
    page.evaluate(
      () =>
        new Promise<void>((done) => {
          requestAnimationFrame(() => setTimeout(done));
        }),
    );
  async function renderers(): Promise<{ id: number; cpuTime: number }[]> {
    const session = await browser.newBrowserCDPSession();
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    return processInfo.filter(({ type }) => type === "renderer");
  }

  return {
    page,
    devtools,
    metric,
    painted,
    go: (route = "") => page.goto(server.url + route, { waitUntil: "commit" }),
    slowDown: (rate: number) => devtools.send("Emulation.setCPUThrottlingRate", { rate }),

    /** Main-thread CPU time in milliseconds from the start of `work` to the next paint. */
    async cost(work: () => Promise<unknown>): Promise<number> {
      const before = await metric("TaskDuration");
      await work();
      await painted();
      return 1000 * ((await metric("TaskDuration")) - before);
    },

    /** The CPU time in milliseconds that the page and its workers have used so far. */
    async processCpuMs(): Promise<number> {
      return 1000 * (await renderers()).reduce((sum, { cpuTime }) => sum + cpuTime, 0);
    },

    /** The anonymous resident memory of the renderer process in bytes. Linux only. */
    async resident(): Promise<number> {
      const states = await Promise.all(
        (await renderers()).map(({ id }) => readFile(`/proc/${id}/status`, "utf8").catch(() => "")),
      );
      return (
        1024 * Math.max(...states.map((state) => Number(/RssAnon:\s*(\d+)/.exec(state)?.[1] ?? 0)))
      );
    },

    async close(): Promise<void> {
      await browser.close();
      await server.close();
    },
  };
}

/** Opens the default run, paused. */
export async function pausedTab(): Promise<Tab> {
  const tab = await newTab();
  await tab.page.addInitScript(() => window.localStorage.setItem("zablab.first", "closed"));
  await tab.go();
  await tab.page.getByRole("slider").waitFor();
  await tab.page.waitForFunction(
    () => window.zablab.lab.status === "ready" && window.zablab.lab.picture !== null,
  );
  await tab.page.evaluate(() => window.zablab.lab.player.pause());
  return tab;
}
