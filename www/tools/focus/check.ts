// Checks that every `@focus` of the stories and the lessons names something that is drawn.
import { LESSONS } from "../../src/course/lesson/catalogue";
import type { ScenarioText } from "../../src/course/stories/scenario-text";
import { spareCore } from "../../src/engine/model/reruns/spare-simulator";
import { loadMessages } from "../../src/i18n/t.svelte";
import { simulatorPort } from "../simulator-port";
import { readTopic } from "../stories/resolve-texts";
import { lessonScreens, storyScreens } from "./screens";
import { type Screen, undrawnFocus } from "./undrawn";

// Some parts are only a text. A build can load modules only while it imports this one.
await loadMessages();

/** `topics` has the resolved texts of each topic's scenarios. */
export async function focusErrors(
  topics: ReadonlyMap<string, readonly ScenarioText[]>,
): Promise<string[]> {
  const simulator = spareCore(await simulatorPort());
  const errors: string[] = [];

  for (const [topic, texts] of topics) {
    for (const written of await readTopic(topic)) {
      const text = texts.find(({ key }) => key === written.key);
      if (!text?.screens.some(({ focus }) => focus)) continue;
      errors.push(...(await storyScreens(simulator, topic, written, text)).flatMap(errorsOf));
    }
  }
  for (const id of LESSONS) errors.push(...(await lessonScreens(simulator, id)).flatMap(errorsOf));

  simulator.close();
  return errors;
}

const errorsOf = (screen: Screen): string[] =>
  undrawnFocus(screen).map((word) => `${screen.name} has "@focus ${word}", but does not draw it`);
