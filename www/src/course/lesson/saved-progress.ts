// The user's progress and results, stored only in this browser.
import { untrack } from "svelte";
import { on } from "svelte/events";
import { createSubscriber } from "svelte/reactivity";

import { readText, writeText } from "../../engine/model/storage/browser-storage";
import { clearWork } from "../../engine/model/storage/student-work";
import { type LessonId, LESSONS, topicOf } from "./catalogue";
import { KEYS } from "./progress-keys";
import { END } from "./steps";

/** The number of outcomes that are kept for each topic. */
const OUTCOMES_MAX = 10;

/** A question records the first answer, a task whether it was ever solved, and practice every attempt. */
export type Result = {
  lesson: string;
  kind: "question" | "task" | "practice";
  part: string;
  correct: number;
  tries: number;
  choice: string;
};

const KINDS = { q: "question", t: "task", p: "practice" } as const;

export const serializeResult = ({ lesson, kind, part, correct, tries, choice }: Result): string =>
  [lesson, kind[0], part, correct, tries, choice].join(":");

/** Parses the output of `serializeResult`, or returns null. */
export const parseResult = (text: string): Result | null => {
  const [, lesson, letter, part, correct, tries, choice = ""] =
    /^([\w-]+):([qtp]):([\w-]+):(\d{1,6}):(\d{1,6}):(\S*)$/.exec(text) ?? [];
  if (!lesson || !part || Number(correct) > Number(tries)) return null;
  return {
    lesson,
    kind: KINDS[letter as keyof typeof KINDS],
    part,
    correct: Number(correct),
    tries: Number(tries),
    choice,
  };
};

/** Replaces the storage until the page is closed, if the browser refuses to write. */
const memory = new Map<string, readonly string[]>();

let updateWatchers: (() => void) | undefined;

/** Makes the calling effect run again when another tab has changed the storage. */
export const watchStorage = createSubscriber((update) => {
  updateWatchers = update;
  return on(window, "storage", update);
});

/** Does the same for a change by this tab, which gets no storage event. */
export const announceProgress = (): void => updateWatchers?.();

const read = (key: string): readonly string[] => {
  watchStorage();
  return memory.get(key) ?? readText("browser", key)?.match(/\S+/g) ?? [];
};

const write = (key: string, values: readonly string[]): void => {
  if (writeText("browser", key, values.join(" "))) memory.delete(key);
  else memory.set(key, values);
};

const valuesOf = (key: string, name: string): string[] =>
  read(key).flatMap((pair) => (pair.startsWith(`${name}:`) ? pair.slice(name.length + 1) : []));

/** Adds a value to those of a name, and keeps the latest `limit`. */
const append = (key: string, name: string, value: string, limit: number): void => {
  const others = read(key).filter((pair) => !pair.startsWith(`${name}:`));
  const own = [...valuesOf(key, name), value].slice(-limit);
  write(key, [...others, ...own.map((one) => `${name}:${one}`)]);
};

export const finished = (): LessonId[] => LESSONS.filter((id) => read(KEYS.finished).includes(id));
export const results = (): Result[] =>
  read(KEYS.results).flatMap((text) => parseResult(text) ?? []);
export const clearProgress = (): void => {
  for (const key of Object.values(KEYS)) write(key, []);
  clearWork();
};

/** A topic's latest practice results, oldest first. A wrong prediction counts as a failure. */
export const outcomes = (topic: string): boolean[] =>
  valuesOf(KEYS.outcomes, topic).map((value) => value === "1");

// An effect that tracked these reads would answer another tab's write with a write of its own.
/** Records the step at which a lesson continues. `END` finishes the lesson. */
export const recordSideTrip = (id: LessonId, part: string): void =>
  untrack(() => {
    append(KEYS.steps, id, part, 1);
    if (part === END) write(KEYS.finished, [...new Set([...read(KEYS.finished), id])]);
  });

/** Does the same, and makes the lessons continue from this one. */
export function recordPlace(id: LessonId, part: string): void {
  write(KEYS.position, [id, part]);
  recordSideTrip(id, part);
}

