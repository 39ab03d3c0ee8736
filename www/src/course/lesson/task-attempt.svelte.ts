// The user's attempt at a task. It proceeds in turns: an action, some simulated time, and a pause.
// The simulator judges every step against the goal and the task's `fail` and `advise` lines.
import type { ActionId } from "../../lab/actions/available-actions";
import type { HistoryEntry, LabWith, ViewState } from "../../engine/model/api";
import { digest } from "../../engine/model/storage/student-work";
import { asVersion1 } from "../../engine/model/storage/version-1-script";
import type { Line } from "../../engine/model/record/lines";
import type { ActionDetails, Narration } from "../../engine/types";
import { toldOfLine } from "./lesson-beats";
import type { Pace } from "./layout";
import type { ClipPlayer } from "./clip-player.svelte";
import type { Condition, Task } from "./steps";
import { type Reply, replyOf, type Section } from "./parse-text";

export type Outcome = { is: "solved" } | Condition;

/** The outcome of an attempt, and the position at which a final one occurred. */
export type Verdict = { outcome: Outcome | null; position: number };

/** Something the user did: a script action, and the task's button if one performed it. */
export type Move = { line: string; details: ActionDetails | null; offer: string | null };

/** The button that performed an action in the lab's history, and the index of the button's first one. */
type Offered = { offer: string; first: number } | null | undefined;

/** An attempt as JSON. `setup` is the digest of the task's script. */
export type SavedAttempt = { setup: string; link: string; view: ViewState; offered: Offered[] };

/** What a task offers on a selected piece if it has neither `@actions` nor `@offer`. */
const DEFAULT_ACTIONS: readonly ActionId[] = ["crash", "start", "partition", "heal"];

/** Judges the current branch from the start of a task to a position. Null if that fails. */
export async function judge(
  lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">,
  task: Task,
  to: number,
): Promise<Verdict | null> {
  const outcomes: Outcome[] = [{ is: "solved" }, ...task.conditions];
  const changes = await lab.queries.judge({
    task: task.name,
    start: task.position,
    predicates: [task, ...task.conditions].map(({ predicate }) => predicate),
    branch: lab.cursor.branch,
    from: task.position,
    to,
  });
  if (!changes) return null;

  const judged = outcomes.map((outcome, index) => ({ outcome, changes: changes[index] ?? [] }));
  const [final] = judged
    .flatMap(({ outcome, changes: [position] }) =>
      outcome.is === "advise" || position === undefined ? [] : [{ outcome, position }],
    )
    .sort((a, b) => a.position - b.position);
  const advice = judged.find(({ changes }) => changes.length % 2 === 1);
  return final ?? { outcome: advice?.outcome ?? null, position: to };
}

export class TaskAttempt {
  readonly task: Task;
  /** The task's section in the English text, which has its directives. */
  readonly section: Section;
  /** The number of hints that the user has asked for. */
  hints = $state(0);
  readonly #lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">;
  readonly #player: ClipPlayer;
  readonly #pace: Pace;
  #outcome = $state.raw<Outcome | null>(null);
  #isBusy = $state(false);
  /** True while the attempt itself changes the run. */
  #isEditing = false;
  /** Pending while the attempt starts over or goes back. A button pressed meanwhile waits for it. */
  #rewinding: Promise<void> | null = null;
  /** Counts turns, so that a new one cancels the one before. */
  #turn = 0;
  /** The end of the last turn, and the turn that is to end without being watched. */
  #turnEnd = Promise.resolve();
  #skippedTurn = -1;
  /** The state of the lab that was last judged. */
  #judged = { edits: -1, moves: 0, position: -1 };
  #offered: Offered[] = [];
  #revision = $state(0);
  /** The run's link, as of an edit count. The scheduler repeats the steps after its end. */
  #exported = { edits: -1, link: "" };

  constructor(
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">,
    player: ClipPlayer,
    task: Task,
    section: Section,
    pace: Pace,
  ) {
    this.#lab = lab;
    this.#player = player;
    this.task = task;
    this.section = section;
    this.#pace = pace;
  }

  /** Null while there is nothing to report. */
  get outcome(): Outcome | null {
    return this.#outcome;
  }
  /** Returns what the task's section, in either language, says about a failure or a wrong turn. */
  feedbackIn(section: Section): Reply | undefined {
    const { outcome } = this;
    if (!outcome || outcome.is === "solved") return undefined;
    return replyOf(section, outcome.is, outcome.name);
  }

