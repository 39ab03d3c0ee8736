// Makes the published page for the tests out of the local edition, which lacks only the compression.
import { cp, rm } from "node:fs/promises";

import { brotli, compressDirectory, publishedBrotli } from "./compress.ts";

const QUICK_QUALITY = 5;

const [from, to] = process.argv.slice(2);
if (!from || !to) throw new Error("usage: compress-copy.ts LOCAL_DIRECTORY PUBLISHED_DIRECTORY");

await rm(to, { recursive: true, force: true });
await cp(from, to, { recursive: true, filter: (path) => !path.endsWith(".stamp") });

// Only the modules have a budget for their size with Brotli (size.js).
await compressDirectory(to, (bytes, file) =>
  file.endsWith(".wasm") ? publishedBrotli(bytes) : brotli(bytes, QUICK_QUALITY),
);
