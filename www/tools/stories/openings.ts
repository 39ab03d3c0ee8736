// Provides each story's text, script and first answers as the module `openings:TOPIC/ID`, and their
// loaders as `openings:index`. A link then shows its story before the simulator has loaded.
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import type { Plugin } from "vite";

import { TOUR } from "../../src/course/stories/story-outline.ts";
import { readScenarioOutlines } from "../outline/plugin.ts";
import { loadRecorder } from "../plugins.ts";
import { resolvedTopic, SCENARIOS } from "./plugin.ts";

const PREFIX = "\0openings:";

export const isOpening = (id: string): boolean => id.startsWith(PREFIX) && id !== `${PREFIX}index`;

/** The stories are the tour, those in the gallery's rows, and the merged ones. */
function indexModule(watch: (path: string) => void): string {
  const { stories, scenarios } = readScenarioOutlines(watch);
  const ids = [TOUR, ...Object.values(stories.rows).flat(), ...Object.keys(stories.merged)];
  const loaders = scenarios.entries
    .filter(({ id }) => ids.includes(id))
    .map(({ id, topic }) => `"${id}": () => import("openings:${topic}/${id}")`);
  return `export default { ${loaders.join(", ")} };`;
}

export const openings: Plugin = {
  name: "story-openings",
  resolveId: { filter: { id: /^openings:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.openings:/ },
    async handler(moduleId) {
      if (!isOpening(moduleId)) return indexModule((path) => this.addWatchFile(path));

      const [topic = "", id = ""] = moduleId.slice(PREFIX.length).split("/");
      for (const name of [`${id}.txt`, "en.md", "zh-CN.md"]) {
        this.addWatchFile(join(SCENARIOS, topic, name));
      }
      const text = (await resolvedTopic(topic)).texts.find(({ key }) => key === id);
      const [first] = text?.screens ?? [];
      if (!first) return this.error(`the story ${id} has no screens in ${topic}/en.md`);

      const script = await readFile(join(SCENARIOS, topic, `${id}.txt`), "utf8");
      const answers = await (await loadRecorder()).module.firstScreen(script, first.key);
      // Browsers parse JSON faster than the equivalent object literal.
      const opening = JSON.stringify(JSON.stringify({ text, script, answers }));
      return `export default JSON.parse(${opening});`;
    },
  },
};
