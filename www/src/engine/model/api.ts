// The types through which components use the lab's model. They never depend on the worker.
import type { Lab } from "./lab.svelte";
import type { LabView } from "./lab-view";

export type { Lane } from "./record/branches";
export type { OpenExercise } from "./record/branching-run";
export type { Outline } from "./record/outline";
export type { Narrates } from "./picture/picture";
export type { Outage, PhaseSpan } from "./record/phases-and-outages";
export type { Fold } from "./record/time-map";
export type { ActionAt } from "./record/branch-record";
export type { ViewState } from "./commands/autosave";
export type { LabView } from "./lab-view";
export type { Export } from "./commands/simulator-queries";
export type { Refusal } from "./commands/simulator-session.svelte";
export type { StepBy } from "./playback/step-targets";
export type { HistoryEntry, StopId } from "./commands/run-history.svelte";

type Commands = Exclude<keyof Lab, keyof LabView | "backend" | "dispose">;

/** The view of a run, with only the named commands. A component that just reads takes `LabView`. */
export type LabWith<Chosen extends Commands> = LabView & Pick<Lab, Chosen>;

/** For the components that make up a whole page of tools. */
export type LabApi = LabWith<Commands>;
