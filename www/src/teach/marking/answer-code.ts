// Answer codes: a student's name and results, as releases up to 39e97078 encoded them.
// The checksum detects truncation and typing errors. It does not prevent forgery.
import { base64 } from "@scure/base";

import { type LessonId, LESSONS } from "../../course/lesson/catalogue";
import {
  type Result,
  parseResult,
  scoreOf,
  serializeResult,
} from "../../course/lesson/saved-progress";
import { checksum as fnv } from "../../engine/model/storage/checksum";
import { currentId } from "../../ui/old-ids";
import { type Located, offsetAfter } from "../playlist/code-encoding";

export type Sheet = { name: string; finished: readonly string[]; results: readonly Result[] };

const checksum = (text: string): string => fnv(text).toString(36);

/** Writes a code again, for a saved marking. */
export function encodeSheet({ name, finished, results }: Sheet): string {
  const text = [name, finished.join(" "), ...results.map(serializeResult)].join("\n");
  const body = base64.encode(new TextEncoder().encode(text));
  return `zablab1.${body}.${checksum(body)}`;
}

const decodeSheet = (body: string): Sheet | null => {
  try {
    const text = new TextDecoder().decode(base64.decode(body));
    const [name = "", finished = "", ...lines] = text.split("\n");
    const results = lines.map(parseResult);
    if (!results.every((item) => item !== null)) return null;
    return {
      name,
      finished: finished.match(/\S+/g)?.map(currentId) ?? [],
      results: results.map((result) => ({ ...result, lesson: currentId(result.lesson) })),
    };
  } catch {
    return null;
  }
};

/** Finds the codes in NFKC text, even if they are wrapped. */
export function locateSheets(text: string): Located<Sheet>[] {
  const heads = [...text.matchAll(/zablab1\./gi)];
  return heads.map(({ 0: head, index: start }, at) => {
    const code = text.slice(start + head.length, heads[at + 1]?.index);
    const [body = "", rest = ""] = code.replace(/[\s>\p{Cf}]/gu, "").split(".");
    const sheet = rest.startsWith(checksum(body)) ? decodeSheet(body) : null;
    const length = sheet
      ? offsetAfter(code, /[^\s>\p{Cf}]/gu, `${body}.${checksum(body)}`.length)
      : code.search(/[^\w+/=.]|$/);
    return { start, end: start + head.length + length, value: sheet ?? "damaged" };
  });
}

/** The finished lessons, in the order of the course. */
export const lessonsIn = ({ finished }: Sheet): LessonId[] =>
  LESSONS.filter((id) => finished.includes(id));

export const SCORES = ["question", "task", "practice", "challenge"] as const;
type Scores = Record<(typeof SCORES)[number] | "total", ReturnType<typeof scoreOf>>;

/** Challenges are saved as the tasks of a lesson named `challenge`. */
export function scoresIn({ results }: Sheet): Scores {
  const challenges = results.filter(({ lesson }) => lesson === "challenge");
  const lessons = results.filter(({ lesson }) => lesson !== "challenge");
  const scores = {
    question: scoreOf(lessons, "question"),
    task: scoreOf(lessons, "task"),
    practice: scoreOf(lessons, "practice"),
    challenge: scoreOf(challenges, "task"),
  };
  const sum = (field: "correct" | "tries"): number =>
    SCORES.reduce((total, kind) => total + scores[kind][field], 0);
  return { ...scores, total: { correct: sum("correct"), tries: sum("tries") } };
}

export type Mistake = { lesson: string; part: string; choice: string; count: number; of: number };

/** Returns the wrong answers, most common first. `of` is the number of answers to the question. */
export const commonMistakes = (sheets: readonly Sheet[]): Mistake[] => {
  const answers = sheets
    .flatMap(({ results }) => results)
    .filter(({ kind }) => kind === "question");

  const mistakes = new Map<string, Mistake>();
  for (const { lesson, part, choice } of answers.filter(({ correct }) => correct === 0)) {
    const key = `${lesson} ${part} ${choice}`;
    const mistake = mistakes.get(key) ?? {
      lesson,
      part,
      choice,
      count: 0,
      of: answers.filter((item) => item.lesson === lesson && item.part === part).length,
    };
    mistakes.set(key, { ...mistake, count: mistake.count + 1 });
  }

  return [...mistakes.values()].sort((a, b) => b.count - a.count);
};
