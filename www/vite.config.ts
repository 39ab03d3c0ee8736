/// <reference types="vitest/config" />
import { svelte } from "@sveltejs/vite-plugin-svelte";
import { defineConfig } from "vite";

import { offline } from "./tools/offline.ts";
import { atOnce, compressed, firstRun, noHydration, plainImports, policy } from "./tools/plugins.ts";

/**
 * What is needed at once is two files: the early script, which runs while the other is on its way, and
 * all the rest, which packs better than many files that share little.
 */
const CHUNKS = [
  { name: "early", test: /[\\/]src[\\/](app[\\/]early|ui[\\/]route|i18n[\\/](files|language))\.ts$/, priority: 1 },
  { name: "lab", tags: ["$initial" as const] },
  // A lesson is one file.
  { name: (id: string) => /[\\/]lessons[\\/]([\w-]+)[\\/](run\.json|practice\.txt|en\.md|zh-CN\.md)/.exec(id)?.[1]?.concat("-lesson") ?? null },
];

/** Compression and the WebAssembly module are expected to dominate the build time. */
const CHECKS = { bundlerTimings: false, pluginTimings: false };

// All URLs are relative, so that the output works under any path.
export default defineConfig({
  base: "./",
  plugins: [svelte(), policy, firstRun, atOnce, plainImports, noHydration, offline, compressed],
  worker: { format: "es", rolldownOptions: { checks: CHECKS } },
  build: {
    target: "es2022",
    assetsInlineLimit: 0,
    // One style sheet, so that no script has to wait for another: without it each part that is loaded
    // later would bring a list of what it needs.
    modulePreload: false,
    cssCodeSplit: false,
    rolldownOptions: {
      output: { codeSplitting: { groups: CHUNKS } },
      // Else all of Svelte that any part uses is in the first script, as its index imports it.
      treeshake: { moduleSideEffects: [{ test: /svelte[\\/]src[\\/]internal[\\/]client[\\/]/, sideEffects: false }] },
      checks: CHECKS,
    },
  },
  test: { include: ["tests/**/*.test.ts"], environment: "node", testTimeout: 30_000 },
});