/** Returns the address of the step at which an unfinished lesson continues, or of its start. */
export const lessonAddress = (id: LessonId): string => {
  const [last, lastPart] = read(KEYS.position);
  const part = last === id ? lastPart : valuesOf(KEYS.steps, id)[0];
  return `#/lesson/${id}${part && !finished().includes(id) ? `/${part}` : ""}`;
};

/** Follows a lesson's id in the address of its short version. */
export const SHORT = "short";

/** Like `recordPlace`, for the short version. */
export const recordShortPlace = (id: LessonId, part: string): void =>
  untrack(() => {
    append(KEYS.shortSteps, id, part, 1);
    if (part === END) write(KEYS.shortFinished, [...new Set([...read(KEYS.shortFinished), id])]);
  });

/** True if the user has answered in a lesson's short version, and never in the whole lesson. */
export const knowsOnlyShort = (id: string): boolean =>
  valuesOf(KEYS.shortSteps, id).length > 0 && valuesOf(KEYS.steps, id).length === 0;

export const hasFinishedShort = (id: LessonId): boolean => read(KEYS.shortFinished).includes(id);

/** Like `lessonAddress`, for the short version. */
export function shortAddress(id: LessonId): string {
  const [part] = hasFinishedShort(id) ? [] : valuesOf(KEYS.shortSteps, id);
  return `#/lesson/${id}/${SHORT}${part ? `/${part}` : ""}`;
}

/** The id of the lesson from which the lessons continue, or an empty string. */
export const lastLesson = (): string => read(KEYS.position)[0] ?? "";

/** The same for short versions. */
export const lastShortLesson = (): string => read(KEYS.shortSteps).at(-1)?.split(":")[0] ?? "";

export const savedStage = (): string | undefined => read(KEYS.stage)[0];

export const saveStage = (stage: string): void => write(KEYS.stage, [stage]);

export const savedScreen = (story: string): string | undefined => valuesOf(KEYS.screens, story)[0];

export const saveScreen = (story: string, screen: string): void =>
  untrack(() => append(KEYS.screens, story, screen, 1));

export const answeredHourProblems = (): readonly string[] => read(KEYS.hourProblems);

export const saveHourProblem = (name: string): void =>
  write(KEYS.hourProblems, [...new Set([...read(KEYS.hourProblems), name])]);

/** The result of a lesson's question or task. */
export const resultOf = (lesson: string, part: string): Result | undefined =>
  results().find((one) => one.lesson === lesson && one.kind !== "practice" && one.part === part);

/** Records a result. A skipped question, whose `choice` is null, does not count. */
export const recordResult = (
  lesson: string,
  kind: Result["kind"],
  part: string,
  isCorrect: boolean,
  choice: string | null = null,
): void => {
  if (kind !== "task" && choice === null) return;

  const correct = Number(isCorrect);
  const isWrongPrediction = kind === "question" && !isCorrect;
  if (kind === "practice" || isWrongPrediction) {
    append(KEYS.outcomes, topicOf(lesson), String(correct), OUTCOMES_MAX);
  }

  // A prediction keeps its first result, and a task its best.
  const all = results();
  const previous = all.find(
    (item) => item.lesson === lesson && item.kind === kind && item.part === part,
  );
  if (!previous) {
    const wrongChoice = isWrongPrediction ? (choice ?? "") : "";
    all.push({ lesson, kind, part, correct, tries: 1, choice: wrongChoice });
  } else if (kind === "task") {
    previous.correct ||= correct;
  } else if (kind === "practice") {
    previous.correct += correct;
    previous.tries += 1;
  }
  write(KEYS.results, all.map(serializeResult));
};

/** Sums the results of one kind. */
export const scoreOf = (
  all: readonly Result[],
  kind: Result["kind"],
): { correct: number; tries: number } =>
  all
    .filter((item) => item.kind === kind)
    .reduce(
      (sum, { correct, tries }) => ({ correct: sum.correct + correct, tries: sum.tries + tries }),
      { correct: 0, tries: 0 },
    );
