// Loads the texts of the scenarios, in both languages.
import topics from "stories:index";

import type { ScenarioText } from "../course/stories/scenario-text";
import { type Topic, TOPIC_NAMES } from "./scenario-topics";

export async function loadTopicTexts(topic: Topic): Promise<ScenarioText[]> {
  return (await topics[topic]()).default;
}

export async function loadScenarioTexts(): Promise<ScenarioText[]> {
  return (await Promise.all(TOPIC_NAMES.map(loadTopicTexts))).flat();
}
