// Provides the texts, scripts and runs of a lesson or a challenge as one module, so that one
// request loads them. It adds the names in the texts as the file `names.json`.
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import { svelte } from "@sveltejs/vite-plugin-svelte";
import { type Plugin, runnerImport } from "vite";

import { readLessonFiles } from "../lesson-files.ts";
import { messages } from "../messages.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const MODULE = /(course|challenges)[\\/]([\w-]+)[\\/]en\.md\?lesson-files$/;
const UNUSED_FILES = ["attempts.md", "card.json"];

const importResolver = () =>
  runnerImport<typeof import("./resolve-texts")>(here("resolve-texts.ts"), {
    configFile: false,
    root: here("../.."),
    plugins: [svelte(), messages],
  });

let resolver: ReturnType<typeof importResolver> | undefined;

export const lessonFiles: Plugin = {
  name: "lesson-files",
  enforce: "pre",
  watchChange: () => void (resolver = undefined),
  async load(id) {
    const [, collection, lesson] = MODULE.exec(id) ?? [];
    if (!collection || !lesson) return undefined;

    const entries = Object.entries(await readLessonFiles(lesson, collection));
    const files = Object.fromEntries(entries.filter(([name]) => !UNUSED_FILES.includes(name)));
    const directory = here(`../../../lessons/${collection}/${lesson}`);
    for (const name of Object.keys(files)) this.addWatchFile(join(directory, name));

    const { module } = await (resolver ??= importResolver());
    try {
      files["names.json"] = JSON.stringify(await module.resolveLesson(files));
    } catch (cause) {
      // While a lesson is being written, the development server shows it without names.
      const report = `cannot resolve the names in ${collection}/${lesson}: ${String(cause)}`;
      if (this.environment.mode === "build") this.error(report);
      this.warn(report);
    }
    return `export default ${JSON.stringify(files)};`;
  },
};
