// What all tests of one worker process share. A new browser would download and compile the page again.
import type { Browser } from "playwright-core";
import { test as base } from "vitest";

import { type Lab, serveLab, startBrowser } from "./harness";

const FLAGS = [
  // Optimizing compilers and parallel garbage collection do not pay off in short-lived pages.
  "--js-flags=--no-wasm-tier-up --no-wasm-dynamic-tiering --no-opt --no-maglev " +
    "--single-threaded-gc --min-semi-space-size=16",
  // Without memory for tiles, Chromium lays out the page but does not rasterize it.
  ...(process.env["PICTURES"] ? [] : ["--force-gpu-mem-available-mb=1"]),
];

export const test = base
  // Vitest reads a fixture's dependencies from its first parameter.
  // eslint-disable-next-line no-empty-pattern
  .extend("browser", { scope: "worker" }, async ({}, { onCleanup }): Promise<Browser> => {
    const browser = await startBrowser(FLAGS);
    onCleanup(() => browser.close());
    return browser;
  })
  .extend("lab", { scope: "worker" }, async ({ browser }, { onCleanup }): Promise<Lab> => {
    const lab = await serveLab(browser);
    onCleanup(lab.close);
    return lab;
  });
