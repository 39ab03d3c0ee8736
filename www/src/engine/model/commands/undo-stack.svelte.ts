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

  /** Records a new action, which clears the redo stack. */
  push(entry: HistoryEntry): void {
    this.state = { done: [...this.state.done, entry], undone: [] };
  }

  /** Undoes an action, which leads to `before`. If later ones build on it, their branches keep it. */
  undo(entry: HistoryEntry, before: Cursor): void {
    const { done, undone } = this.state;
    this.state = {
      done: entry === done.at(-1) ? done.slice(0, -1) : done,
      undone: [...undone, { ...entry, before }],
    };
  }

  redo(entry: HistoryEntry): void {
    const { done, undone } = this.state;
    const { branch, position } = entry.after;
    const isKept = done.some(({ after }) => after.branch === branch && after.position === position);
    this.state = { done: isKept ? done : [...done, entry], undone: undone.slice(0, -1) };
  }
}
