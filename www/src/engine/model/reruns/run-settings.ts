// The initial settings of a run, and the changes with which it can be repeated.
import type { ExportedSchedule, RunSettings, SettingChange } from "../../types";
import type { Election } from "../setups/presets";

/** Reads the text of the worker's `schedule` export. */
export const settingsIn = (text: string): RunSettings =>
  (JSON.parse(text) as ExportedSchedule).settings;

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

export function changeOf(settings: RunSettings, variant: Variant): SettingChange {
  return changesElection(variant)
    ? { election: variant }
    : { bugs: varied(settings, variant).bugs };
}
