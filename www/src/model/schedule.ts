// The initial settings of a run and the steps that the scheduler did not pick, as exported by the worker.

export type Schedule = {
  /** The lines of the start, without the word `given`. */
  given: string[];
  /** The positions after the steps of one branch that somebody chose. */
  chosen: ReadonlySet<number>;
};

/** Parses the text of the worker's `schedule` export. */
export function parseSchedule(text: string): Schedule {
  const { given, chosen } = JSON.parse(text) as { given: string[]; chosen: number[] };
  return { given, chosen: new Set(chosen) };
}

/** One thing that is otherwise at the start: a line more, or no bug at all. */
export type Variant = `election-alg ${number}` | `bug ${string}` | "correct";

export function varied(given: readonly string[], variant: Variant): string[] {
  if (variant === "correct") return given.filter((line) => !line.startsWith("bug "));
  const isReplaced = (line: string): boolean =>
    line.startsWith("election-alg ") && variant.startsWith("election-alg ");
  return [...given.filter((line) => !isReplaced(line)), variant];
}
