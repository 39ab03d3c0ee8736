// The lab as components see it. It only connects its parts, and every property is reactive.
import { untrack } from "svelte";

import { type Port, startWorker } from "../worker-client";
import type { ExportFormat as AnyExportFormat, Frame, Host, Request } from "../types";
import type { Lane } from "./branches";
import type { Outage, PhaseSpan } from "./phases-and-outages";
import type { Fold, Story } from "./story";
import type { StepBy } from "./step-targets";
import type { Cursor, Position } from "./cursor";
import { RunCommands, type ViewState } from "./run-commands.svelte";
import { type LinkView, parseLinkQuery } from "./share-link-query";
import * as navigation from "./seek-and-step";
import type { Picture, Selection } from "./picture";
import { Playback, type Wait } from "./playback.svelte";
import { clampSpeed } from "./playback-speed";
import type { ActionAt, Arrival, BranchRecord, Moment } from "./branch-record";
import { type OpenExercise, BranchingRun } from "./branching-run";
import { type MarkAt, TimelineData } from "./timeline-data.svelte";
import { SimulatorQueries } from "./simulator-queries";
import { SelectionState } from "./selection-state.svelte";
import { type Refusal, SimulatorSession, type Status } from "./simulator-session.svelte";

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

export class Lab {
  /** The questions that lessons, the console and the editor ask the simulator. */
  readonly queries: SimulatorQueries;

  readonly #session: SimulatorSession;
  readonly #playback: Playback;
  readonly #timeline: TimelineData;
  readonly #selection: SelectionState;
  readonly #commands: RunCommands;
  #linkView = $state.raw<LinkView | null>(null);
  /** What is shown instead of the run during `whileOpening`. */
  #standIn = $state.raw<{ picture: Picture | null } | null>(null);
  #pendingOpenings = 0;

