// Writes the web app manifest and the service worker.
import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin, Rolldown } from "vite";

import type { OptionalPart } from "../src/ui/keep-offline.ts";
import { unlessDraft } from "./editions.ts";
import { isRecording } from "./plugins.ts";
import { isOpening } from "./stories/openings.ts";

const here = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** Named .json, because many servers do not know the type of .webmanifest. */
const MANIFEST = "manifest.json";

const OPTIONAL_PARTS: Record<OptionalPart, RegExp> = {
  manual: /^assets\/docs-.+\.js$/,
  pictures: /^assets\/.+\.(png|webp)$/,
  logs: /^assets\/zablab_explain.+\.wasm$/,
};

/**
 * Recordings only bridge the wait for the simulator. Returns the module that replaces one where
 * there is no such wait, or null if `id` names another module.
 */
export function emptyRecording(id: string): string | null {
  if (isOpening(id)) return "export default null;";
  return isRecording(id) ? "export default [];" : null;
}

/** Returns each recording's file, with what the service worker answers once it has the simulator. */
function emptyRecordings(bundle: Rolldown.OutputBundle): Map<string, string> {
  const modules = new Map<string, string>();
  for (const output of Object.values(bundle)) {
    if (output.type !== "chunk" || output.moduleIds.length !== 1) continue;
    const empty = emptyRecording(output.moduleIds[0] ?? "");
    if (empty) modules.set(output.fileName, empty);
  }
  return modules;
}

/** Returns a token's value in the light theme. */
const colorOf = (tokens: string, name: string): string | undefined =>
  new RegExp(`--${name}: var\\(--if-light, (#\\w+)`).exec(tokens)?.[1];

const icon = (src: string, sizes: string, purpose = "any") => ({
  src,
  sizes,
  type: "image/png",
  purpose,
});

export const offline: Plugin = {
  name: "offline",
  apply: unlessDraft,
  transformIndexHtml: () => [
    { tag: "link", attrs: { rel: "manifest", href: `./${MANIFEST}` }, injectTo: "head" },
  ],
  writeBundle: {
    // Runs before the files are compressed.
    order: "pre",
    sequential: true,
    async handler({ dir = "dist" }, bundle) {
      const write = (name: string, text: string): Promise<void> => writeFile(join(dir, name), text);
      const color = colorOf(await readFile(here("src/ui/styles/tokens.css"), "utf8"), "bg");
      await write(
        MANIFEST,
        JSON.stringify({
          name: "Zablab",
          description: "A ZooKeeper ensemble, one message at a time",
          start_url: "./",
          scope: "./",
          display: "standalone",
          background_color: color,
          theme_color: color,
          icons: [
            icon("icon-192.png", "192x192"),
            icon("icon-512.png", "512x512"),
            icon("icon-maskable.png", "512x512", "maskable"),
          ],
        }),
      );

      const page = await readFile(join(dir, "index.html"), "utf8");
      const entryFiles = [...page.matchAll(/"\.\/(assets\/[^"]+)"/g)].map(([, name]) => name);
      const assets = (await readdir(join(dir, "assets"))).map((name) => `assets/${name}`);
      const files = [...assets, ...(await readdir(here("public"))), MANIFEST].sort();
      const parts = Object.entries(OPTIONAL_PARTS).map(
        ([part, pattern]) => [part, files.filter((name) => pattern.test(name))] as const,
      );
      const recordings = emptyRecordings(bundle);
      const isOptional = (name: string): boolean => parts.some(([, names]) => names.includes(name));
      const required = files.filter((name) => !isOptional(name) && !recordings.has(name));
      const worker = await readFile(here("tools/service-worker.js"), "utf8");
      const version = createHash("sha256")
        .update([worker, page, ...files].join("\n"))
        .digest("hex")
        .slice(0, 12);
      await write(
        "sw.js",
        worker
          .replace('"%VERSION%"', JSON.stringify(version))
          .replace('["%ENTRY_FILES%"]', JSON.stringify(entryFiles))
          .replace('["%FILES%"]', JSON.stringify(required))
          .replace('["%OPTIONAL_PARTS%"]', JSON.stringify(parts))
          .replace('["%EMPTY_RECORDINGS%"]', JSON.stringify([...recordings])),
      );
    },
  },
};
