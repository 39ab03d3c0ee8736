// The commands that change the open run: actions, undo and branches.
import type { Action, OtherRunRequest } from "../record/branching-run";
import type { LabState, RunBackend } from "./run-backend";
import type { RunCommands } from "./run-commands.svelte";
import type { StopId } from "./run-history.svelte";

export class RunEdits {
  readonly #commands: RunCommands;
  readonly #backend: RunBackend;

  constructor(state: LabState, backend: RunBackend) {
    this.#commands = state.commands;
    this.#backend = backend;
  }

  /** Performs a script action such as `crash 3` at the cursor. On failure, see `LabView.problem`. */
  act(line: string): Promise<boolean> {
    return this.#perform({ line });
  }

  /** Takes an exact step such as `hold 12a.7`, `deliver 12a.7` or `release 12a`. */
  step(text: string): Promise<boolean> {
    return this.#perform({ step: text });
  }

  /** Runs until quiet before and after each `settled` action, then performs the `started` ones. */
  prepare(settled: readonly string[], started: readonly string[]): Promise<boolean> {
    return this.#commands.prepare(settled, started);
  }

  undo(): Promise<boolean> {
    return this.#commands.undo();
  }

  redo(): Promise<boolean> {
    return this.#commands.redo();
  }

  /**
   * Returns to where the user switched away from a branch, or else to the furthest step seen on it.
   * With `atFork`, it goes no further than the last step that both branches share.
   */
  switchBranch(id: number, options?: { atFork: boolean }): Promise<boolean> {
    return this.#commands.switchBranch(id, options);
  }

  nameBranch(id: number, name: string): void {
    this.#commands.nameBranch(id, name.trim());
  }

  /** Sets the stops of the current branch that a presentation leaves out. */
  dropStops(stops: readonly StopId[]): void {
    this.#commands.dropStops(stops);
  }

  /** Repeats the run with a change, and shows the end of the result under a name. */
  showOtherRun(request: OtherRunRequest, name: string): Promise<boolean> {
    return this.#commands.showOtherRun(request, name);
  }

  #perform(action: Action): Promise<boolean> {
    return this.#backend.realServers?.perform(action) ?? this.#commands.act(action);
  }
}
