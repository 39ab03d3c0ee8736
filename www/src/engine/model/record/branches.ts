// The branches of a run: their records, their labels, and how far the user has seen each.
import type { ActionDetails, BranchView, Frame, MessageFrame, Parent } from "../../types";
import type { Position } from "./cursor";
import { BranchRecord } from "./branch-record";
import type { Place } from "./time-map";

/** The number of branches that are listed. Older ones are omitted. */
const BRANCHES_MAX = 32;

/** What identifies a branch to the user. */
export type BranchLabel = {
  id: number;
  /** The name that the user gave it. */
  name: string | null;
  /** The step that began it, such as `crash 3`. Empty if none did; null on the first branch. */
  step: string | null;
  /** The message that this step applies to, if known. */
  message: MessageFrame | null;
  /** The action that was undone, in script syntax, if Undo created the branch. */
  undone: string | null;
};

export type Lane = BranchLabel & {
  /** The action that was undone, or else the step that began the branch, as data. */
  details: ActionDetails | null;
  /** The fork point, or null for the first branch. Its time is null until the branch is loaded. */
  parent: { branch: number; position: number; display_ms: number; at_us: number | null } | null;
  /** The number of steps from the start of the run, and how many of them the user has seen. */
  length: number;
  seen: number;
  current: boolean;
};

/** A step or an action, as text and as data. */
type Described = { line: string; details: ActionDetails };

export class Branches {
  #views: BranchView[] = [];
  readonly #loaded = new Map<number, BranchRecord>();
  readonly #seen = new Map<number, Place>();
  /** The parts of the labels that the simulator does not report. */
  readonly #labels = new Map<number, Partial<BranchLabel>>();
  /** Labels and the history store only lines. This is what the simulator has said about them. */
  readonly #details = new Map<string, ActionDetails>();
  /** The number of branches that came with a link. They count as seen to their ends. */
  #linked = 0;

