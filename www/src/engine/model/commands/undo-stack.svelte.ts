// The undo stack. Undoing an action only moves the cursor: its steps remain on a branch.
import type { Cursor } from "../record/cursor";

/** An action on the undo stack. */
export type HistoryEntry = {
  /** The action in script syntax. */
  line: string;
  /** The simulated time of the action, in microseconds. */
  at_us: number;
  before: Cursor;
  after: Cursor;
};

/** The undo and redo stacks have their next entry last. */
export type HistoryState = { done: readonly HistoryEntry[]; undone: readonly HistoryEntry[] };

export const EMPTY_HISTORY: HistoryState = { done: [], undone: [] };

export class UndoStack {
  state = $state.raw(EMPTY_HISTORY);

  get nextUndo(): HistoryEntry | null {
    return this.state.done.at(-1) ?? null;
  }

  get nextRedo(): HistoryEntry | null {
    return this.state.undone.at(-1) ?? null;
  }

  /** Records a new action, which clears the redo stack. */
  push(entry: HistoryEntry): void {
    this.state = { done: [...this.state.done, entry], undone: [] };
  }

  /** Moves the last action to the redo stack, replaced by `entry`. */
  undo(entry: HistoryEntry): void {
    this.state = { done: this.state.done.slice(0, -1), undone: [...this.state.undone, entry] };
  }

  redo(entry: HistoryEntry): void {
    this.state = { done: [...this.state.done, entry], undone: this.state.undone.slice(0, -1) };
  }
}
