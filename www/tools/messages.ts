// Provides the messages of each language as three modules, the parts of src/i18n/fetch-messages.ts.
// `messages:index` imports each of them on demand.
import { readdirSync, readFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { BUG_MESSAGES } from "../src/engine/bug-definitions.ts";
import type { Part } from "../src/i18n/fetch-messages.ts";
import type { Message } from "../src/i18n/format.ts";
import type { Key } from "../src/i18n/keys.ts";
import { type Language, LANGUAGES } from "../src/i18n/language.ts";

const MESSAGES = fileURLToPath(new URL("../../messages", import.meta.url));
const PARTS: readonly Part[] = ["first-view", "remainder", "findings"];

/** The messages of the stage and its captions, and of the pages that a visit begins with. */
const FIRST_VIEW_FILES = /^(course|lesson|narration|stage|story|ui)\.json$/;

function partOf(file: string): Part {
  if (FIRST_VIEW_FILES.test(file)) return "first-view";
  return file === "findings.json" ? "findings" : "remainder";
}

/** Returns the name by which a part is imported. */
export function partModule(language: Language, part: Part): string {
  return `messages:part/${language}-${part}.js`;
}

/** Returns the messages that come from the table of known bugs instead of a JSON file. */
export function bugMessages(language: Language): Record<string, string> {
  return Object.fromEntries(
    Object.entries(BUG_MESSAGES).map(([key, texts]) => [key, texts[language]]),
  );
}

/** Reads all messages of a language. */
export function readMessages(language: Language): Record<Key, Message> {
  const directory = join(MESSAGES, language);
  const catalogues = readdirSync(directory)
    .filter((name) => name.endsWith(".json"))
    .map((name) => JSON.parse(readFileSync(join(directory, name), "utf8")) as object);
  return Object.assign(bugMessages(language), ...catalogues) as Record<Key, Message>;
}

const MODULES = LANGUAGES.flatMap((language) => PARTS.map((part) => ({ language, part })));

function indexModule(): string {
  const imports = MODULES.map(
    ({ language, part }) => `"${language}/${part}": () => import("${partModule(language, part)}")`,
  );
  return `export default { ${imports.join()} };`;
}

export const messages: Plugin = {
  name: "messages",
  resolveId: { filter: { id: /^messages:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.messages:/ },
    async handler(id) {
      const wanted = MODULES.find(({ language, part }) => id === `\0${partModule(language, part)}`);
      if (!wanted) return indexModule();

      const directory = join(MESSAGES, wanted.language);
      const catalogue = wanted.part === "remainder" ? bugMessages(wanted.language) : {};
      for (const file of (await readdir(directory)).sort()) {
        if (!file.endsWith(".json") || partOf(file) !== wanted.part) continue;
        const path = join(directory, file);
        this.addWatchFile(path);
        try {
          Object.assign(catalogue, JSON.parse(await readFile(path, "utf8")));
        } catch (error) {
          this.error(`cannot read ${path}: ${String(error)}`);
        }
      }
      return `export default ${JSON.stringify(catalogue)};`;
    },
  },
};
