// The browser tests use the packages of www.
import { createRequire } from "node:module";
import { availableParallelism } from "node:os";

import type { ViteUserConfig } from "vitest/config";

import { filesOfPart } from "../../www/tests/support/part.ts";
import { outline } from "../../www/tools/outline/plugin.ts";

/** One short file for each main page, and for the real servers. */
const SAMPLE = ["door", "lab", "console", "quorum", "logs", "live-znodes"].map(
  (name) => `${name}.test.ts`,
);

const page = createRequire(new URL("../../www/package.json", import.meta.url));
const folder = (name: string): string =>
  page.resolve(`${name}/package.json`).replace(/\/package\.json$/, "");

const config: ViteUserConfig = {
  root: new URL(".", import.meta.url).pathname,
  cacheDir: new URL("../../www/node_modules/.vite/browser", import.meta.url).pathname,
  plugins: [outline],
  resolve: {
    alias: {
      "playwright-core": `${folder("playwright-core")}/index.mjs`,
      vitest: `${folder("vitest")}/dist/index.js`,
    },
  },
  test: {
    ...filesOfPart("*.test.ts", SAMPLE, "sample"),
    environment: "node",
    setupFiles: ["setup.ts"],
    // Each worker keeps one browser for all its files (fixtures.ts).
    isolate: false,
    // A browser keeps more than one core busy, and the other layers run at the same time.
    maxWorkers: availableParallelism() > 2 ? 2 : 1,
    // The workers mostly relay messages, so optimizing their code costs more than it saves.
    execArgv: ["--no-turbo-inlining", "--single-threaded-gc", "--min-semi-space-size=32"],
    // Generous, for busy machines.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 90_000 } },
  },
};

export default config;
