// Fails the published build if a `@focus` names something that its screen does not draw. The check
// plays every story and lesson, so `cargo xtask up` leaves it to declared-focus.test.ts.
import { fileURLToPath } from "node:url";

import type { Plugin } from "vite";

import { ifPublished } from "../editions.ts";
import { importModule } from "../import-module.ts";
import type { ScenarioText } from "../../src/course/stories/scenario-text.ts";
import { resolvedTopic, topicNames } from "../stories/plugin.ts";

const here = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

async function findErrors(): Promise<string[]> {
  const { module } = await importModule<typeof import("./check")>(here("check.ts"));
  const topics = new Map<string, ScenarioText[]>();
  for (const topic of await topicNames()) topics.set(topic, (await resolvedTopic(topic)).texts);
  return module.focusErrors(topics);
}

let errors: Promise<string[]> | undefined;

export const focusCheck: Plugin = {
  name: "focus-check",
  apply: ifPublished,
  watchChange: () => void (errors = undefined),
  async buildStart() {
    const report = (await (errors ??= findErrors())).join("\n");
    if (report) this.error(report);
  },
};
