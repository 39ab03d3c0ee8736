// A lab: the read-only view of a run, and the groups of commands that work on it.
import { type Port, startWorker } from "../worker-client";
import { BranchingRun } from "./record/branching-run";
import type { Selection } from "./picture/picture";
import { playRun } from "./playback/beats/beat-plans";
import { Playback, type PlaybackOptions } from "./playback/playback.svelte";
import { Player } from "./playback/player";
import {
  type BackendFactory,
  type LabState,
  type RunBackend,
  SIMULATED,
} from "./commands/run-backend";
import { RunCommands } from "./commands/run-commands.svelte";
import { RunEdits } from "./commands/run-edits";
import { RunOpener } from "./commands/run-opener";
import { LabView } from "./lab-view";
import { SelectionState } from "./commands/selection-state.svelte";
import { SimulatorQueries } from "./commands/simulator-queries";
import { SimulatorSession } from "./commands/simulator-session.svelte";
import { TimelineData } from "./playback/timeline-data.svelte";

export type LabOptions<Backend extends RunBackend = RunBackend> = Partial<PlaybackOptions> & {
  /** Keeps an exercise at its question, even if its author has left the later steps visible. */
  hidesFuture?: boolean;
  /** By default, all steps are simulated. */
  backend?: BackendFactory<Backend>;
};

function createState(port: Port, RunClass: typeof BranchingRun): LabState {
  const session = new SimulatorSession(port, () => playback.pause(), RunClass);
  const playback: Playback = new Playback(session, playRun);
  const selection = new SelectionState(playback);
  const timeline = new TimelineData(session, playback);
  const commands = new RunCommands(session, playback, selection);
  return { session, playback, selection, timeline, commands };
}

/**
 * Derived values belong to the component that creates them, and must not be read after it has been
 * destroyed. A lab's pending commands finish later than that, so its state gets a root of its own.
 */
function withOwnRoot(create: () => LabState): LabState {
  let state: LabState | undefined;
  $effect.root(() => {
    state = create();
  });
  // In Node, Svelte does not run effects.
  return state ?? create();
}

export class Lab<Backend extends RunBackend = RunBackend> extends LabView {
  readonly player: Player;
  readonly edits: RunEdits;
  readonly opener: RunOpener;
  readonly queries: SimulatorQueries;
  readonly backend: Backend;

  readonly #state: LabState;

  constructor(port: Port = startWorker(), options: LabOptions<Backend> = {}) {
    const state = withOwnRoot(() => createState(port, options.backend?.RunClass ?? BranchingRun));
    const backend = options.backend?.create(state) ?? (SIMULATED as Backend);
    super(state, backend, options.hidesFuture ?? false);
    this.#state = state;
    this.backend = backend;
    this.player = new Player(state, backend);
    this.edits = new RunEdits(state, backend);
    this.opener = new RunOpener(state);
    this.queries = new SimulatorQueries(state);
    this.player.configure(options);
  }

  select(selection: Selection): void {
    this.#state.selection.select(selection);
  }

  /** Reports a translated error that did not come from the simulator. */
  refuse(message: string): void {
    this.#state.session.problem = { kind: "translated", message };
  }

  /** Removes `problem`. */
  dismiss(): void {
    this.#state.session.problem = null;
  }

  dispose(): void {
    this.backend.dispose();
    this.#state.playback.pause();
    this.#state.session.dispose();
  }
}
