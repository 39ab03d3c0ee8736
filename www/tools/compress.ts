// Writes a Brotli and a gzip copy of each file that both make smaller. `zablab up` serves them
// (native/src/ensemble/web/page.rs), as do many web servers.
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

import type { Plugin } from "vite";

import { ifPublished } from "./editions.ts";

/** The single file, pictures and fonts. */
const ALREADY_COMPRESSED = /^zablab\.html$|\.(png|webp|woff2)$/;
/** The recorded answers shrink this much. The highest quality takes seconds to save them 1 kB. */
const REPETITIVE_RATIO = 15;

export const brotli = (bytes: Buffer, quality: number): Promise<Buffer> =>
  promisify(brotliCompress)(bytes, {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: quality,
      [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
    },
  });

async function publishedBrotli(bytes: Buffer): Promise<Buffer> {
  const quick = await brotli(bytes, 9);
  const isRepetitive = quick.length * REPETITIVE_RATIO < bytes.length;
  return isRepetitive ? quick : brotli(bytes, constants.BROTLI_MAX_QUALITY);
}

type Compressor = (bytes: Buffer) => Promise<Buffer>;

async function compressFile(file: string, toBrotli: Compressor): Promise<void> {
  const bytes = await readFile(file);
  const br = await toBrotli(bytes);
  const gz = await promisify(gzip)(bytes, { level: 9 });
  if (Math.max(br.length, gz.length) >= bytes.length) return;

  await writeFile(`${file}.br`, br);
  await writeFile(`${file}.gz`, gz);
}

export async function compressDirectory(dir: string, toBrotli: Compressor): Promise<void> {
  const entries = await readdir(dir, { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile() && !ALREADY_COMPRESSED.test(entry.name));
  await Promise.all(files.map((file) => compressFile(join(file.parentPath, file.name), toBrotli)));
}

export const compressed: Plugin = {
  name: "compressed",
  // `cargo xtask lab` serves over loopback, where compression only costs build time.
  apply: ifPublished,
  writeBundle: ({ dir = "dist" }) => compressDirectory(dir, publishedBrotli),
};
