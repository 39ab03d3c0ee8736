// The user's progress and results, stored only in this browser.
import { type LessonId, LESSONS } from "./catalogue";
import { PRACTICE, type Question, type Task } from "./parts";

const FINISHED = "zablab.lessons";
const RESULTS = "zablab.results";
const POSITION = "zablab.place";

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

const read = (key: string): readonly string[] => {
  try {
    return memory.get(key) ?? window.localStorage.getItem(key)?.match(/\S+/g) ?? [];
  } catch {
    return [];
  }
};

const write = (key: string, values: readonly string[]): void => {
  try {
    window.localStorage.setItem(key, values.join(" "));
  } catch {
    memory.set(key, values);
  }
};

export const finished = (): LessonId[] => LESSONS.filter((id) => read(FINISHED).includes(id));
export const results = (): Result[] => read(RESULTS).flatMap((text) => parseResult(text) ?? []);
export const clearProgress = (): void => {
  for (const key of [FINISHED, RESULTS, POSITION]) write(key, []);
};

export const recordVisit = (id: LessonId, part: string): void => {
  write(POSITION, [id, part]);
  if (part === "end") write(FINISHED, [...new Set([...finished(), id])]);
};

/** Returns the last visited part or the next unfinished lesson, or null if all are finished. */
export const resumePoint = (): { id: LessonId; address: string } | null => {
  const [[last, part], done] = [read(POSITION), finished()];
  const from = Math.max(
    0,
    LESSONS.findIndex((id) => id === last),
  );
  const id = [...LESSONS.slice(from), ...LESSONS].find((item) => !done.includes(item));
  return id ? { id, address: `#/lesson/${id}${id === last && part ? `/${part}` : ""}` } : null;
};

export const recordResult = (
  lesson: LessonId,
  { name: part, is }: Question | Task,
  isCorrect: boolean,
  choice: string | null,
): void => {
  const all = results();
  const previous = all.find((item) => item.lesson === lesson && item.part === part);
  const [kind, correct] = [part === PRACTICE ? PRACTICE : is, Number(isCorrect)] as const;
  if (is === "question" && choice === null) return;
  if (!previous)
    all.push({
      lesson,
      kind,
      part,
      correct,
      tries: 1,
      choice: kind === "question" && !isCorrect ? (choice ?? "") : "",
    });
  else if (kind === "task") previous.correct ||= correct;
  else if (kind === "practice")
    Object.assign(previous, { correct: previous.correct + correct, tries: previous.tries + 1 });
  write(RESULTS, all.map(serializeResult));
};

/** Sums the results of item kind. */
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
