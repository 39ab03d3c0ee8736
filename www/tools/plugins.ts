// The project's Vite plugins.
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { importModule } from "./import-module.ts";
import { LANGUAGES } from "../src/i18n/language.ts";
import { filesFor, PAGES, PRELOADS } from "./chunks.ts";
import { partModule } from "./messages.ts";

const here = (path: string): string => fileURLToPath(new URL(`../${path}`, import.meta.url));

/**
 * Adds the content security policy to index.html, because a static host sends no such header.
 * `zablab up` sends the same text. The development server needs inline styles and has no policy.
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

/** The modules with recorded answers, and the functions of first-run.ts that record them. */
const RECORDINGS = new Map([
  ["\0virtual:first-run", "firstRun"],
  ["\0virtual:front-door", "frontDoor"],
  ["\0virtual:door-taps", "doorTaps"],
] as const);

const FIRST_STEP = /([\w-]+)[\\/]en\.md\?first-step$/;

export const isRecording = (id: string): boolean =>
  FIRST_STEP.test(id) || [...RECORDINGS.keys()].some((name) => name === id);

const importRecorder = () => importModule<typeof import("./first-run")>(here("tools/first-run.ts"));
let recorder: ReturnType<typeof importRecorder> | undefined;

export const loadRecorder = (): ReturnType<typeof importRecorder> =>
  (recorder ??= importRecorder());

/** Provides the recorded answers for the front door, the default run and each lesson's first step. */
export const firstRun: Plugin = {
  name: "first-run",
  enforce: "pre",
  watchChange: () => void (recorder = undefined),
  resolveId: (id) => [...RECORDINGS.keys()].find((name) => name === `\0${id}`),
  async load(id) {
    const [, record] = [...RECORDINGS].find(([name]) => name === id) ?? [];
    const lesson = FIRST_STEP.exec(id)?.[1] ?? "";
    if (!record && !lesson) return undefined;
    const { module, dependencies } = await loadRecorder();
    for (const file of dependencies) this.addWatchFile(file);
    const answers = await module[record ?? "firstStep"](lesson);
    // Browsers parse JSON faster than the equivalent object literal.
    const known = JSON.stringify(JSON.stringify(answers));
    return `export default JSON.parse(${known});`;
  },
};

/** Marks the early script `async`, so that it does not wait for the style sheet. */
export const asyncEarlyScript: Plugin = {
  name: "async-early-script",
  apply: "build",
  transformIndexHtml: {
    order: "post",
    handler: (html) => {
      const early = /<script(?=[^>]+\/early-)/;
      if (!early.test(html)) throw new Error("index.html has no early script");
      return html.replace(early, "<script async");
    },
  },
};

/**
 * Lists the scripts of each page in a template, which the early script activates on the page's
 * address. Otherwise each level of imports would cost a round trip.
 */
export const pagePreloads: Plugin = {
  name: "page-preloads",
  apply: "build",
  transformIndexHtml: {
    order: "post",
    handler(html, { bundle = {} }) {
      let templates = "";
      for (const [page, modules] of Object.entries(PRELOADS)) {
        const links = filesFor(bundle, modules)
          .filter((file) => !html.includes(file))
          .map((file) => `<link rel="modulepreload" href="./${file}">`);
        templates += `<template data-page="${page}">${links.join("")}</template>`;
      }
      // The templates must precede the early script, which may run while the page is being parsed.
      return html.replace("</title>", `</title>${templates}`);
    },
  },
};

/** Lists the scripts that the front door and the lab wait for, in each language, for size.js. */
export const firstViews: Plugin = {
  name: "first-views",
  apply: "build",
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const pages = [
        [...PAGES.door, "\0virtual:front-door"],
        [...PAGES.lab, "\0virtual:first-run"],
      ];
      const views = pages.flatMap((modules) =>
        LANGUAGES.map((language) =>
          filesFor(bundle, [...modules, `\0${partModule(language, "first-view")}`]),
        ),
      );
      this.emitFile({ type: "asset", fileName: "first-views.json", source: JSON.stringify(views) });
    },
  },
};
