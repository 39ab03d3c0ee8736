// The recipes' code, excerpted from the programs that the process tests run.
import java from "../../../tests/process/Production.java?raw";
import python from "../../../tests/process/production.py?raw";
import type { LessonId } from "../lesson/catalogue";

export const LIBRARIES = [
  { name: "kazoo (Python)", file: "tests/process/production.py", program: python },
  { name: "Curator (Java)", file: "tests/process/Production.java", program: java },
] as const;

/** The lesson and the scenario that show each recipe, by its key in `texts/`. */
export const EXAMPLES: { readonly [recipe: string]: { lesson: LessonId; scenario: string } } = {
  lock: { lesson: "locks", scenario: "rc-7-e" },
  fence: { lesson: "fencing", scenario: "rc-3-b" },
  create: { lesson: "lost-answer", scenario: "rc-7-c" },
  queue: { lesson: "recipes", scenario: "rc-4" },
  election: { lesson: "recipes", scenario: "rc-3" },
  config: { lesson: "watches", scenario: "rc-1" },
  naming: { lesson: "recipes", scenario: "rc-2" },
};

/** Returns the lines between the comments `shown: NAME` and `end`, dedented. */
export function excerptOf(program: string, recipe: string): string {
  const [, indent = "", lines] =
    new RegExp(`^( *)(?:#|//) shown: ${recipe}$([^]*?)^ *(?:#|//) end$`, "m").exec(program) ?? [];
  if (!lines) throw new Error(`the program has no excerpt marked "shown: ${recipe}"`);
  return lines.replaceAll(`\n${indent}`, "\n").trim();
}
