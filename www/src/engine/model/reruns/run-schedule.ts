// The initial settings of a run and the steps that the scheduler did not pick.
import type { ActionDetails, ExportedSchedule, RunSettings } from "../../types";
import type { Election } from "../setups/presets";

export type Schedule = {
  settings: RunSettings;
  /** A branch's manual steps, by position. */
  chosen: ReadonlyMap<number, ActionDetails | undefined>;
};

/** Parses the text of the worker's `schedule` export. */
export function parseSchedule(text: string): Schedule {
  const { settings, chosen, chosen_steps } = JSON.parse(text) as ExportedSchedule;
  return { settings, chosen: new Map(chosen.map((at, index) => [at, chosen_steps[index]])) };
}

/** Returns the `given` lines of some settings, without that keyword. */
export const givenLines = ({ other_lines, election, bugs }: RunSettings): string[] => [
  ...other_lines,
  ...(election === null ? [] : [`election-alg ${election}`]),
  ...bugs.map((bug) => `bug ${bug}`),
];

/** A change to the initial settings: an election algorithm, the id of an added bug, or no bugs. */
export type Variant = Election | string;

/** The variant that removes all bugs. */
export const CORRECT = "correct";

export const changesElection = (variant: Variant): variant is Election =>
  typeof variant === "number";

export function varied(settings: RunSettings, variant: Variant): RunSettings {
  if (changesElection(variant)) return { ...settings, election: variant };
  return { ...settings, bugs: variant === CORRECT ? [] : [...settings.bugs, variant] };
}
