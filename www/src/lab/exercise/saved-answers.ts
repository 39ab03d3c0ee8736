// The stored answers to exercises, by link. An answer is null if the question is open-ended.
import {
  type Area,
  readStored,
  writeStored,
  writeText,
} from "../../engine/model/storage/browser-storage";
import { digest, workKey } from "../../engine/model/storage/student-work";

type Answer = string | null;

const keyOf = (link: string): string => workKey("exercise", digest(link));

const read = (area: Area, link: string): Answer | undefined =>
  readStored<Answer>(area, keyOf(link), (value) => value === null || typeof value === "string");

/** The first answer in this browser. No later answer replaces it. */
export const firstAnswer = (link: string): Answer | undefined => read("browser", link);

/** The latest answer in this tab, unless the student has started over since. */
export const currentAnswer = (link: string): Answer | undefined => read("tab", link);

export function recordAnswer(link: string, answer: Answer): void {
  writeStored("tab", keyOf(link), answer);
  if (firstAnswer(link) === undefined) writeStored("browser", keyOf(link), answer);
}

export const forgetCurrentAnswer = (link: string): void => void writeText("tab", keyOf(link), null);
