// What distinguishes simulated, recorded and live runs.
import type { Action, BranchingRun } from "../record/branching-run";
import type { Picture } from "../picture/picture";
import type { Playback } from "../playback/playback.svelte";
import type { RunCommands } from "./run-commands.svelte";
import type { SelectionState } from "./selection-state.svelte";
import type { SimulatorSession } from "./simulator-session.svelte";
import type { TimelineData } from "../playback/timeline-data.svelte";

/** The state of a lab. Components reach it only through the lab's view and commands. */
export type LabState = {
  session: SimulatorSession;
  playback: Playback;
  timeline: TimelineData;
  selection: SelectionState;
  commands: RunCommands;
};

/** `present` follows the real servers, and `file` is the recorded branch of a saved recording. */
export type ReplayMode = "present" | "past" | "simulated" | "file";

/** The state of a run whose first branch replays a recording of real servers. */
export interface Replay {
  readonly mode: ReplayMode;
  /** True while the cursor follows the real servers. */
  readonly atPresent: boolean;
  /** The ids of the invariants that cannot be checked on the current branch. */
  readonly unchecked: readonly string[];
  /** The labels that the recording adds to the timeline of the current branch. */
  readonly ticks: readonly { position: number; label: string; isFault: boolean }[];
}

/** Running servers, which are shown instead of the cursor's step and receive the actions. */
export interface RealServers {
  readonly picture: Picture | null;
  /** False if the picture does not depend on the simulator. */
  readonly needsSimulator: boolean;
  /** Whether the stage may show the value of a znode. */
  mayShow(path: string): boolean;
  perform(action: Action): Promise<boolean>;
}

/** The picture at the cursor, and the one at the start of the cursor's step. */
export interface StepPictures {
  readonly picture: Picture | null;
  readonly stepPicture: Picture | null;
}

export interface RunBackend {
  /** Null if all steps are simulated. */
  readonly replay: Replay | null;
  /** Null unless the cursor follows running servers. */
  readonly realServers: RealServers | null;
  /** Null if the playback's pictures are shown as they are. */
  readonly past: StepPictures | null;
  /** Follows the real servers if a display time is at the end of a growing recording, or returns false. */
  followIfAtEnd(display_ms: number): boolean;
  /** Stops following the real servers, and leaves the cursor at its step. */
  stopFollowing(): void;
  /** Makes a change that replaces the cursor, without leaving the real servers. */
  keepFollowing(change: () => void): void;
  dispose(): void;
}

/** The class that holds a lab's steps, and the backend that works on them. */
export type BackendFactory<Backend extends RunBackend> = {
  RunClass: typeof BranchingRun;
  create(state: LabState): Backend;
};

/** The simulator makes all steps, so there are no real servers to follow. */
export const SIMULATED: RunBackend = {
  replay: null,
  realServers: null,
  past: null,
  followIfAtEnd: () => false,
  stopFollowing: () => undefined,
  keepFollowing: (change) => change(),
  dispose: () => undefined,
};
