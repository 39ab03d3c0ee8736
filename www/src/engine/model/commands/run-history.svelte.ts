// What the user has done and decided in a run.
//
// Each action and each dropped stop is stored with the step that it is about. It therefore belongs
// to exactly the branches that have this step, and switching branches changes nothing here.
import type { Branches } from "../record/branches";
import type { Cursor, Position } from "../record/cursor";

/** An action of the user. */
export type HistoryEntry = {
  /** The action in script syntax. It is empty for a rerun of the branch with a change. */
  line: string;
  /** The simulated time of the action, in microseconds. */
  at_us: number;
  before: Cursor;
  after: Cursor;
};

/** A stop of a presentation: its step, and the `since` of its line. A state at rest has no line. */
export type StopId = { position: number; since: number | null };

type DroppedStop = StopId & Position;

/** The history as JSON. Releases up to 0.7.0 stored only `done` and `undone`. */
export type HistoryState = {
  /** The actions of the branch that is shown, in order. */
  done: readonly HistoryEntry[];
  /** The actions that only other branches have. */
  elsewhere?: readonly HistoryEntry[];
  /** What Redo can repeat. Each has led from the branch of `after` to `before`. */
  undone: readonly HistoryEntry[];
  droppedStops?: readonly DroppedStop[];
};

export const EMPTY_HISTORY: HistoryState = { done: [], elsewhere: [], undone: [] };

export class RunHistory {
  readonly #branches: () => Branches;
  /** The actions of all branches, by position. */
  #actions = $state.raw<readonly HistoryEntry[]>([]);
  #undone = $state.raw<readonly HistoryEntry[]>([]);
  #droppedStops = $state.raw<readonly DroppedStop[]>([]);

  constructor(branches: () => Branches) {
    this.#branches = branches;
  }

  get actions(): readonly HistoryEntry[] {
    return this.#actions;
  }

  /** The action that Undo takes back on a branch. */
  lastAction(branch: number): HistoryEntry | null {
    const hasStep = this.#stepsOf(branch);
    return this.#actions.findLast(({ after }) => hasStep(after)) ?? null;
  }

  /** The action whose Undo has last led to a branch. */
  lastUndone(branch: number): HistoryEntry | null {
    return this.#undone.findLast(({ before }) => before.branch === branch) ?? null;
  }

  /** Records a new action, after which its branch has nothing to redo. */
  push(entry: HistoryEntry): void {
    this.#add(entry);
    this.#undone = this.#undone.filter(({ before }) => before.branch !== entry.before.branch);
  }

  /** Records that Undo has led from `branch` to `before`. The action stays on its own branches. */
  undo(entry: HistoryEntry, branch: number, before: Cursor): void {
    // No branch lacks an action without steps, so it would be undone again and again.
    if (this.#stepsOf(before.branch)(entry.after)) {
      this.#actions = this.#actions.filter((action) => action !== entry);
    }
    this.#undone = [...this.#undone, { ...entry, before, after: { ...entry.after, branch } }];
  }

  /** Takes the result of `lastUndone`. */
  redo(entry: HistoryEntry): void {
    this.#add(withoutUndoBranch(entry));
    this.#undone = this.#undone.filter((undone) => undone !== entry);
  }

  droppedStops(branch: number): StopId[] {
    return this.#droppedStops.filter(this.#stepsOf(branch));
  }

  /** Replaces the dropped stops of a branch. Other branches follow as far as they share its steps. */
  dropStops(branch: number, stops: readonly StopId[]): void {
    const hasStep = this.#stepsOf(branch);
    const elsewhere = this.#droppedStops.filter((stop) => !hasStep(stop));
    this.#droppedStops = [...elsewhere, ...stops.map((stop) => ({ ...stop, branch }))];
  }

  /** `branch` is the one that is shown. */
  state(branch: number): Required<HistoryState> {
    const hasStep = this.#stepsOf(branch);
    return {
      done: this.#actions.filter(({ after }) => hasStep(after)),
      elsewhere: this.#actions.filter(({ after }) => !hasStep(after)),
      undone: this.#undone,
      droppedStops: this.#droppedStops,
    };
  }

  restore({ done, elsewhere, undone, droppedStops = [] }: HistoryState): void {
    this.#actions = byPosition([...done, ...(elsewhere ?? [])].map(withoutUndoBranch));
    this.#undone = undone;
    this.#droppedStops = droppedStops;
    // Without `elsewhere`, an action that was undone is only among those to redo.
    if (!elsewhere) for (const entry of undone) this.#add(withoutUndoBranch(entry));
  }

  /** An action that repeats a recorded step is the one that is already there. */
  #add(entry: HistoryEntry): void {
    const hasStep = this.#stepsOf(entry.after.branch);
    const isSame = ({ line, after }: HistoryEntry): boolean =>
      after.position === entry.after.position && line === entry.line && hasStep(after);
    if (!this.#actions.some(isSame)) this.#actions = byPosition([...this.#actions, entry]);
  }

  /** Returns a test of whether a branch has the step that leads to a position. */
  #stepsOf(branch: number): (step: Position) => boolean {
    const branches = this.#branches();
    const lastShared: number[] = [];
    return (step) => {
      const last = (lastShared[step.branch] ??= branches.shared(branch, step.branch));
      return step.position <= last;
    };
  }
}

/** True if the user has made anything in a run. */
export const hasWork = ({ done, elsewhere, undone, droppedStops }: HistoryState): boolean =>
  [done, elsewhere, undone, droppedStops].some((list) => list !== undefined && list.length > 0);

const byPosition = (actions: HistoryEntry[]): HistoryEntry[] =>
  actions.sort((a, b) => a.after.position - b.after.position);

/** An action never begins on a newer branch than its own, so such a branch was made by Undo. */
function withoutUndoBranch(entry: HistoryEntry): HistoryEntry {
  const { before, after } = entry;
  if (before.branch <= after.branch) return entry;
  return { ...entry, before: { ...before, branch: after.branch } };
}
