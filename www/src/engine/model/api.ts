// The types through which components use the lab's model. They never depend on the worker.
import type { Lab } from "./lab.svelte";
import type { LabView } from "./lab-view";

export type { Lane } from "./branches";
export type { OpenExercise } from "./branching-run";
export type { Outline } from "./outline";
export type { Narrates } from "./picture";
export type { Outage, PhaseSpan } from "./phases-and-outages";
export type { Fold } from "./story";
export type { ActionAt } from "./branch-record";
export type { ViewState } from "./run-commands.svelte";
export type { LabView } from "./lab-view";
export type { Export } from "./simulator-queries";
export type { Refusal } from "./simulator-session.svelte";
export type { StepBy } from "./step-targets";
export type { HistoryEntry } from "./undo-stack.svelte";

type Commands = Exclude<keyof Lab, keyof LabView | "backend" | "dispose">;

/** The view of a run, with only the named commands. A component that just reads takes `LabView`. */
export type LabWith<Chosen extends Commands> = LabView & Pick<Lab, Chosen>;

/** For the components that make up a whole page of tools. */
export type LabApi = LabWith<Commands>;
