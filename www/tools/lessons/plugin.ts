// Provides the texts, scripts and runs of a lesson or a challenge as one module, so that one
// request loads them. It adds the names in the texts as the file `names.json`. The files that
// differ in a short version are a second module.
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { importModule } from "../import-module.ts";
import { readLessonFiles } from "../lesson-files.ts";
import { shortTexts } from "./short-version.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

const MODULE =
  /(course|challenges)[\\/]([\w-]+)[\\/](short\.)?en\.md\?(?:lesson-files|short-version)$/;
const UNUSED_FILES = /^(attempts\.md|card\.json|short\..*)$/;

const importResolver = () =>
  importModule<typeof import("./resolve-texts")>(here("resolve-texts.ts"));

let resolver: ReturnType<typeof importResolver> | undefined;

export const lessonFiles: Plugin = {
  name: "lesson-files",
  enforce: "pre",
  watchChange: () => void (resolver = undefined),
  async load(id) {
    const [, collection, lesson, isShort] = MODULE.exec(id) ?? [];
    if (!collection || !lesson) return undefined;

    const all = await readLessonFiles(lesson, collection);
    const used = Object.entries(all).filter(([name]) => !UNUSED_FILES.test(name));
    const files = isShort ? shortTexts(all) : Object.fromEntries(used);
    const directory = here(`../../../lessons/${collection}/${lesson}`);
    for (const name of Object.keys(all)) this.addWatchFile(join(directory, name));

    const { module } = await (resolver ??= importResolver());
    try {
      files["names.json"] = JSON.stringify(await module.resolveLesson({ ...all, ...files }));
    } catch (cause) {
      // While a lesson is being written, the development server shows it without names.
      const report = `cannot resolve the names in ${collection}/${lesson}: ${String(cause)}`;
      if (this.environment.mode === "build") this.error(report);
      this.warn(report);
    }
    return `export default ${JSON.stringify(files)};`;
  },
};
