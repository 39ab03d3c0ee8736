// Builds the run behind "Show me": a question's script, changed so that another answer is correct.
import type { Directives } from "./directives";
import { runUntilAnswer } from "./generate-problem";
import type { Question } from "./steps";

/** Three scripts, each of which continues the one before. */
export type Variant = {
  /** Ends where playback begins: before the first changed action, or else at the question. */
  unchanged: string;
  /** Ends at the question. */
  setup: string;
  /** Ends when the answer is visible. */
  script: string;
};

const RECORDED_OUTPUT = /^----\n(.+\n)*/gm;
/** Lines that describe the original run, and may not hold in a variant. */
const ASSERTION = /^(expect|predict) /;

/** Applies the `@given` and `@change` lines of a passage. Throws if a line to change is missing. */
export function variantOf(
  original: string,
  question: Question,
  { givens, changes }: Directives,
): Variant {
  const lines = original
    .slice(0, original.search(new RegExp(`^predict ${question.name} `, "m")))
    .replaceAll("\r", "")
    .replace(RECORDED_OUTPUT, "")
    .split("\n")
    .filter((line) => !ASSERTION.test(line));

  for (const line of changes.keys()) {
    if (!lines.includes(line)) throw new Error(`@change: no line "${line}" precedes the question`);
  }

  const isGiven = (line: string): boolean => line.startsWith("given ");
  const isHeader = (line: string): boolean => line.startsWith("zablab script ");
  lines.splice(lines.findLastIndex((line) => isHeader(line) || isGiven(line)) + 1, 0, ...givens);
  const changed = (some: string[]): string =>
    `${some.flatMap((line) => changes.get(line) ?? line).join("\n")}\n`;

  const first = lines.findIndex((line) => changes.has(line) && !isGiven(line));
  const setup = changed(lines);
  return {
    unchanged: first < 0 ? setup : changed(lines.slice(0, first)),
    setup,
    script: setup + runUntilAnswer(question.line),
  };
}