  /** The ids of the branches that have a record. */
  get loaded(): number[] {
    return [...this.#loaded.keys()];
  }

  /** Takes the simulator's current list of branches. */
  update(views: BranchView[]): void {
    this.#views = views;
  }

  has(branch: number): boolean {
    return branch in this.#views;
  }

  record(branch: number): BranchRecord | undefined {
    return this.#loaded.get(branch);
  }

  /** The number of steps that the simulator has of a branch. */
  length(branch: number): number {
    return this.#views[branch]?.length ?? 0;
  }

  parent(branch: number): Parent | null {
    return this.#views[branch]?.parent ?? null;
  }

  /** Creates the first record of a run. */
  begin(branch: number, frames: readonly Frame[], isLink: boolean): BranchRecord {
    const record = new BranchRecord();
    record.append(frames);
    this.#linked = isLink ? this.#views.length : 0;
    this.#addRecord(branch, record);
    return record;
  }

  /** Returns a branch's record. A new one has only the steps shared with a loaded branch. */
  recordOrFork(branch: number): BranchRecord | null {
    const existing = this.record(branch);
    if (existing) return existing;
    let best: { from: BranchRecord; shared: number } | null = null;
    for (const [other, record] of this.#loaded) {
      const shared = Math.min(this.shared(branch, other), record.length - 1);
      if (shared > (best?.shared ?? -1)) best = { from: record, shared };
    }
    if (best === null) return null;
    const record = best.from.fork(best.shared);
    this.#addRecord(branch, record);
    return record;
  }

  /** The furthest place that the user has seen on a branch. */
  seen(branch: number): Place {
    return this.#seen.get(branch) ?? this.#initiallySeen(branch);
  }

  see(branch: number, { position, fraction }: Place): void {
    const seen = this.seen(branch);
    if (this.has(branch) && (position - seen.position || fraction - seen.fraction) > 0) {
      this.#seen.set(branch, { position, fraction });
    }
  }

  /** Discards the recorded steps of a branch after a position. */
  truncate(branch: number, position: number): void {
    this.record(branch)?.truncate(position);
    if (this.seen(branch).position >= position) this.#seen.set(branch, { position, fraction: 0 });
  }

  /** Returns a line of a label or of the history as data, unless it is invalid. */
  detailsOf(line: string): ActionDetails | null {
    return this.#details.get(line) ?? null;
  }

  setDetails(line: string, details: ActionDetails): void {
    this.#details.set(line, details);
  }

  /** Overrides parts of a branch's label. */
  relabel(branch: number, label: Partial<BranchLabel>): void {
    this.#labels.set(branch, { ...this.#labels.get(branch), ...label });
  }

  /** Names a branch that Undo created after the first action on it. */
  replaceUndoLabel({ branch, position }: Position, step: string): void {
    if (!this.#labels.get(branch)?.undone) return;
    const details = this.detailsOf(step);
    const message = (details && this.record(branch)?.messageNamedBy(details, position)) ?? null;
    this.relabel(branch, { step, message, undone: null });
  }

  /** The branch that Undo has made for an action at a position, unless the user has acted on it. */
  undoBranch({ branch, position }: Position, undone: string): number | undefined {
    return [...this.#labels.keys()].find(
      (id) => this.#labels.get(id)?.undone === undone && this.shared(id, branch) === position,
    );
  }

  rename(branch: number, name: string): void {
    this.relabel(branch, { name: name === "" ? null : name });
  }

  labels(): BranchLabel[] {
    return this.#views.map((_, id) => this.#label(id, this.#firstStep(id)));
  }

  /** The ids of the named branches, each with its name. */
  names(): [number, string][] {
    return this.labels().flatMap(({ id, name }): [number, string][] => (name ? [[id, name]] : []));
  }

  restoreLabels(labels: readonly BranchLabel[]): void {
    for (const label of labels) this.relabel(label.id, label);
  }

  /** Lists the current branch, its ancestors, and the newest other branches. */
  lanes(current: number, heartbeats: boolean): Lane[] {
    const listed = new Set([...this.#ancestry(current)].map(([branch]) => branch));
    for (let id = this.#views.length - 1; id >= 0 && listed.size < BRANCHES_MAX; id -= 1) {
      listed.add(id);
    }
    return [...listed].sort((a, b) => a - b).map((id) => this.#lane(id, current, heartbeats));
  }

  /** The last position that two branches have in common, or -1. */
  shared(one: number, other: number): number {
    const path = new Map(this.#ancestry(one));
    let shared = -1;
    for (const [branch, until] of this.#ancestry(other)) {
      shared = Math.max(shared, Math.min(path.get(branch) ?? -1, until));
    }
    return shared;
  }

  #lane(id: number, current: number, heartbeats: boolean): Lane {
    const parent = this.parent(id);
    const fork = parent && this.#recordAtFork(id, parent)?.timeMap(heartbeats).at(parent.at);
    const first = this.#firstStep(id);
    const label = this.#label(id, first);
    return {
      ...label,
      details: label.undone ? this.detailsOf(label.undone) : (first?.details ?? null),
      parent: parent && {
        branch: parent.branch,
        position: parent.at,
        display_ms: fork ?? 0,
        at_us: this.#forkTime(id, parent),
      },
      length: this.length(id),
      seen: this.seen(id).position,
      current: id === current,
    };
  }

  /** The time of the first step that differs, which may be long after the last shared one. */
  #forkTime(id: number, parent: Parent): number | null {
    const timeOn = (branch: number) => this.record(branch)?.frame(parent.at + 1)?.at_us;
    const own = timeOn(id);
    return own === undefined ? null : Math.min(own, timeOn(parent.branch) ?? own);
  }

  #label(id: number, first: Described | null): BranchLabel {
    const parent = this.parent(id);
    const stored = this.#labels.get(id);
    const step = stored?.step ?? first?.line ?? this.#views[id]?.step ?? null;
    const record = parent && this.#recordAtFork(id, parent);
    const message =
      stored?.message ?? (first && parent && record?.messageNamedBy(first.details, parent.at));
    const name = this.#views[id]?.name ?? null;
    return { id, name, undone: null, ...stored, step, message: message ?? null };
  }

  /** The step that began a branch: the one in its label, or else the one that it has recorded. */
  #firstStep(id: number): Described | null {
    const line = this.#labels.get(id)?.step;
    if (line === "") return null;
    const details = line && this.detailsOf(line);
    if (details) return { line, details };

    const { step, step_details, parent } = this.#views[id] ?? {};
    if (!step || !step_details || !parent) return null;
    const first = { line: step, details: step_details };
    return step_details.keyword === "partition"
      ? this.#wholePartition(id, parent.at, first)
      : first;
  }

  /** The simulator names only the first pair of servers of a partition that begins a branch. */
  #wholePartition(id: number, fork: number, first: Described): Described {
    const record = this.record(id);
    if (!record) return { line: "partition", details: { ...first.details, target: { is: "run" } } };

    // Only the last step of the partition has its action.
    for (let position = fork + 1; position < record.length; position += 1) {
      const { action: line, action_details: details } = record.frame(position) ?? {};
      if (line !== undefined && details) return { line, details };
    }
    return first;
  }

  /** Any record that reaches a branch's fork point. */
  #recordAtFork(id: number, { at }: Parent): BranchRecord | undefined {
    const sharing = this.record(id)
      ? id
      : this.loaded.find((other) => this.shared(id, other) >= at);
    return sharing === undefined ? undefined : this.record(sharing);
  }

  /** From now on the branch can grow, but not what the user has seen of it. */
  #addRecord(branch: number, record: BranchRecord): void {
    this.#loaded.set(branch, record);
    this.#seen.set(branch, this.seen(branch));
  }

  #initiallySeen(branch: number): Place {
    const position = branch < this.#linked ? this.length(branch) : (this.parent(branch)?.at ?? 0);
    return { position, fraction: 0 };
  }

  /** Yields a branch and its ancestors, each with the last position that the branch inherits. */
  *#ancestry(branch: number): Iterable<[number, number]> {
    let until = this.length(branch);
    yield [branch, until];
    for (let parent = this.parent(branch); parent; parent = this.parent(parent.branch)) {
      until = Math.min(until, parent.at);
      yield [parent.branch, until];
    }
  }
}
