// Packs the built page into zablab.html. Nothing is compiled again, so both run the same code.
import { createHash } from "node:crypto";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { gzipSync } from "node:zlib";

import { type Plugin, transformWithOxc } from "vite";

import { compileBrowserCheck } from "../browsers/plugin.ts";
import { REQUIREMENT } from "../browsers/supported.ts";
import { unlessDraft } from "../editions.ts";
import { LICENSES_FILE } from "../licenses.ts";
import { isOpening } from "../stories/openings.ts";
import type { Entry, Index, PartIndex } from "./archive.ts";
import { link } from "./link.ts";

export const SINGLE_FILE = "zablab.html";

/** The types that browsers check. They detect fonts and raster images by content. */
const TYPES: Record<string, string> = {
  ".js": "text/javascript;charset=utf-8",
  ".css": "text/css;charset=utf-8",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};
const typeOf = (name: string): string => TYPES[extname(name)] ?? "application/octet-stream";

/** The ready lectures with their notes and model answers, and the other texts of the Teach page. */
const TEACHERS_TEXT =
  /\/src\/(teach\/ready\/.+|manual\/texts\/[\w-]+\/(discussion|exercises|misconceptions|teaching))\.md\b/;

const STYLE =
  "#unpacking{max-width:36rem;margin:20vh auto 0;padding:1rem;font:1rem/1.5 system-ui,sans-serif}";

const readSource = (name: string): Promise<string> =>
  readFile(new URL(name, import.meta.url), "utf8");

const hashOf = (text: string): string =>
  `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

/** The hosted page's policy with blobs in place of the host, which rules out network requests. */
const policyFor = async (scripts: string[]): Promise<string> =>
  (await readSource("../../csp.txt"))
    .trim()
    .replace(/ 'self'(?=[^;]*blob:)/g, "")
    .replaceAll("'self'", "blob:")
    .replace("script-src", `script-src ${scripts.map(hashOf).join(" ")}`)
    .replace("style-src", `style-src ${hashOf(STYLE)}`);

async function buildShell(dir: string): Promise<Index["shell"]> {
  const { code } = await transformWithOxc(await readSource("loader.ts"), "loader.ts");
  const loader = `"use strict";{\n${code.replace("export {};", "")}}`;
  const check = await compileBrowserCheck();
  const licenses = await readFile(join(dir, LICENSES_FILE), "utf8");
  if (/<\/script|<!--/i.test(licenses))
    throw new Error(`${LICENSES_FILE} has markup that would end its element in ${SINGLE_FILE}`);
  const values: Record<string, string> = {
    POLICY: await policyFor([check, loader]),
    ICON: `data:image/svg+xml;base64,${await readFile(join(dir, "icon.svg"), "base64")}`,
    STYLE,
    CHECK: check,
    LOADER: loader,
    REQUIREMENT_EN: REQUIREMENT.en,
    REQUIREMENT_ZH: REQUIREMENT["zh-CN"],
    LICENSES: licenses,
  };
  const [before = "", after = ""] = (await readSource("shell.html"))
    .replace(/%([A-Z_]+)%/g, (all, name: string) => values[name] ?? all)
    .split("%ARCHIVE%");
  return [before, after];
}

function entryPoints(html: string): Pick<Index, "styles" | "scripts"> {
  const page = html.replace(/<template.*?<\/template>/gs, "");
  const styles = page.matchAll(/<link rel="stylesheet"[^>]+"\.\/assets\/([^"]+)"/g);
  const scripts = page.matchAll(/<script[^>]+type="module"[^>]+src="\.\/assets\/([^"]+)"/g);
  return {
    styles: Array.from(styles, ({ 1: name = "", index }) => ({
      name,
      parent: index < page.indexOf("<body") ? "head" : "body",
    })),
    scripts: Array.from(scripts, ([, name = ""]) => name),
  };
}

/** `emptied` names the scripts whose default export is replaced by null. */
async function readAssets(dir: string, emptied: readonly string[]): Promise<Map<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const texts = new Map<string, string>();
  for (const name of (await readdir(dir)).sort()) {
    const bytes = emptied.includes(name)
      ? Buffer.from("export default null;")
      : await readFile(join(dir, name));
    files.set(name, bytes);
    if (typeOf(name).startsWith("text/")) texts.set(name, bytes.toString());
  }
  for (const [name, text] of link(texts, new Set(files.keys()))) files.set(name, Buffer.from(text));
  return files;
}

const entriesOf = (files: readonly [string, Buffer][]): Entry[] =>
  files.map(([name, { length }]) => ({ name, type: typeOf(name), size: length }));

function packPart(index: PartIndex, files: readonly [string, Buffer][]): string {
  const contents = files.map(([, bytes]) => bytes);
  const part = Buffer.concat([Buffer.from(`${JSON.stringify(index)}\n`), ...contents]);
  return gzipSync(part).toString("base64");
}

/** `teachersFiles` names the assets that a copy for students leaves out. */
async function pack(
  dir: string,
  teachersFiles: readonly string[],
  openings: readonly string[],
): Promise<void> {
  const assets = [...(await readAssets(join(dir, "assets"), openings))];
  const teachers = assets.filter(([name]) => teachersFiles.includes(name));
  const main = assets.filter(([name]) => !teachersFiles.includes(name));

  // Only a dynamic import can do without its file.
  for (const name of teachersFiles) {
    const user = main.find(([, bytes]) => bytes.includes(`zablab-asset:${name}`));
    if (user) throw new Error(`cannot leave ${name} out of a students' file: ${user[0]} needs it`);
  }

  const index: Index = {
    shell: await buildShell(dir),
    ...entryPoints(await readFile(join(dir, "index.html"), "utf8")),
    files: entriesOf(main),
  };
  const parts = [packPart({ files: entriesOf(teachers) }, teachers), packPart(index, main)];
  await writeFile(join(dir, SINGLE_FILE), index.shell.join(parts.join(".")));
}

export const singleFile: Plugin = {
  name: "single-file",
  apply: unlessDraft,
  // Runs before compressed copies are added to the assets.
  writeBundle: {
    order: "pre",
    sequential: true,
    handler({ dir = "dist" }, bundle) {
      const filesWith = (matches: (id: string) => boolean): string[] =>
        Object.values(bundle)
          .filter((file) => file.type === "chunk" && file.moduleIds.some(matches))
          .map(({ fileName }) => basename(fileName));
      const teachersFiles = filesWith((id) => TEACHERS_TEXT.test(id));
      // The stories' openings bridge the download of the simulator, which this file contains.
      return pack(dir, teachersFiles, filesWith(isOpening));
    },
  },
};
