// Provides the cards of the gallery as the modules `gallery:stories` and `gallery:examples`, and
// their pictures as `gallery:story-covers` and `gallery:example-covers`. `gallery:recaps` has the
// frames on which the lessons end.
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { importModule } from "../import-module.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const LESSONS = here("../../../lessons");

/** The cards, and the files that they depend on. */
type Drawing = { cards: typeof import("./cards"); files: string[] };

async function drawCards(mode: string): Promise<Drawing> {
  const { module, dependencies } = await importModule<Drawing["cards"]>(here("cards.ts"), mode);
  const names = await readdir(LESSONS, { recursive: true });
  const sources = names.filter((name) => /\.(md|txt)$/.test(name));
  return {
    cards: module,
    files: [here("cards.ts"), ...dependencies, ...sources.map((name) => join(LESSONS, name))],
  };
}

let drawing: Promise<Drawing> | undefined;

const roundNumbers = (_: string, value: unknown): unknown =>
  typeof value === "number" ? Math.round(value * 100) / 100 : value;

export const gallery: Plugin = {
  name: "gallery",
  watchChange: () => void (drawing = undefined),
  resolveId: { filter: { id: /^gallery:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.gallery:/ },
    async handler(id) {
      const { cards, files } = await (drawing ??= drawCards(this.environment.config.mode));
      const { modules, errors } = cards;
      for (const file of files) this.addWatchFile(file);

      // While a story is being written, the development server still shows the others.
      const report = errors.map(({ message }) => message).join("\n");
      if (report && this.environment.mode === "build") this.error(report);
      if (report) this.warn(report);

      const json = JSON.stringify(modules[id.slice("\0gallery:".length)], roundNumbers);
      // Browsers parse JSON faster than the equivalent object literal.
      return `export default JSON.parse(${JSON.stringify(json)});`;
    },
  },
};
