// The catalogue of scenarios: the scripts in `lessons/scenarios/`, and their relation to lessons.
import outline from "outline:scenarios";

import { isLesson, type LessonId } from "../course/lesson/catalogue";
import { BUG_SCENARIOS } from "../engine/bug-definitions";
import { type ScenarioEntry, type Topic, TOPIC_LESSONS } from "./scenario-topics";

export type Scenario = {
  id: string;
  topic: Topic;
  /** The lesson that explains the scenario. */
  lesson: LessonId;
  /** The mark at which the scenario opens. */
  mark: string | undefined;
  /** The injected bug, such as `M02`. */
  bug: string | undefined;
  /**
   * True for the election algorithms that FastLeaderElection has replaced. Only the complete list,
   * the search and their own kind offer these.
   */
  isObsolete: boolean;
};

const WITH_BUG: Partial<Record<string, { bug: string; mark: string | null }>> = BUG_SCENARIOS;

function scenarioOf({ id, topic, lesson = "", mark, isObsolete }: ScenarioEntry): Scenario {
  return {
    id,
    topic,
    lesson: isLesson(lesson) ? lesson : TOPIC_LESSONS[topic],
    mark: mark ?? WITH_BUG[id]?.mark ?? undefined,
    bug: WITH_BUG[id]?.bug,
    isObsolete: isObsolete === true,
  };
}

export const SCENARIOS: readonly Scenario[] = outline.entries.map(scenarioOf);

export const findScenario = (id: string): Scenario | undefined =>
  SCENARIOS.find((scenario) => scenario.id === id);

/** Fifty clients do not fit on the stage. These run only in the command-line simulator. */
export const hasTooManyClients = ({ id }: Scenario): boolean => id.endsWith("-50-clients");

export const fileOf = ({ id, topic }: Scenario): string => `lessons/scenarios/${topic}/${id}.txt`;

export const commandOf = (scenario: Scenario): string => `zablab-sim run ${fileOf(scenario)}`;

/** Returns the scenario's route, or its entry in the list if the page cannot play it. */
export const routeOfScenario = (scenario: Scenario): string =>
  `#/${hasTooManyClients(scenario) ? "learn/scenarios" : "scenario"}/${scenario.id}`;

export const relatedToLesson = (lesson: LessonId): Scenario[] =>
  (outline.related[lesson] ?? []).flatMap((id) => findScenario(id) ?? []);

const NEIGHBORS_MAX = 3;

/** Returns the closest scenarios in the same topic. Variants of a scenario are listed next to it. */
export function neighborsOf(scenario: Scenario): Scenario[] {
  const all = SCENARIOS.filter(
    (item) =>
      item.topic === scenario.topic &&
      item.isObsolete === scenario.isObsolete &&
      !hasTooManyClients(item),
  );
  const start = Math.max(0, Math.min(all.indexOf(scenario) - 1, all.length - NEIGHBORS_MAX - 1));
  return all.slice(start, start + NEIGHBORS_MAX + 1).filter((item) => item !== scenario);
}

/** True if the scenario is about what clients see, rather than about replication. */
export const isAboutClients = ({ topic }: Scenario): boolean =>
  ["data-model", "sessions", "watches", "recipes"].includes(topic);
