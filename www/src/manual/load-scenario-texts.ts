// Loads the texts of the scenarios, in both languages.
import { parseScenarioTexts, type ScenarioText } from "./scenario-text";
import { type Topic, TOPICS } from "./scenario-topics";

const files = import.meta.glob<string>("./*/*.md", {
  base: "../../../lessons/scenarios",
  query: "?raw",
  import: "default",
});

export async function loadTopicTexts(topic: Topic): Promise<ScenarioText[]> {
  const [en = "", zh = ""] = await Promise.all([
    files[`./${topic}/en.md`]?.(),
    files[`./${topic}/zh-CN.md`]?.(),
  ]);
  return parseScenarioTexts({ en, "zh-CN": zh });
}

export async function loadScenarioTexts(): Promise<ScenarioText[]> {
  const topics = Object.keys(TOPICS) as Topic[];
  return (await Promise.all(topics.map(loadTopicTexts))).flat();
}