  constructor(port: Port = startWorker(), RunClass = BranchingRun) {
    this.#session = new SimulatorSession(port, () => this.pause(), RunClass);
    this.#playback = new Playback(this.#session);
    this.#timeline = new TimelineData(this.#session, this.#playback);
    this.queries = new SimulatorQueries(this.#session, this.#playback);
    this.#selection = new SelectionState(this.#playback);
    this.#commands = new RunCommands(this.#session, this.#playback, this.#selection);
  }

  protected get parts(): { session: SimulatorSession; playback: Playback; commands: RunCommands } {
    return { session: this.#session, playback: this.#playback, commands: this.#commands };
  }

  get status(): Status {
    return this.#session.status;
  }

  /** The reason for the status `failed`. */
  get failure(): string | null {
    return this.#session.failure;
  }

  /** After the simulator has failed during a run, the requests that reproduce the run. */
  get journal(): readonly Request[] | null {
    return this.#session.journal;
  }

  /** How much of the simulator has been downloaded. */
  get loadedBytes(): number {
    return this.#session.loadedBytes;
  }

  /** True while a request has been pending for more than 150 ms. */
  get working(): boolean {
    return this.#session.working;
  }

  /** The last failed request. It remains until it is dismissed or an action succeeds. */
  get problem(): Refusal | null {
    return this.#session.problem;
  }

  /** The bugs injected into this run's servers. */
  get bugs(): readonly string[] {
    return this.#session.run.bugs;
  }

  dismiss(): void {
    this.#session.problem = null;
  }

  /** Reports a translated error that did not come from the simulator. */
  refuse(message: string): void {
    this.#session.problem = { kind: "translated", message };
  }

  /** Repeats the run up to a position without what a cause's `omit` lists, and shows its end. */
  runWithout(place: Position, omit: number[], name: string): Promise<boolean> {
    return this.#commands.runWithout(place, omit, name);
  }

  exportAs(format: ExportFormat): Promise<Export | null> {
    return this.#playback.during(async () => {
      await this.#commands.idle();
      const text = await this.#session.query<string | null>(
        (run) => run.exportAs(this.cursor, format),
        null,
      );
      return text === null ? null : { ...FILES[format], text };
    });
  }

  /** The exercise that the open run belongs to. */
  get exercise(): OpenExercise | null {
    return this.#session.run.exercise;
  }

  /** True while the run ends at the exercise's question and cannot be changed. */
  get futureHidden(): boolean {
    return this.exercise?.hidden === true && this.exercise.guess === undefined;
  }

  /** Replaces the run with the exercise's solution, at the question. */
  async answerExercise(guess: string | null): Promise<boolean> {
    const { exercise } = this;
    if (!exercise) return false;
    const { solution: prepared, position: from } = exercise;
    return this.#commands.open({ prepared, from, answered: { ...exercise, guess } });
  }

  dispose(): void {
    this.pause();
    this.#session.dispose();
  }

  /**
   * Runs a function that opens a run and then moves to where it should start. Until it has finished,
   * the lab shows `picture`, so that the states on the way are not mistaken for that start.
   */
  async whileOpening<T>(open: () => Promise<T>, picture = untrack(() => this.picture)): Promise<T> {
    this.#pendingOpenings += 1;
    this.#standIn = { picture };
    try {
      return await open();
    } finally {
      this.#pendingOpenings -= 1;
      if (this.#pendingOpenings === 0) this.#standIn = null;
    }
  }

  /** Opens a script's initial state and performs `actions`, which cannot be undone. */
  open(script: string, actions: readonly string[] = []): Promise<boolean> {
    return this.#commands.open({ script }, actions);
  }

  /** Opens a link (`#/lab/z1.…`), and restores `view` if it is given. */
  openLink(link: string, view?: ViewState): Promise<boolean> {
    if (!view) return this.#openLink(link);
    return this.whileOpening(() => this.#openLink(link, view));
  }

  async #openLink(link: string, view?: ViewState): Promise<boolean> {
    const answered = view?.answered;
    const opened = await this.#commands.open({ zlab: link, ...(answered && { answered }) });
    const { problem } = this.#session;
    if (!opened && problem) this.#session.problem = { ...problem, kind: "link" };
    if (!opened) return false;
    const query = parseLinkQuery(link);
    [this.title, this.#linkView] = [view?.title ?? query.title, query.view];
    // The stored positions are meaningless if the trace has changed.
    if (view && problem?.kind !== "trace" && problem?.kind !== "rerun")
      await this.restoreView(view);
    return true;
  }

  /** Returns to a state of the open run. */
  restoreView(view: ViewState): Promise<boolean> {
    return this.#commands.restore(view);
  }

  /** The run's name, if its link or its example has one. */
  get title(): string | null {
    return this.#commands.title;
  }

  set title(title: string | null) {
    this.#commands.title = title;
  }

  /** The view that the last opened link asks for. */
  get linkView(): LinkView | null {
    return this.#linkView;
  }

  /**
   * Runs a script to its end and opens it at a position, as a prepared run. Steps that match
   * `isRoutine` are shown only when heartbeats are.
   */
  openPlayed(script: string, from = 0, isRoutine?: (frame: Frame) => boolean): Promise<boolean> {
    return this.#commands.open({ played: script, from, isRoutine });
  }

  /** Opens a prepared run. Its later steps are hidden until reached, and are never discarded. */
  openPrepared(link: string, from: number): Promise<boolean> {
    return this.#commands.open({ prepared: link, from });
  }

  /** The script that the run was opened from, with its comments, which a link does not contain. */
  get source(): string | null {
    return this.#commands.source;
  }

  set source(script: string | null) {
    this.#commands.setSource(script);
  }

  /** The number of prepared steps. */
  get preparedSteps(): number {
    return this.#session.run.preparedSteps;
  }

  /** The number of runs opened so far. */
  get runs(): number {
    return this.#commands.runCount;
  }

  /** The link of the previous run, with all its branches. */
  get previousRun(): string | null {
    return this.#commands.previousRun;
  }

  /** Sets the previous run from an earlier visit, unless there already is one. */
  setPreviousRun(link: string): void {
    this.#commands.previousRun ??= link;
  }

  /** Swaps the current run and the previous one. */
  openPreviousRun(): Promise<boolean> {
    return this.#commands.openPrevious();
  }

  viewState(): ViewState {
    const labels = this.#session.run.branches.labels();
    return {
      cursor: this.cursor,
      labels,
      history: this.#commands.history.state,
      source: this.source,
      title: this.title,
      ...(this.exercise?.guess !== undefined && { answered: this.exercise }),
    };
  }

  /** Null until a run is open. */
  get picture(): Picture | null {
    return this.#standIn ? this.#standIn.picture : this.#playback.picture;
  }

  get cursor(): Cursor {
    return this.#playback.cursor;
  }

  /**
   * The picture at the start of the cursor's step, and the position of that step. Unlike `picture`
   * and `cursor`, they do not notify their readers on every animation frame.
   */
  get stepPicture(): Picture | null {
    return this.#standIn ? this.#standIn.picture : this.#playback.stepPicture;
  }

  get position(): number {
    return this.#playback.position;
  }

  /** The last election notifications that a host received up to the cursor, oldest first. */
  notifications(host: Host, limit: number): Arrival[] {
    return this.#playback.record?.notifications(host, this.position, limit) ?? [];
  }

  /** The last narrated steps up to the cursor, oldest first. */
  moments(limit: number): Moment[] {
    return this.#playback.record?.moments(this.position, limit, this.showHeartbeats) ?? [];
  }

  /** In a long run, resolves when the heartbeats around the cursor have been loaded. */
  loadHeartbeats(): Promise<void> {
    return this.#playback.loadHeartbeats();
  }

  /** A frame of the current branch, if it is recorded. */
  frameAt(position: number): Frame | undefined {
    return this.#playback.frameAt(position);
  }

  /** The whole current branch, including the steps that the user has not seen. */
  get recording(): { record: BranchRecord; story: Story } | null {
    const { record, story } = this.#playback;
    return record && story && this.#session.isOpen ? { record, story } : null;
  }

  /** Loads another branch, and returns the last position that it shares with the current one. */
  async loadBranch(id: number): Promise<{ record: BranchRecord; fork: number } | null> {
    const { branches } = this.#session.run;
    await this.#session.request((run) => run.load(id));
    const record = branches.record(id);
    return record ? { record, fork: branches.shared(this.#playback.branch, id) } : null;
  }

  /** The branches, in order of creation. */
  get lanes(): Lane[] {
    return this.#timeline.lanes;
  }

  /** This and the next four cover the current branch as far as the user has seen it, in order. */
  get marks(): MarkAt[] {
    return this.#timeline.marks;
  }

  get folds(): Fold[] {
    return this.#timeline.folds;
  }

  get phases(): readonly PhaseSpan[] {
    return this.#timeline.phases;
  }

  get outages(): readonly Outage[] {
    return this.#timeline.outages;
  }

  get actions(): readonly ActionAt[] {
    return this.#timeline.actions;
  }

  /** The story time at the end of what the user has seen. */
  get duration(): number {
    return this.#timeline.duration;
  }

  /** The cursor's story time: the timeline's coordinate, in ms of playback at speed 1. */
  get storyNow(): number {
    return this.#playback.now;
  }

  get playing(): boolean {
    return this.#playback.playing;
  }

  /** True if playback stopped by itself. It resumes at the next action. */
  get resting(): boolean {
    return this.#playback.resting;
  }

  /** True if nothing more happens, so that playback has stopped or continues in real time. */
  get idle(): boolean {
    return this.#playback.idle && (this.resting || this.playing);
  }

  /** True while playback is suspended by `wait`. */
  get waiting(): boolean {
    return this.#playback.waits.length > 0;
  }

  /** From 0.25 to 4. */
  get speed(): number {
    return this.#playback.speed;
  }

  /** True if the cursor is at the last step and the simulator has nothing scheduled. */
  get atEnd(): boolean {
    return this.#playback.atEnd;
  }

  /** If true, nothing is animated, and messages are drawn at three fixed points. */
  get reducedMotion(): boolean {
    return this.#playback.reducedMotion;
  }

  get showHeartbeats(): boolean {
    return this.#playback.heartbeats;
  }

  set showHeartbeats(on: boolean) {
    this.#playback.heartbeats = on;
  }

  setReducedMotion(on: boolean): void {
    this.#playback.reducedMotion = on;
  }

  /**
   * Makes Play and the long steps go by key moments, with one caption per phase. This has no effect
   * on a Paxos run, or while heartbeats are shown.
   */
  setByPhase(on: boolean): void {
    this.#playback.byPhase = on;
  }

  /** Makes playback continue in real time when nothing more happens, instead of resting. */
  keepRunning(): void {
    this.#playback.keepsRunning = true;
  }

  setSpeed(speed: number): void {
    this.#playback.speed = clampSpeed(speed);
  }

  waitsFor(reason: Wait): boolean {
    return this.#playback.waits.includes(reason);
  }

  /** Suspends playback. It resumes when no reason remains, unless the user has paused since. */
  wait(reason: Wait, on: boolean): void {
    this.#playback.wait(reason, on);
  }

  /** Lets a function move the cursor during playback. It gets each frame's time at speed 1. */
  setDriver(driver: ((ms: number) => void) | null): void {
    this.#playback.driver = driver;
  }

  /** Limits the speed at which idle time is skipped, in simulated µs per ms. */
  setIdleRate(rate: number): void {
    this.#playback.idleRate = rate;
  }

  /** Sets the time for which playback lingers on a caption, in ms at speed 1. */
  setReading(readingTime: (picture: Picture) => number): void {
    this.#playback.setReadingTime(readingTime);
  }

  play(): void {
    this.#playback.play();
  }

  /**
   * Plays to a recorded position within `ms` at speed 1, and rests there. False if playback was
   * paused, moved or stopped by an invariant violation first.
   */
  playTo(position: number, ms: number): Promise<boolean> {
    return this.#playback.playTo(position, ms);
  }

  pause(): void {
    this.#playback.pause();
  }

  toggle(): void {
    if (this.playing) this.pause();
    else this.play();
  }

  /** Moves to the next shown step, simulating ahead if necessary. True if the cursor moved. */
  stepForward(by: StepBy = {}): Promise<boolean> {
    return this.#commands.navigate(() => navigation.stepForward(this.#playback, by));
  }

  stepBack(by: StepBy = {}): boolean {
    return navigation.stepBack(this.#playback, by);
  }

  seekStory(ms: number): void {
    const place = this.#playback.story?.place(Math.min(Math.max(0, ms), this.duration));
    if (place) this.#playback.move({ branch: this.cursor.branch, ...place });
  }

  seekPosition(position: number, fraction = 0): void {
    this.#playback.narratePhases(this.playing);
    navigation.seekPosition(this.#playback, position, fraction);
  }

  /** Goes to a key moment, and shows the caption of its phase. */
  seekKeyMoment(position: number): void {
    this.seekPosition(position);
    this.#playback.narratePhases(this.#playback.record?.keyMoment(position)?.position === position);
  }

  /** Simulates up to a position without moving the cursor. False if it is out of reach. */
  reach(position: number): Promise<boolean> {
    return navigation.reach(this.#playback, position);
  }

  /**
   * Jumps to the point after which only heartbeats follow, or at most two minutes ahead. It stops
   * at an invariant violation. True if the cursor moved.
   */
  runUntilQuiet(): Promise<boolean> {
    return this.#commands.navigate(() => navigation.runUntilQuiet(this.#playback));
  }

  /** Jumps ahead by exactly this much simulated time, or to an earlier invariant violation. */
  async advanceBy(ms: number): Promise<boolean> {
    const now = this.#playback.story?.time(this.cursor);
    if (now === undefined || !Number.isFinite(ms) || ms <= 0) return false;
    const remaining = await navigation.advanceTo(this.#playback, now + Math.round(ms * 1000));
    // With nothing scheduled, only an action can advance the clock.
    return remaining !== null && (remaining === 0 || this.act(`wait ${remaining}us`));
  }

  toStart(): void {
    this.seekPosition(0);
  }

  /** Moves to the end of what the user has seen. */
  toEnd(): void {
    this.#playback.move({ branch: this.cursor.branch, ...this.#timeline.end });
  }

  /** Performs a script action such as `crash 3` at the cursor. On failure, see `problem`. */
  act(line: string): Promise<boolean> {
    return this.#commands.act({ line });
  }

  /** Runs until quiet before and after each `settled` action, then performs the `started` ones. */
  prepare(settled: readonly string[], started: readonly string[]): Promise<boolean> {
    return this.#commands.prepare(settled, started);
  }

  /** Takes an exact step such as `hold 12a.7`, `deliver 12a.7` or `release 12a`. */
  step(text: string): Promise<boolean> {
    return this.#commands.act({ step: text });
  }

  /** True if the cursor is just after an action, and playback is paused. */
  get acted(): boolean {
    return !this.playing && !this.waiting && this.#commands.afterAction === this.cursor;
  }

  /** Increases with every opened run, action, undo and redo. */
  get editCount(): number {
    return this.#commands.editCount;
  }

  get canUndo(): boolean {
    return this.#commands.history.nextUndo !== null;
  }

  get canRedo(): boolean {
    return this.#commands.history.nextRedo !== null;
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
    this.#session.run.branches.rename(id, name.trim());
    this.#session.invalidate();
  }

  get selection(): Selection {
    return this.#selection.current;
  }

  /** The znode whose value the cards show: the selected one, else the scenario's. */
  get shownPath(): string | null {
    return this.#selection.shownPath;
  }

  select(selection: Selection): void {
    this.#selection.select(selection);
    this.#playback.followsMessages = selection?.kind === "flight";
  }

  /** Names the open scenario's znode. With null, it is the one that a client last read or wrote. */
  setScenarioPath(path: string | null): void {
    this.#selection.scenarioPath = path;
  }
}
