// How far this reader has come, and what came of the questions and tasks: kept in this browser, and nowhere else.
import { type LessonId, LESSONS } from "./catalogue";
import { PRACTICE, type Question, type Task } from "./parts";

const FINISHED = "zablab.lessons";
const RESULTS = "zablab.results";
const PLACE = "zablab.place";

/** Of a question the first answer counts; a task counts once it is done; a practice counts every time. */
export type Result = { lesson: string; kind: "question" | "task" | "practice"; part: string; well: number; tries: number; said: string };

const KINDS = { q: "question", t: "task", p: "practice" } as const;

export const resultText = ({ lesson, kind, part, well, tries, said }: Result): string => [lesson, kind[0], part, well, tries, said].join(":");

/** The other way round; null if it is none. */
export const resultOf = (text: string): Result | null => {
  const [, lesson, letter, part, well, tries, said = ""] = /^([\w-]+):([qtp]):([\w-]+):(\d{1,6}):(\d{1,6}):(\S*)$/.exec(text) ?? [];
  if (!lesson || !part || Number(well) > Number(tries)) return null;
  return { lesson, kind: KINDS[letter as keyof typeof KINDS], part, well: Number(well), tries: Number(tries), said };
};

/** For a browser that keeps nothing: it lasts as long as the page. */
const unkept = new Map<string, readonly string[]>();

const read = (key: string): readonly string[] => {
  try {
    return unkept.get(key) ?? window.localStorage.getItem(key)?.match(/\S+/g) ?? [];
  } catch {
    return [];
  }
};

const write = (key: string, words: readonly string[]): void => {
  try {
    window.localStorage.setItem(key, words.join(" "));
  } catch {
    unkept.set(key, words);
  }
};

export const finished = (): LessonId[] => LESSONS.filter((id) => read(FINISHED).includes(id));
export const results = (): Result[] => read(RESULTS).flatMap((text) => resultOf(text) ?? []);
export const forget = (): void => { for (const key of [FINISHED, RESULTS, PLACE]) write(key, []); };

/** The reader is at this part. */
export const visit = (id: LessonId, part: string): void => {
  write(PLACE, [id, part]);
  if (part === "end") write(FINISHED, [...new Set([...finished(), id])]);
};

/** Where to go on: where one stopped, else at the next lesson that is not finished; null if all are. */
export const nextPlace = (): { id: LessonId; address: string } | null => {
  const [[last, part], done] = [read(PLACE), finished()];
  const from = Math.max(0, LESSONS.findIndex((id) => id === last));
  const id = [...LESSONS.slice(from), ...LESSONS].find((one) => !done.includes(one));
  return id ? { id, address: `#/lesson/${id}${id === last && part ? `/${part}` : ""}` } : null;
};

/** A question or a task has ended. */
export const note = (lesson: LessonId, { name: part, is }: Question | Task, isWell: boolean, said: string | null): void => {
  const all = results();
  const before = all.find((one) => one.lesson === lesson && one.part === part);
  const [kind, well] = [part === PRACTICE ? PRACTICE : is, Number(isWell)] as const;
  if (is === "question" && said === null) return;
  if (!before) all.push({ lesson, kind, part, well, tries: 1, said: kind === "question" && !isWell ? said ?? "" : "" });
  else if (kind === "task") before.well ||= well;
  else if (kind === "practice") Object.assign(before, { well: before.well + well, tries: before.tries + 1 });
  write(RESULTS, all.map(resultText));
};

/** How many of a kind went well, and of how many. */
export const scoreOf = (all: readonly Result[], kind: Result["kind"]): { well: number; tries: number } => all
  .filter((one) => one.kind === kind)
  .reduce((sum, { well, tries }) => ({ well: sum.well + well, tries: sum.tries + tries }), { well: 0, tries: 0 });
