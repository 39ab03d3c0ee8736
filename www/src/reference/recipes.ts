// The recipes, with their lines as the tested programs have them.
import java from "../../../tests/process/Production.java?raw";
import python from "../../../tests/process/production.py?raw";
import type { LessonId } from "../lesson/catalogue";

export const LIBRARIES = [
  { name: "kazoo (Python)", file: "tests/process/production.py", program: python },
  { name: "Curator (Java)", file: "tests/process/Production.java", program: java },
] as const;

/** Where each can be watched, by its key in texts/. */
export const SHOWN: { readonly [recipe: string]: { lesson: LessonId; scenario: string } } = {
  lock: { lesson: "locks", scenario: "rc-7-e" },
  fence: { lesson: "fencing", scenario: "rc-3-b" },
  create: { lesson: "lost-answer", scenario: "rc-7-c" },
  queue: { lesson: "recipes", scenario: "rc-4" },
  election: { lesson: "recipes", scenario: "rc-3" },
  config: { lesson: "watches", scenario: "rc-1" },
  naming: { lesson: "recipes", scenario: "rc-2" },
};

/** What stands between the comments `shown: NAME` and `end`, without their indentation. */
export function linesOf(program: string, recipe: string): string {
  const [, indent = "", lines] = new RegExp(`^( *)(?:#|//) shown: ${recipe}$([^]*?)^ *(?:#|//) end$`, "m").exec(program) ?? [];
  if (!lines) throw new Error(`the program has no lines "shown: ${recipe}"`);
  return lines.replaceAll(`\n${indent}`, "\n").trim();
}
