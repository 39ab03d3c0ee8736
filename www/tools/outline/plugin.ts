// Provides what `lessons/` declares as the modules `outline:stories`, `outline:scenarios` and
// `outline:challenges`. It plays no script, so the build's other plugins can use it too.
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { TOPIC_NAMES } from "../../src/manual/scenario-topics.ts";
import { type ChallengeFiles, outlineChallenges } from "./challenges.ts";
import { outlineScenarios, type TopicFiles } from "./scenarios.ts";

const LESSONS = fileURLToPath(new URL("../../../lessons", import.meta.url));
const PREFIX = "\0outline:";

/** Is called with the path of each file that is read. */
type Watch = (path: string) => void;

function read(path: string, watch: Watch): string {
  watch(join(LESSONS, path));
  return readFileSync(join(LESSONS, path), "utf8").replace(/^\ufeff/, "");
}

function directoriesIn(path: string): string[] {
  const entries = readdirSync(join(LESSONS, path), { withFileTypes: true });
  return entries.flatMap((entry) => (entry.isDirectory() ? entry.name : [])).sort();
}

export function readScenarioOutlines(watch: Watch): ReturnType<typeof outlineScenarios> {
  const unknown = directoriesIn("scenarios").find((name) => !TOPIC_NAMES.some((it) => it === name));
  if (unknown)
    throw new Error(`lessons/scenarios/${unknown} is not one of ${TOPIC_NAMES.join(", ")}`);

  const topics = TOPIC_NAMES.map((topic): TopicFiles => {
    const directory = `scenarios/${topic}`;
    const names = readdirSync(join(LESSONS, directory)).filter((name) => name.endsWith(".txt"));
    const scripts = new Map(
      names.map((name) => [basename(name, ".txt"), read(`${directory}/${name}`, watch)]),
    );
    return { topic, text: read(`${directory}/en.md`, watch), scripts };
  });
  return outlineScenarios(topics, directoriesIn("course"));
}

function readChallengeOutline(watch: Watch): ReturnType<typeof outlineChallenges> {
  const challenges = directoriesIn("challenges").map((id): ChallengeFiles => {
    const file = (name: string): string => read(`challenges/${id}/${name}`, watch);
    const texts = { en: file("en.md"), "zh-CN": file("zh-CN.md") };
    return { id, texts, script: file("script.txt") };
  });
  return outlineChallenges(challenges, directoriesIn("course"));
}

const MODULES: Record<string, (watch: Watch) => unknown> = {
  stories: (watch) => readScenarioOutlines(watch).stories,
  scenarios: (watch) => readScenarioOutlines(watch).scenarios,
  challenges: readChallengeOutline,
};

export const outline: Plugin = {
  name: "outline",
  resolveId: { filter: { id: /^outline:/ }, handler: (id) => `\0${id}` },
  load: {
    filter: { id: /^.outline:/ },
    handler(id) {
      const readModule = MODULES[id.slice(PREFIX.length)];
      if (!readModule) return this.error(`there is no module ${id.slice(1)}`);
      return `export default ${JSON.stringify(readModule((path) => this.addWatchFile(path)))};`;
    },
  },
};
