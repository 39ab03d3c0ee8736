// Provides the texts of each topic's scenarios as the module `stories:TOPIC`, and their loaders as
// `stories:index`. A topic is resolved when it is first requested.
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { importModule } from "../import-module.ts";
import type { ResolvedTopic } from "./resolve-texts.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

export const SCENARIOS = here("../../../lessons/scenarios");
const PREFIX = "\0stories:";

const importResolver = () =>
  importModule<typeof import("./resolve-texts")>(here("resolve-texts.ts"));

let resolver: ReturnType<typeof importResolver> | undefined;

const resolved = new Map<string, Promise<ResolvedTopic>>();

/** Plays each topic's scripts only once in a build. */
export function resolvedTopic(topic: string): Promise<ResolvedTopic> {
  resolver ??= importResolver();
  const texts = resolved.get(topic) ?? resolver.then(({ module }) => module.resolveTopic(topic));
  resolved.set(topic, texts);
  return texts;
}

/** Returns the topic whose texts a module has, if any. */
export function topicOf(id: string): string | null {
  return id.startsWith(PREFIX) && id !== `${PREFIX}index` ? id.slice(PREFIX.length) : null;
}

export async function topicNames(): Promise<string[]> {
  const entries = await readdir(SCENARIOS, { withFileTypes: true });
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
}

async function indexModule(): Promise<string> {
  const topics = await topicNames();
  const loaders = topics.map((topic) => `"${topic}": () => import("stories:${topic}")`);
  return `export default { ${loaders.join(", ")} };`;
}

export const stories: Plugin = {
  name: "stories",
  watchChange() {
    resolver = undefined;
    resolved.clear();
  },
  resolveId: { filter: { id: /^stories:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.stories:/ },
    async handler(id) {
      const topic = topicOf(id);
      if (topic === null) return indexModule();

      const { dependencies } = await (resolver ??= importResolver());
      const sources = await readdir(join(SCENARIOS, topic));
      for (const name of sources) this.addWatchFile(join(SCENARIOS, topic, name));
      for (const file of dependencies) this.addWatchFile(file);

      // While a scenario is being written, the development server still shows the others.
      const { texts, errors } = await resolvedTopic(topic);
      const report = errors.join("\n");
      if (report && this.environment.mode === "build") this.error(report);
      if (report) this.warn(report);

      // Browsers parse JSON faster than the equivalent object literal.
      return `export default JSON.parse(${JSON.stringify(JSON.stringify(texts))});`;
    },
  },
};