  /** The actions that a selected piece offers. */
  get actions(): readonly ActionId[] {
    const { actions, offers } = this.section;
    return actions ?? (offers.size > 0 ? [] : DEFAULT_ACTIONS);
  }

  /** Returns what the transcript says of a line, with the terms that the lesson has introduced. */
  told(line: Line): readonly Narration[] {
    return this.#pace.view === "none" ? [] : toldOfLine(line, this.#pace);
  }

  async replayLine(line: Line): Promise<void> {
    if (this.#isBusy) await this.skipTurn();
    this.#player.replayLine(line, this.#pace);
  }

  /** Changes at the start and at the end of each turn. */
  get revision(): number {
    return this.#revision;
  }

  /** True during a turn. */
  get busy(): boolean {
    return this.#isBusy;
  }

  /** True once the goal is reached or can no longer be reached. */
  get isOver(): boolean {
    return this.#outcome !== null && this.#outcome.is !== "advise";
  }

  get hasBegun(): boolean {
    return this.#lab.canUndo || this.#lab.cursor.position > this.task.position;
  }

  /** The move that `goBack` undoes, with all later ones. Null if it starts over. */
  get mistake(): Move | null {
    const index = this.#mistakeIndex;
    const entry = this.#history[index];
    if (!entry) return null;
    const details = this.#lab.queries.detailsOf(entry);
    return { line: entry.line, details, offer: this.#offered[index]?.offer ?? null };
  }

  get #history(): readonly HistoryEntry[] {
    return this.#lab.queries.viewState().history.done;
  }

  get #mistakeIndex(): number {
    const name = this.#outcome?.is === "fail" ? this.#outcome.name : "";
    const back = replyOf(this.section, "fail", name)?.back ?? null;
    if (back === "all") return -1;
    const history = this.#history;
    const named = history.findLastIndex(
      (entry) => this.#lab.queries.detailsOf(entry)?.keyword === back,
    );
    const index = named < 0 ? history.length - 1 : named;
    return this.#offered[index]?.first ?? index;
  }

  /** Continues a saved attempt, or opens the task's own copy of the run, which has no solution. */
  start(saved: SavedAttempt | null = null): Promise<void> {
    return this.#rewind(async () => {
      if (saved && (await this.#restore(saved).catch(() => false))) return;
      this.#offered = [];
      await this.#lab.opener.openPlayed(this.task.setup, Infinity);
    });
  }

