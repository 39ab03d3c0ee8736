/// <reference types="vitest/config" />
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";

import { filesOfPart } from "./tests/support/part.ts";
import { supportedBrowsers } from "./tools/browsers/plugin.ts";
import { CHUNKS, compileHint } from "./tools/chunks.ts";
import { compressed } from "./tools/compress.ts";
import { draft } from "./tools/draft.ts";
import { firstPaint } from "./tools/first-paint.ts";
import { gallery } from "./tools/gallery/plugin.ts";
import { lessonFiles } from "./tools/lessons/plugin.ts";
import { licenses } from "./tools/licenses.ts";
import { manual } from "./tools/manual/plugin.ts";
import { messages } from "./tools/messages.ts";
import { offline } from "./tools/offline.ts";
import { outline } from "./tools/outline/plugin.ts";
import { asyncEarlyScript, firstRun, firstViews, pagePreloads, policy } from "./tools/plugins.ts";
import { simplifiedCharacters } from "./tools/simplified-characters.ts";
import { singleFile } from "./tools/single-file/pack.ts";
import { focusCheck } from "./tools/focus/plugin.ts";
import { openings } from "./tools/stories/openings.ts";
import { stories } from "./tools/stories/plugin.ts";

/** Compression and the WebAssembly module are expected to dominate the build time. */
const CHECKS = { bundlerTimings: false, pluginTimings: false };

/** The files that the sample leaves out. Most of them play every lesson, or many random runs. */
const LONG_TESTS = [
  "course/challenge",
  "course/declared-focus",
  "course/declared-sweeps",
  "course/drills",
  "course/guessing",
  "course/lesson",
  "course/one-hour",
  "course/one-path",
  "course/random-walk",
  "engine/history-model",
  "engine/long-runs",
  "engine/same-position",
  "engine/twin",
  "i18n/beats",
  "i18n/endings",
  "lab/actions",
  "manual/reference",
  "manual/released-scenarios",
  "manual/search",
  "manual/search-questions",
  "real/recording",
  "real/recording-window",
  "stage/diagram-layout",
  "stage/moving-messages",
  "stage/sites",
  "stage/stage",
  "teach/class-property",
  "teach/playlist",
  "teach/released",
  "tools/supported-browsers",
  "truth/causes",
  "truth/truth",
].map((name) => `tests/${name}.test.ts`);

/** Half of the tests' time is spent in the simulator, which consists of many small functions. */
const V8_FLAGS = [
  "--no-turbo-inlining",
  "--single-threaded-gc",
  "--min-semi-space-size=64",
  "--max-semi-space-size=64",
  "--no-wasm-stack-checks",
];

// All URLs are relative, so that the output works under any path.
export default defineConfig({
  base: "./",
  server: { fs: { allow: [".", "../docs", "../lessons", "../messages"] } },
  plugins: [
    svelte(),
    supportedBrowsers(),
    policy,
    draft,
    firstRun,
    firstPaint(),
    asyncEarlyScript,
    lessonFiles,
    pagePreloads,
    firstViews,
    outline,
    gallery,
    stories,
    focusCheck,
    openings,
    manual(),
    messages,
    simplifiedCharacters,
    licenses,
    offline,
    singleFile,
    compressed,
  ],
  // In zablab.html, a worker cannot import other files.
  worker: { format: "es", rolldownOptions: { checks: CHECKS, output: { codeSplitting: false } } },
  build: {
    assetsInlineLimit: 0,
    // Vite's lists of dependencies would be cyclic references, which zablab.html cannot contain.
    modulePreload: false,
    // With one style sheet for all components, a lazily loaded script needs no further request.
    cssCodeSplit: false,
    // tools/size.js checks the sizes.
    reportCompressedSize: false,
    chunkSizeWarningLimit: Infinity,
    rolldownOptions: {
      output: { codeSplitting: { groups: CHUNKS }, postBanner: compileHint },
      checks: CHECKS,
    },
  },
  test: {
    ...filesOfPart("tests/**/*.test.ts", LONG_TESTS, "rest", ["tests/sweeps/*.test.ts"]),
    environment: "node",
    // Only a guard against hangs: the other test layers compete for the CPU.
    testTimeout: 120_000,
    expect: { poll: { timeout: 20_000 } },
    // Files share their modules, so that each is loaded and optimized once.
    isolate: false,
    execArgv: V8_FLAGS,
    setupFiles: ["tests/support/setup.ts"],
    // `vi.resetModules` keeps external modules, and so the compiled simulator.
    server: { deps: { external: [/zablab_wasm\.js$/] } },
  },
});
