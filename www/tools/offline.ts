// What makes the page installable, and lets it work without a network: the manifest and the service worker.
import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

const here = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

/** A server that knows no other ending of it says at least that this is JSON. */
const MANIFEST = "manifest.json";

/** The first value of a colour is that of the light theme. */
const colourOf = (tokens: string, name: string): string | undefined => new RegExp(`--${name}: var\\(--if-light, (#\\w+)`).exec(tokens)?.[1];

const icon = (src: string, sizes: string, purpose = "any") => ({ src, sizes, type: "image/png", purpose });

export const offline: Plugin = {
  name: "offline",
  apply: "build",
  transformIndexHtml: () => [{ tag: "link", attrs: { rel: "manifest", href: `./${MANIFEST}` }, injectTo: "head" }],
  writeBundle: {
    // Before the files are compressed.
    order: "pre",
    sequential: true,
    async handler({ dir = "dist" }) {
      const write = (name: string, text: string): Promise<void> => writeFile(join(dir, name), text);
      const colour = colourOf(await readFile(here("src/styles/tokens.css"), "utf8"), "bg");
      await write(MANIFEST, JSON.stringify({
        name: "Zablab",
        description: "A ZooKeeper ensemble, one message at a time",
        start_url: "./",
        scope: "./",
        display: "standalone",
        background_color: colour,
        theme_color: colour,
        icons: [icon("icon-192.png", "192x192"), icon("icon-512.png", "512x512"), icon("icon-maskable.png", "512x512", "maskable")],
      }));

      const page = await readFile(join(dir, "index.html"), "utf8");
      const named = [...page.matchAll(/"\.\/(assets\/[^"]+)"/g)].map(([, name]) => name);
      const assets = (await readdir(join(dir, "assets"))).map((name) => `assets/${name}`);
      const files = [...assets, ...await readdir(here("public")), MANIFEST].sort();
      const worker = await readFile(here("tools/service-worker.js"), "utf8");
      const version = createHash("sha256").update([worker, page, ...files].join("\n")).digest("hex").slice(0, 12);
      await write("sw.js", worker
        .replace('"%VERSION%"', JSON.stringify(version))
        .replace('["%NAMED%"]', JSON.stringify(named))
        .replace('["%FILES%"]', JSON.stringify(files)));
    },
  },
};
