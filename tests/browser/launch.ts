// Starts the browsers that Playwright drives. webdriver.ts starts WebKit.
import { type Browser, chromium, firefox } from "playwright-core";

import { watchBrowser } from "./page-errors";

/** The headless shell uses about a fifth less CPU time than the full browser. */
const CHROMIUM = process.env["CHROMIUM"] ?? "/usr/bin/chromium-headless-shell";
const FIREFOX = process.env["FIREFOX"] ?? "/usr/bin/firefox-esr";

const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  "--in-process-gpu",
];
const TEST_FLAGS = [
  // The pages of a context share one process, and so their compiled code (profiles.ts).
  "--renderer-process-limit=1",
  // Optimized JavaScript and parallel garbage collection do not pay off in short-lived pages.
  // Optimized WebAssembly outlives its page, and pays off for the busiest functions.
  "--js-flags=--no-opt --no-maglev --single-threaded-gc --min-semi-space-size=16 " +
    "--wasm-tiering-budget=100000000",
  // Without memory for tiles, Chromium lays out the page but does not rasterize it.
  ...(process.env["PICTURES"] ? [] : ["--force-gpu-mem-available-mb=1"]),
];

/** Starts Chromium. An error in any of its pages fails the running test. */
export const startBrowser = (): Promise<Browser> =>
  launchChromium([...FLAGS, ...TEST_FLAGS]).then(watchBrowser);

/** Starts a Chromium that optimizes its code, as those of users do. */
export const startBenchmarkBrowser = (): Promise<Browser> => launchChromium(FLAGS);

/** Drives an ordinary Firefox over WebDriver BiDi. */
export async function startFirefox(downloadsPath: string): Promise<Browser> {
  const browser = await firefox.launch({
    channel: "moz-firefox",
    executablePath: FIREFOX,
    downloadsPath,
    firefoxUserPrefs: {
      // Automation turns off this default, which gives each local file an origin of its own.
      "security.fileuri.strict_origin_policy": true,
      "ui.prefersReducedMotion": 1,
      // These save CPU time in short-lived pages.
      "javascript.options.wasm_optimizingjit": false,
      "dom.ipc.processPrelaunch.enabled": false,
    },
  });
  return watchBrowser(browser);
}

/** Chromium itself occasionally crashes in `getenv` while it starts, before it has opened a page. */
function launchChromium(args: string[]): Promise<Browser> {
  const launch = (): Promise<Browser> => chromium.launch({ executablePath: CHROMIUM, args });
  return launch().catch(launch).catch(launch);
}
