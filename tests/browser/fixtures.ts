// What all tests of one worker process share. A new browser would download and compile the page again.
import type { Browser } from "playwright-core";
import { test as base } from "vitest";

import { type Lab, serveLab, startBrowser } from "./harness";

export const test = base
  // Vitest reads a fixture's dependencies from its first parameter.
  // eslint-disable-next-line no-empty-pattern
  .extend("browser", { scope: "worker" }, async ({}, { onCleanup }): Promise<Browser> => {
    const browser = await startBrowser();
    onCleanup(() => browser.close());
    return browser;
  })
  .extend("lab", { scope: "worker" }, async ({ browser }, { onCleanup }): Promise<Lab> => {
    const lab = await serveLab(browser);
    onCleanup(lab.close);
    return lab;
  });
