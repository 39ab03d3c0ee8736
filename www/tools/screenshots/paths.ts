// The files and programs that the screenshot scripts use.
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const WWW = fileURLToPath(new URL("../..", import.meta.url));
export const DIST = join(WWW, "dist");
export const DOCS = join(WWW, "../docs");
export const IMAGES = join(DOCS, "images");
export const ANIMATIONS = join(IMAGES, "animations");
/** For downloads and recordings. It is emptied at the start of each run. */
export const SCRATCH = join(WWW, "../target/screenshots");

export const CHROMIUM = process.env["CHROMIUM"] ?? "/usr/bin/chromium-headless-shell";
export const ZABLAB = process.env["ZABLAB"] ?? join(WWW, "../target/ci/zablab");
