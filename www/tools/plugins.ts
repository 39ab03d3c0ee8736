// What the build does beside translating and bundling.
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { type Plugin, runnerImport } from "vite";

const here = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

/**
 * What the page may load, written into the page itself: a plain file server sends no such header.
 * `zablab up` sends the same text. Only in the build, as Vite's own server puts styles inline.
 */
export const policy: Plugin = {
  name: "content-security-policy",
  apply: "build",
  transformIndexHtml: async () => [
    {
      tag: "meta",
      attrs: {
        "http-equiv": "Content-Security-Policy",
        content: (await readFile(here("csp.txt"), "utf8")).trim(),
      },
      injectTo: "head-prepend",
    },
  ],
};

/** The module `virtual:first-run`: what the core, as it is now, answers to the run that a first visit begins with. */
const FIRST_RUN = "virtual:first-run";
export const firstRun: Plugin = {
  name: "first-run",
  resolveId: (id) => (id === FIRST_RUN ? `\0${FIRST_RUN}` : undefined),
  async load(id) {
    if (id !== `\0${FIRST_RUN}`) return undefined;
    type Recorder = typeof import("./first-run");
    const { module, dependencies } = await runnerImport<Recorder>(here("tools/first-run.ts"), {
      configFile: false, root: here("."), plugins: [svelte()],
    });
    for (const file of dependencies) this.addWatchFile(file);
    // A text is read faster than the same as code.
    const known = JSON.stringify(JSON.stringify(await module.firstRun(here("src/core/wasm"))));
    return `export default JSON.parse(${known});`;
  },
};

/** Has the early script run as soon as it is there; without `async` it waits for the style sheet. */
export const atOnce: Plugin = {
  name: "early-at-once",
  apply: "build",
  transformIndexHtml: {
    order: "post",
    handler: (html) => {
      const early = /<script(?=[^>]+\/early-)/;
      if (!early.test(html)) throw new Error("the page names no early script");
      return html.replace(early, "<script async");
    },
  },
};

/**
 * Vite wraps each `import()` in a function that first loads the styles and scripts which the part needs.
 * There are none (see `build`), and this function is a kilobyte of what a first visit waits for.
 */
const PRELOADER = "\0vite/preload-helper.js";
export const plainImports: Plugin = {
  name: "plain-imports",
  apply: "build",
  enforce: "pre",
  load: (id) => (id === PRELOADER ? "export const __vitePreload = (load) => load();" : undefined),
};

/**
 * The page is never rendered on a server. The bundler does not see that Svelte's flag for this stays false, and keeps all
 * the code that takes over such a page.
 */
export const noHydration: Plugin = {
  name: "no-hydration",
  apply: "build",
  transform: {
    filter: { id: /svelte\/src\/internal\/client\/dom\/hydration\.js$/ },
    handler: (code) => code.replace("export let hydrating = false", "export const hydrating = false").replace("hydrating = value;", ""),
  },
};

const small = {
  br: (bytes: Buffer) => promisify(brotliCompress)(bytes, {
    params: { [constants.BROTLI_PARAM_QUALITY]: 11, [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length },
  }),
  gz: (bytes: Buffer) => promisify(gzip)(bytes, { level: 9 }),
};

/**
 * Writes each file twice more, as small as it gets: `zablab up` sends these (native/src/admin/page.rs),
 * and so do other servers that look for them. A file that does not get smaller stays alone.
 */
export const compressed: Plugin = {
  name: "compressed",
  // `cargo xtask lab` serves over loopback, where compression only costs build time.
  apply: (_, { command, mode }) => command === "build" && mode !== "lab",
  async writeBundle({ dir = "dist" }) {
    const files = await readdir(dir, { recursive: true, withFileTypes: true });
    await Promise.all(files.filter((file) => file.isFile()).map(async ({ parentPath, name }) => {
      const file = join(parentPath, name);
      const bytes = await readFile(file);
      const made = await Promise.all(Object.entries(small).map(async ([ending, pack]) => ({ ending, packed: await pack(bytes) })));
      if (made.some(({ packed }) => packed.length >= bytes.length)) return;
      await Promise.all(made.map(({ ending, packed }) => writeFile(`${file}.${ending}`, packed)));
    }));
  },
};
