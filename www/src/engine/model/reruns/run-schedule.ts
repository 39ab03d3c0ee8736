// The initial settings of a run and the steps that the scheduler did not pick.

export type Schedule = {
  /** The `given` lines, without that keyword. */
  given: string[];
  /** The positions of a branch's manual steps. */
  chosen: ReadonlySet<number>;
};

/** Parses the text of the worker's `schedule` export. */
export function parseSchedule(text: string): Schedule {
  const { given, chosen } = JSON.parse(text) as { given: string[]; chosen: number[] };
  return { given, chosen: new Set(chosen) };
}

/** A change to the initial settings: an added line, or the removal of all bugs. */
export type Variant = `election-alg ${number}` | `bug ${string}` | "correct";

export function varied(given: readonly string[], variant: Variant): string[] {
  if (variant === "correct") return given.filter((line) => !line.startsWith("bug "));
  const isReplaced = (line: string): boolean =>
    line.startsWith("election-alg ") && variant.startsWith("election-alg ");
  return [...given.filter((line) => !isReplaced(line)), variant];
}
