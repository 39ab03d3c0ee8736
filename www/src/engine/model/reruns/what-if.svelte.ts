// Which question "Try every moment" or "Try every value" is open for in a lab.
import type { SweepQuestion, SweepResult, VariableName } from "../../types";
import type { LabView } from "../api";
import type { SweepChoice } from "../record/branching-run";

/** What to vary. Without `value`, it is the moment of a fault. */
export type Topic = {
  /**
   * A position at or after the fault, or its action: the keyword, the keyword with its host or
   * link, such as `crash 3`, or the whole line. The default is `preferredFault`, or else the
   * cursor's position.
   */
  fault?: number | string | undefined;
  /** `any` is the fault's own number, or else the first one that the run has. */
  value?: VariableName | "any" | undefined;
  /** The setting that `any` stands for, if the run has it. */
  preferred?: VariableName | undefined;
  /** The action of the default fault, if the run has it. */
  preferredFault?: string | undefined;
  measure?: NonNullable<SweepResult["measure"]> | undefined;
  /** The question to answer. The default is that of `harm`, or else the simulator chooses one. */
  about?: SweepQuestion | undefined;
  /** The id of one of the run's harms. */
  harm?: string | undefined;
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

  /** The question of the open story. */
  storyQuestion: SweepQuestion | undefined;
  /** The number that the open story varies at its end. */
  storyValue: VariableName | undefined;
  /** The action of the fault that the open story is about, until the reader changes the run. */
  storyFault: string | undefined;
  /** The id of the harm that the reader has chosen in Why?, which takes precedence. */
  chosenHarm: string | undefined;

  readonly #lab: LabView;

  constructor(lab: LabView) {
    this.#lab = lab;
  }

  /** Real servers cannot be rerun, and the reruns of an exercise would reveal its answer. */
  get isOffered(): boolean {
    return this.hasDialog && !this.#lab.replay && !this.#lab.futureHidden;
  }

  open(topic: Topic): void {
    const harm = topic.harm ?? this.chosenHarm;
    const about = topic.about ?? (harm === undefined ? this.storyQuestion : undefined);
    const preferences = { preferred: this.storyValue, preferredFault: this.storyFault };
    if (this.isOffered) this.topic = { ...topic, about, harm, ...preferences };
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
