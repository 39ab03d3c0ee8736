// Requests to the simulator that change neither the steps of the run nor the cursor.
import type {
  ActionDetails,
  Allowance,
  CauseSearchProgress,
  CommandLine,
  Done,
  EditorReply,
  EditorTask,
  Exercise,
  ExerciseEdit,
  ExportFormat as AnyExportFormat,
  Frame,
  OtherRun,
  RepeatedRun,
  RepeatRequest,
  Request,
  SweepProgress,
  TaskRange,
  Variables,
  ProposalNumber,
} from "../../types";
import type { BranchRecord } from "../record/branch-record";
import type { OtherRunRequest, SweepChoice } from "../record/branching-run";
import type { Position } from "../record/cursor";
import type { Playback } from "../playback/playback.svelte";
import type { LabState } from "./run-backend";
import type { ViewState } from "./autosave";
import type { RunCommands } from "./run-commands.svelte";
import type { SimulatorSession } from "./simulator-session.svelte";
import type { HistoryEntry } from "./run-history.svelte";

/** The formats that are text. */
export type ExportFormat = Exclude<AnyExportFormat, "recording">;

/** An exported file. */
export type Export = { name: string; type: string; text: string };

const FILES: Record<ExportFormat, Omit<Export, "text">> = {
  zlab: { name: "run.txt", type: "text/plain" },
  script: { name: "script.txt", type: "text/plain" },
  jsonl: { name: "trace.jsonl", type: "application/x-ndjson" },
  schedule: { name: "schedule.json", type: "application/json" },
};

export class SimulatorQueries {
  readonly #session: SimulatorSession;
  readonly #playback: Playback;
  readonly #commands: RunCommands;

  constructor(state: LabState) {
    this.#session = state.session;
    this.#playback = state.playback;
    this.#commands = state.commands;
  }

  /** A file needs its `title`. A link has it in its query. */
  exportAs(format: ExportFormat, title: string | null = null): Promise<Export | null> {
    return this.#playback.during(async () => {
      await this.#commands.idle();
      const text = await this.#session.query<string | null>(
        (run) => run.exportAs(this.#playback.cursor, format, title),
        null,
      );
      return text === null ? null : { ...FILES[format], text };
    });
  }

  /** The state of the run that an exported link does not contain. */
  viewState(): ViewState {
    return this.#commands.viewState();
  }

  /** Loads another branch, and returns the last position that it shares with the current one. */
  async loadBranch(id: number): Promise<{ record: BranchRecord; fork: number } | null> {
    const { branches } = this.#session.run;
    await this.#session.request((run) => run.load(id));
    const record = branches.record(id);
    return record ? { record, fork: branches.shared(this.#playback.branch, id) } : null;
  }

  /** Evaluates a `predict` line from a position, on a copy of the run. Null if it has no answer. */
  async predict(line: string, place: Position): Promise<string | null> {
    return (await this.#askAt(place, { do: "predict", line }))?.answer ?? null;
  }

  /** Evaluates a script predicate at a position. */
  async check(predicate: string, place: Position): Promise<boolean> {
    return (await this.#askAt(place, { do: "check", predicate }))?.value === true;
  }

  /** For each predicate of a task, returns the positions at which its value changes. */
  judge(range: TaskRange): Promise<number[][] | null> {
    return this.#session.query((run) => run.judge(range), null);
  }

  /** Limits actions to an `allow` line from a position on, and returns their use up to the cursor. */
  async restrict(allow: string, from: number): Promise<Allowance[] | undefined> {
    return (await this.#askAt(this.#playback.cursor, { do: "restrict", allow, from }))?.budget;
  }

  /** Completes a zkCli command: the text before its last word, then one candidate per line. */
  async complete(client: string, line: string): Promise<string | undefined> {
    return (await this.#askAt(this.#playback.cursor, { do: "complete", client, line }))?.data;
  }

  /** Finds the zkCli commands in typed or pasted text. Returns null if that fails. */
  async readCommands(text: string): Promise<CommandLine[] | null> {
    const done = await this.#ask({ do: "commands", text });
    return done && (JSON.parse(done.data ?? "[]") as CommandLine[]);
  }

  /** Returns a script action as data. Returns null if the line is invalid. */
  describe(line: string): Promise<ActionDetails | null> {
    return this.#session.query(async (run) => (await run.describe([line]))[0] ?? null, null);
  }

  /** Returns an action of the history as data. */
  detailsOf({ line }: HistoryEntry): ActionDetails | null {
    return this.#session.run.branches.detailsOf(line);
  }

  /** Takes one slice of the search for the causes of an ending. It changes no record. */
  findCauses(place: Position, harm: string, resume: boolean): Promise<CauseSearchProgress> {
    return this.#session.run.findCauses(place, harm, resume);
  }

  /** Repeats the run with a change. The request must ask for a link. */
  otherRun(request: OtherRunRequest): Promise<OtherRun> {
    return this.#session.run.otherRun(request);
  }

  /** Takes one slice of a run that repeats a branch with another setting. It changes no record. */
  repeat(request: RepeatRequest): Promise<RepeatedRun> {
    return this.#session.run.repeat(request);
  }

  /** Lists what a sweep can vary in the run that ends at a position. */
  variables(end: Position): Promise<Variables> {
    return this.#session.run.variables(end);
  }

  /** Takes one slice of a sweep. It changes no record. */
  vary(end: Position, choice: SweepChoice, resume: boolean): Promise<SweepProgress> {
    return this.#session.run.vary(end, choice, resume);
  }

  /** Returns the state just after the fault, in one run of the last sweep. */
  variantFrame(point: number): Promise<Frame | undefined> {
    return this.#session.run.variantFrame(point);
  }

  /** Returns the link of one run of the last sweep, or null if that fails. */
  variantLink(point: number): Promise<string | null> {
    return this.#session.query(
      async (run) => (await run.otherRun({ do: "variant", point, as: "link" })).link,
      null,
    );
  }

  /** Creates an exercise from a branch. `settings` are its `given` lines without that keyword. */
  async createExercise(settings: string[], place: Position): Promise<Exercise | null> {
    return (await this.#askAt(place, { do: "exercise", settings }))?.exercise ?? null;
  }

  /** Executes a task of the scenario editor, which leaves the run unchanged. */
  editorTask(task: EditorTask): Promise<EditorReply | null> {
    return this.#session.query((run) => run.editorTask(this.#playback.cursor, task), null);
  }

  /** Returns a script with a changed exercise. */
  async rewrite(script: string, edit: ExerciseEdit): Promise<string | null> {
    return (await this.#ask({ do: "rewrite", script, edit }))?.data ?? null;
  }

  /** Reads a Paxos proposal number with the editor's parser. Returns null if the text is not one. */
  async proposalNumber(text: string): Promise<ProposalNumber | null> {
    const done = await this.#ask({ do: "number", text });
    return JSON.parse(done?.data ?? "null") as ProposalNumber | null;
  }

  #ask(request: Request): Promise<Done | null> {
    return this.#session.query((run) => run.ask(request), null);
  }

  #askAt(place: Position, request: Request): Promise<Done | null> {
    return this.#session.query((run) => run.askAt(place, request), null);
  }
}
