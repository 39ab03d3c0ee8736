// Checks that every `@focus` of the stories and the lessons names something that is drawn.
import { LESSONS } from "../../src/course/lesson/catalogue";
import type { ScenarioText } from "../../src/course/stories/scenario-text";
import { WorkerClient } from "../../src/engine/worker-client";
import { loadMessages } from "../../src/i18n/t.svelte";
import { simulatorPort } from "../simulator-port";
import { readTopic } from "../stories/resolve-texts";
import { lessonScreens, storyScreens } from "./screens";
import { type Screen, undrawnFocus } from "./undrawn";

// Some parts are only a text. A build can load modules only while it imports this one.
await loadMessages();

const ignore = (): void => undefined;

/** `topics` has the resolved texts of each topic's scenarios. */
export async function focusErrors(
  topics: ReadonlyMap<string, readonly ScenarioText[]>,
): Promise<string[]> {
  const listeners = { loading: ignore, ready: ignore, failed: ignore };
  const simulator = new WorkerClient(await simulatorPort(), listeners);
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
