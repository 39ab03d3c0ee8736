// The check of the published build (tools/focus), which the build for the tests leaves out.
import { expect, test } from "vitest";

import type { ScenarioText } from "../../src/course/stories/scenario-text";
import { TOPIC_NAMES } from "../../src/manual/scenario-topics";
import { focusErrors } from "../../tools/focus/check";
import { resolveTopic } from "../../tools/stories/resolve-texts";

test("every story and lesson draws what its @focus names", async () => {
  const topics = new Map<string, ScenarioText[]>();
  for (const topic of TOPIC_NAMES) topics.set(topic, (await resolveTopic(topic)).texts);
  expect(await focusErrors(topics)).toEqual([]);
}, 300_000);
