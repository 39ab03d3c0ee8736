// The directives that give a scenario or a challenge its place (docs/develop/lessons.md).

/** The directives of a scenario that the outline reads. The others describe its pictures. */
export const SCENARIO_DIRECTIVE = /^@(row|merged|lesson|after|opens|obsolete)( |$)/;

/** An entry of a list, and the number by which the list is sorted. */
export type Placed = { id: string; place: number };

/** Entries without a number come last. */
const UNPLACED = Number.MAX_SAFE_INTEGER;

export const inOrder = <Entry extends Placed>(entries: readonly Entry[]): Entry[] =>
  [...entries].sort((a, b) => a.place - b.place);

export const linesOf = (text: string): string[] =>
  text.split("\n").flatMap((line) => line.trim() || []);

/** Returns the words that follow each `@name` among the lines. */
export function argumentsOf(lines: readonly string[], name: string): string[][] {
  const commands = lines.map((line) => line.split(/ +/));
  return commands.filter(([first]) => first === `@${name}`).map(([, ...words]) => words);
}

/** Like `argumentsOf`, for a directive that may occur only once. */
export function onlyArgumentsOf(lines: readonly string[], name: string): string[] | undefined {
  const [words, second] = argumentsOf(lines, name);
  if (second) throw new Error(`expected at most one "@${name}"`);
  return words;
}

export function oneOf<Word extends string>(
  allowed: readonly Word[],
  directive: string,
  word: string | undefined,
): Word {
  const found = allowed.find((known) => known === word);
  if (found !== undefined) return found;
  const problem =
    word === undefined ? `missing "@${directive}"` : `invalid "@${directive} ${word}"`;
  throw new Error(`${problem}: expected one of ${allowed.join(", ")}`);
}

export function placeOf(directive: string, words: readonly string[]): number {
  if (words.length === 0) return UNPLACED;
  const place = words.join(" ");
  if (/^\d+(\.\d+)?$/.test(place)) return Number(place);
  throw new Error(`invalid place "${place}" in "@${directive}": expected a number`);
}

/** Adds the location to the errors of `parse`. */
export function located<Result>(location: string, parse: () => Result): Result {
  try {
    return parse();
  } catch (cause) {
    throw new Error(`${location}: ${(cause as Error).message}`, { cause });
  }
}
