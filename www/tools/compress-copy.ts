// Makes the published page for the tests out of the local edition, with a weak compression.
import { cp, rm } from "node:fs/promises";

import { brotli, compressDirectory } from "./compress.ts";

const QUICK_QUALITY = 5;

const [from, to] = process.argv.slice(2);
if (!from || !to) throw new Error("usage: compress-copy.ts LOCAL_DIRECTORY PUBLISHED_DIRECTORY");

await rm(to, { recursive: true, force: true });
await cp(from, to, { recursive: true, filter: (path) => !path.endsWith(".stamp") });
await compressDirectory(to, (bytes) => brotli(bytes, QUICK_QUALITY));
