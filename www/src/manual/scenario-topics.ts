// The directories of `lessons/scenarios/`, and what the build collects there (tools/outline).
import type { LessonId } from "../course/lesson/catalogue.ts";

/** The topics in the order of the lists, each with the lesson for its scenarios without `@lesson`. */
export const TOPIC_LESSONS = {
  overview: "leader-election",
  "data-model": "znodes",
  sessions: "sessions",
  watches: "watches",
  consistency: "stale-reads",
  recipes: "recipes",
  elections: "newest-wins",
  broadcast: "write-path",
  availability: "majority",
  epochs: "epochs",
  recovery: "uncommitted",
  sync: "catching-up",
  storage: "disks",
  membership: "observers",
  outages: "running",
  paxos: "paxos",
} as const satisfies Record<string, LessonId>;

export type Topic = keyof typeof TOPIC_LESSONS;

export const TOPIC_NAMES = Object.keys(TOPIC_LESSONS) as Topic[];

export type ScenarioEntry = {
  id: string;
  topic: Topic;
  lesson?: string | undefined;
  /** The scenario opens at this mark, or else after its start-up. */
  mark?: string | undefined;
  isObsolete?: true | undefined;
};

export type ScenarioOutline = {
  entries: ScenarioEntry[];
  /** The scenarios to watch after each lesson, most relevant first. */
  related: Record<string, string[]>;
};