  /** Returns null if the attempt has not begun, and undefined while its run is changing. */
  save(): SavedAttempt | null | undefined {
    const lab = this.#lab;
    if (this.#isEditing || this.#revision === 0) return undefined;
    if (!this.hasBegun) return null;
    if (this.#exported.edits !== lab.editCount) return undefined;
    const view = { ...lab.queries.viewState(), source: null };
    const offered = [...this.#offered];
    return { setup: digest(asVersion1(this.task.setup)), link: this.#exported.link, view, offered };
  }

  /** Fetches the link that `save` needs, unless the run has not changed. */
  async #export(): Promise<void> {
    const edits = this.#lab.editCount;
    if (this.#exported.edits === edits) return;
    const file = await this.#lab.queries.exportAs("zlab");
    if (file && this.#lab.editCount === edits) this.#exported = { edits, link: file.text };
  }

  /** Returns false if the task or the simulator has changed since the attempt was saved. */
  async #restore({ setup, link, view, offered }: SavedAttempt): Promise<boolean> {
    const lab = this.#lab;
    if (setup !== digest(asVersion1(this.task.setup))) return false;
    this.#offered = [...offered];
    return (
      (await lab.opener.openPrepared(link, Infinity)) &&
      !lab.problem &&
      lab.opener.restoreView(view)
    );
  }

  /** Presses one of the task's buttons. */
  async offer(offer: string): Promise<void> {
    if (this.#rewinding) await this.#rewinding;
    if (this.#isBusy || this.#player.isReviewing) await this.skipTurn();
    if (this.#isEditing || this.isOver) return;
    return this.#edit(async () => {
      const first = this.#history.length;
      for (const line of this.section.offers.get(offer) ?? []) {
        if (!(await this.#lab.edits.act(line))) break;
        this.#offered[this.#history.length - 1] = { offer, first };
      }
    }, true);
  }

  /** Lets the task's waiting time pass. */
  async wait(): Promise<void> {
    if (this.#rewinding) await this.#rewinding;
    if (this.#isBusy || this.#player.isReviewing) await this.skipTurn();
    if (this.#isEditing || this.isOver) return;
    return this.#playTurn(this.section.wait_us || this.section.after_us, true);
  }

  /** Jumps to the end of the turn, where the next move is made, unless the user has paused it. */
  async skipTurn(): Promise<void> {
    if (this.#isEditing || (this.#player.busy && !this.#lab.playing)) return;
    this.#skippedTurn = this.#turn;
    this.#player.finish();
    await this.#turnEnd;
  }

  /** Returns to the step before the mistake. */
  goBack(): Promise<void> {
    const index = this.#mistakeIndex;
    if (index < 0) return this.start();
    return this.#rewind(async () => {
      while (this.#history.length > index) if (!(await this.#lab.edits.undo())) break;
      this.#offered.length = index;
      this.#lab.select(null);
    });
  }

  /** Follows what the user has done in the lab: an action, an undo, or a move of the cursor. */
  async sync(): Promise<void> {
    const { editCount, cursor } = this.#lab;
    const { edits, moves, position } = this.#judged;
    const isPlaying = this.#isBusy || this.#player.isReviewing;
    if (this.#isEditing) return;
    if (editCount === edits && (isPlaying || cursor.position === position)) return;
    const { length } = this.#history;
    this.#offered.length = Math.min(this.#offered.length, length);
    await this.#playTurn(length > moves ? this.section.after_us : 0);
  }

  /** Stops the current turn. */
  stop(): void {
    this.#turn += 1;
    this.#isBusy = false;
    this.#player.cancel();
  }

  async #rewind(change: () => Promise<void>): Promise<void> {
    const rewinding = (this.#rewinding = this.#edit(change, false));
    await rewinding;
    if (this.#rewinding === rewinding) this.#rewinding = null;
  }

  async #edit(change: () => Promise<void>, takesTurn: boolean): Promise<void> {
    this.stop();
    const turn = this.#turn;
    const edits = this.#lab.editCount;
    this.#isEditing = true;
    this.#isBusy = true;
    this.#outcome = null;
    await change();
    this.#isEditing = false;
    const hasActed = takesTurn && this.#lab.editCount !== edits;
    if (turn === this.#turn) await this.#playTurn(hasActed ? this.section.after_us : 0);
  }

  #playTurn(duration_us: number, mustMove = false): Promise<void> {
    return (this.#turnEnd = this.#takeTurn(duration_us, mustMove));
  }

  async #takeTurn(duration_us: number, mustMove: boolean): Promise<void> {
    const lab = this.#lab;
    this.stop();
    const turn = this.#turn;
    this.#isBusy = true;
    this.#judged = { edits: lab.editCount, moves: this.#history.length, position: -1 };
    if (duration_us > 0) this.#outcome = null;

    // The user may leave as soon as a move has an effect, so it must be ready to be saved before.
    if (duration_us > 0 || this.hasBegun) await this.#export();
    if (turn !== this.#turn) return;
    this.#revision += 1;

    const end = await this.#positionAfter(duration_us, mustMove);
    if (turn !== this.#turn) return;
    const verdict = await judge(lab, this.task, end);
    if (turn !== this.#turn) return;

    const played = this.#player.playBeats(verdict?.position ?? end, this.#pace, !mustMove);
    if (turn === this.#skippedTurn) this.#player.finish();
    await played;
    if (turn !== this.#turn) return;

    this.#judged.position = lab.cursor.position;
    this.#outcome = verdict?.outcome ?? null;
    this.#revision += 1;
    this.#isBusy = false;
  }

  /** Simulates ahead, and returns the position of the last step within a duration. */
  async #positionAfter(duration_us: number, mustMove: boolean): Promise<number> {
    const { cursor, recording } = this.#lab;
    if (!recording || duration_us === 0) return cursor.position;
    const { record, timeMap } = recording;
    const until = timeMap.time(cursor) + duration_us;
    while (timeMap.lastTime <= until) if (!(await this.#lab.player.reach(record.length))) break;
    const least = Math.min(cursor.position + Number(mustMove), record.length - 1);
    return Math.max(least, timeMap.positionAt(until));
  }
}
