// Builds the run behind "Show me": a question's script, changed so that another answer is correct.
import type { Directives } from "./directives";
import { runUntilAnswer } from "./generate-problem";
import type { AnalyzedScript } from "./script-facts";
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

/** Applies the `@given` and `@change` lines of a passage. Throws if a line to change is missing. */
export function variantOf(
  run: AnalyzedScript | undefined,
  question: Question,
  { givens, changes }: Directives,
): Variant {
  const facts = run?.questions?.[question.name];
  if (!facts) throw new Error(`run.json has no question "${question.name}"`);

  // Assertions describe the original run, and may not hold in a variant.
  const source = run.script.split(/\r?\n/).slice(0, facts.line - 1);
  const kept = source.filter((_, index) => !facts.assertions.includes(index + 1));
  for (const line of changes.keys()) {
    if (!kept.includes(line)) throw new Error(`@change: no line "${line}" precedes the question`);
  }

  const settings = [...kept.slice(0, facts.settings_end), ...givens];
  const commands = kept.slice(facts.settings_end);
  const changed = (some: string[]): string =>
    `${[...settings, ...some].flatMap((line) => changes.get(line) ?? line).join("\n")}\n`;

  const first = commands.findIndex((line) => changes.has(line));
  const setup = changed(commands);
  return {
    unchanged: first < 0 ? setup : changed(commands.slice(0, first)),
    setup,
    script: setup + runUntilAnswer(question.line),
  };
}
