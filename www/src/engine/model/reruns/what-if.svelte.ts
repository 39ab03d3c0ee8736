// Which question "Try every moment" or "Try every value" is open for in a lab.
import type { SweepResult, VariableName } from "../../types";
import type { LabView } from "../api";
import type { SweepChoice } from "../record/branching-run";

/** What to vary. Without `value`, it is the moment of a fault. */
export type Topic = {
  /**
   * A position at or after the fault, or its action: the keyword, the keyword with its host or
   * link, such as `crash 3`, or the whole line. The default is the cursor's position.
   */
  fault?: number | string | undefined;
  /** `any` is the fault's own number, or else the first one that the run has. */
  value?: VariableName | "any" | undefined;
  measure?: NonNullable<SweepResult["measure"]> | undefined;
  /** The last position of the run. The default is the end of the timeline's track. */
  end?: number | undefined;
  /** The exact request, as a link has it. It takes the place of `fault` and `measure`. */
  choice?: SweepChoice | undefined;
};

export class WhatIf {
  /** Null while the dialog is closed. */
  topic = $state.raw<Topic | null>(null);
  /** True if the page has the dialog. */
  hasDialog = $state(false);
  /** The pointer that began to drag a fault on the timeline, until it is released. */
  draggingPointer = $state<number | null>(null);

  readonly #lab: LabView;

  constructor(lab: LabView) {
    this.#lab = lab;
  }

  /** Real servers cannot be rerun, and the reruns of an exercise would reveal its answer. */
  get isOffered(): boolean {
    return this.hasDialog && !this.#lab.replay && !this.#lab.futureHidden;
  }

  open(topic: Topic): void {
    if (this.isOffered) this.topic = topic;
  }

  close(): void {
    this.topic = null;
    this.draggingPointer = null;
  }
}

const states = new WeakMap<LabView, WhatIf>();

/** Returns the state that a lab's timeline, story and inspector share. */
export function whatIfOf(lab: LabView): WhatIf {
  const state = states.get(lab) ?? new WhatIf(lab);
  states.set(lab, state);
  return state;
}
