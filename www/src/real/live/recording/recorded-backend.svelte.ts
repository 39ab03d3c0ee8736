// The backend for a recording of real servers, live or from a file. Branch 0 is the recording, and
// every other branch is simulated.
import { base64 } from "@scure/base";

import type {
  ClientFrame,
  Frame,
  Host,
  Marker,
  RecordingRest,
  RecordingWindow,
} from "../../../engine/types";
import type { ViewState } from "../../../engine/model/api";
import type { RunSource } from "../../../engine/model/record/branching-run";
import { type Cursor, START } from "../../../engine/model/record/cursor";
import { sidOf } from "../../../engine/model/hosts";
import type { Picture } from "../../../engine/model/picture/picture";
import type {
  LabState,
  RealServers,
  Replay,
  ReplayMode,
  RunBackend,
  StepPictures,
} from "../../../engine/model/commands/run-backend";
import { RecordingFollower, type FollowerHooks, type Stop } from "./recording-follower.svelte";
import { lastResult } from "./last-write-and-election";
import type { RecordedRun } from "./recorded-run";
import { mayContainData, storedView, type StoredView, storeView } from "./stored-view";
import { ticksOf } from "./timeline-markers";
import { isFault, windowAround, WINDOW_STEPS } from "./long-recording-window";

/** The running servers that a growing recording comes from. */
export interface RecordedServers extends RealServers {
  /** A recording can end without a last record, for example on a full disk. */
  readonly isRecording: boolean;
  /** The recorded pictures, without what only serves the page itself. */
  readonly past: StepPictures;
  /** Whether a step only serves the page itself. */
  isNoise(frame: Frame): boolean;
  /** Removes from a client what only serves the page itself. */
  showClient(client: ClientFrame): ClientFrame;
}

/** Returns a recording's bytes from an offset on. */
export type OpenStream = (from: number) => AsyncIterable<Uint8Array>;

/** What a replay through to the end has found out about a file. */
export type Summary = {
  steps: number;
  markers: readonly Marker[];
  stop: Stop | null;
  rest: RecordingRest | null;
  credentials: readonly (Host | null)[];
};

/** A step of a file that has already been replayed once, and the client to select there. */
export type Destination = { summary: Summary; step: number; host: Host | null };

/** The minimum time between two redraws for new steps, at the present and while catching up. */
const REDRAW_MS = 60;
const CATCH_UP_REDRAW_MS = 2_000;
/** The first step of a simulated branch without a fault. */
const NO_FAULT = "wait 0s";
const NO_HISTORY: ViewState["history"] = { done: [], undone: [] };

export class RecordedBackend implements RunBackend, Replay {
  readonly replay: Replay = this;
  /** Returns the bytes of a live recording from an offset up to the present. */
  readRest: ((id: string, from: number) => Promise<Blob>) | null = null;

  readonly #state: LabState;
  readonly #servers: RecordedServers | null;
  #follower = $state.raw<RecordingFollower | null>(null);
  #isFile = $state(false);
  /** The cursor that follows the real servers. It is compared by identity, so every move leaves it. */
  #present = $state.raw<Cursor | null>(START);
  /** While a newer recording or window waits for the user to leave this one, continues with it. */
  #newer = $state.raw<{ kind: "recording" | "window"; follow: () => void } | null>(null);
  /** Set for a file. */
  #summary = $state.raw<Summary | null>(null);
  /** The signal of the stream that is being read. */
  #signal: AbortSignal | undefined;
  #restoring: Promise<void> | undefined;
  /** The id of the recording that the user has agreed to discard. */
  #discarded: string | null = null;
  #keepsCursor = false;
  /** True while another recording replaces the run, which moves the cursor. */
  #isOpening = $state(false);
  #id: string | null = null;
  #stored: StoredView | null = null;
  #reading: Promise<unknown> = Promise.resolve();
  #redrawnAt = -Infinity;
  #wasCurrent = false;
  #redraw: ReturnType<typeof setTimeout> | undefined;

  readonly mode: ReplayMode = $derived.by(() => {
    if (this.#isOpening) return "present";
    if (this.#cursor.branch !== 0) return "simulated";
    if (this.#isFile) return "file";
    return this.#cursor === this.#present ? "present" : "past";
  });

  /** True if there is a past to show. */
  readonly hasSteps: boolean = $derived.by(() => this.steps > 0);

  readonly #outline = $derived.by(() => this.#run.outline);

  readonly ticks: Replay["ticks"] = $derived.by(() => {
    const { branch } = this.#cursor;
    const end = branch === 0 ? this.steps : this.#run.branches.shared(0, branch);
    return ticksOf(this.markers, this.#state.timeline.phases, this.firstStep, end);
  });

  /** The run of `state` must be a `RecordedRun`. */
  constructor(state: LabState, servers: RecordedServers | null) {
    this.#state = state;
    this.#servers = servers;
    this.#run.onframe = (frame) => {
      if (servers?.isNoise(frame)) frame.noise = true;
    };
    if (servers) this.#run.showClient = (client) => servers.showClient(client);
  }

  get atPresent(): boolean {
    return this.mode === "present";
  }

  get unchecked(): readonly string[] {
    return this.#run.view?.unchecked ?? [];
  }

  get realServers(): RealServers | null {
    return this.atPresent ? this.#servers : null;
  }

  get past(): StepPictures | null {
    return this.#servers?.past ?? null;
  }

  get replayedPictures(): StepPictures {
    return this.#state.playback;
  }

  /** The picture of the recording at the cursor. */
  get replayed(): Picture | null {
    return this.replayedPictures.picture;
  }

  get isFile(): boolean {
    return this.#isFile;
  }

  /** True if the last recorded step shows the real servers as they are now. */
  get current(): boolean {
    if (this.#servers?.isRecording === false) return false;
    return (
      this.#follower?.caughtUp === true && this.stop === null && !this.#isFile && !this.waitsWith
    );
  }

  /** What waits for `backToNow`: a new recording, or steps that do not fit into the window. */
  get waitsWith(): "recording" | "window" | null {
    return this.#newer?.kind ?? null;
  }

  /** True once the recording has begun, even if no step is shown yet. */
  get hasRecording(): boolean {
    return this.#follower?.isOpen === true;
  }

  /** The number of steps before the window. Positions count from there. */
  get firstStep(): number {
    return this.#outline.from;
  }

  /** The number of recorded steps that are shown. */
  get steps(): number {
    return (this.#run.branches.record(0)?.length ?? 1) - 1;
  }

  /** The faults, expirations and marks, including those outside the window. */
  get markers(): readonly Marker[] {
    return this.#summary?.markers ?? this.#outline.markers;
  }

  get summary(): Summary | null {
    return this.#summary;
  }

  /** The time of the last step that has been replayed, in microseconds. */
  get replayedTime(): number {
    return this.#run.view?.until_us ?? 0;
  }

  /** True if there is a simulated branch. */
  get hasBranches(): boolean {
    return this.#state.timeline.lanes.length > 1;
  }

  get stop(): Stop | null {
    const stop = this.#follower?.stop ?? null;
    // The end of a window is not the end of its file.
    return this.#summary && stop?.reason === "limit" ? this.#summary.stop : stop;
  }

  /** The Unix time at which the recording began, in milliseconds. */
  get startTime(): number {
    return this.#run.view?.started_ms ?? 0;
  }

  /** The time at which the current simulated branch left the recording, in microseconds. */
  get forkTime(): number {
    const { branches } = this.#run;
    return branches.record(0)?.frame(branches.shared(0, this.#cursor.branch))?.at_us ?? 0;
  }

  /** The clients that have sent credentials. Null stands for those without a name. */
  get credentials(): readonly (Host | null)[] {
    const shown = this.#run.view?.credentials ?? [];
    const isPartial = this.firstStep + this.steps < (this.#summary?.steps ?? 0);
    // After the window, the same names may belong to other sessions.
    return isPartial && this.#summary?.credentials.length ? [null] : shown;
  }

  /**
   * Replays a growing recording until its stream ends or the replay stops. A later call with the
   * same id continues it, and another id replaces it, after `backToNow` if it is in use. Rejects if
   * the stream fails.
   */
  follow(id: string, open: OpenStream, signal?: AbortSignal): Promise<void> {
    const reading = this.#reading.then(async () => {
      if (id !== this.#id && this.#isInUse()) await this.#untilLeft("recording", signal);
      if (signal?.aborted) return;
      this.#signal = signal;
      const follower = (id === this.#id && this.#follower) || this.#startFollowing(id);
      if (!follower.stop) await follower.read(open(follower.received), signal);
    });
    this.#reading = reading.catch(() => undefined);
    return reading;
  }

  /** Calls `restart`, and lets its new recording replace this one at once. */
  async discardFor(restart: () => Promise<unknown>): Promise<void> {
    this.#discarded = this.#id;
    try {
      await restart();
    } catch (error) {
      this.#discarded = null;
      throw error;
    }
  }

  /**
   * Opens a recording at `destination`, or at its saved cursor, or at its first race or fault, or
   * at the last result that a client received. On failure, see `stop`.
   */
  async openFile(file: Blob, signal?: AbortSignal, destination?: Destination): Promise<boolean> {
    this.#isFile = true;
    const run = this.#run;
    const bytes = new Uint8Array(await file.arrayBuffer());
    const read = (window: RecordingWindow | null): Promise<void> =>
      this.#createFollower(window).readFile(bytes, signal);
    const isRestored = (): boolean => run.branches.has(1) || Boolean(run.simulatorAt?.position);

    await read(destination ? windowAround(destination.step, destination.summary.steps) : null);
    if (!this.hasRecording || signal?.aborted) return false;
    const { from, markers, saved, rest } = run.outline;
    const { stop, credentials } = this;
    const summary = destination?.summary ?? {
      steps: from + run.length,
      markers,
      stop,
      rest,
      credentials,
    };
    const wanted =
      destination ?? markers.find(({ kind }) => kind === "race") ?? markers.find(isFault);
    // The first pass over a long file ends with its newest steps.
    if (!destination && !isRestored() && (saved || from > 0)) {
      const window = saved
        ? { from: saved[0], to: saved[1] }
        : windowAround(wanted?.step ?? Infinity, summary.steps);
      const isKept = !saved && window.from >= Math.max(from, summary.steps - 2 * WINDOW_STEPS);
      await (isKept ? this.#follower?.show(window.from) : read(window));
    }
    await this.#follower?.show();
    this.#summary = summary;

    const record = run.branches.record(0);
    if (!record || record.length < 2 || signal?.aborted) return false;
    const cursor = !destination && run.simulatorAt?.position ? run.simulatorAt : null;
    record.close();
    await this.#seeBranches(this.#state.timeline.lanes.map(({ id, length }) => [id, length]));
    if (cursor || !wanted || !(await this.showStep(wanted.step, wanted.host))) {
      const place = cursor ?? { branch: 0, position: lastResult(record) ?? record.length - 1 };
      await run.load(place.branch);
      this.#state.playback.move({ ...place, fraction: 0 });
    }
    return true;
  }

  /**
   * Returns the recording with its simulated branches, as a `.zrec` file. It is incomplete if its
   * newest part could not be read from `zablab up`.
   */
  save(): Promise<{ file: Blob; isComplete: boolean }> {
    return this.#state.playback.during(async () => {
      await this.#state.commands.idle();
      // The present is not a place to return to.
      const cursor = this.mode === "present" ? START : this.#cursor;
      const branches = base64.decode(await this.#run.exportAs(cursor, "recording"));
      const id = this.#id;
      const known = this.#follower?.bytes() ?? new Blob();
      const hasEnded = this.stop?.reason === "end" || this.stop?.reason === "full";
      const rest =
        id === null || hasEnded || !this.readRest
          ? ""
          : await this.readRest(id, known.size).catch(() => null);
      const file = new Blob([known, rest ?? "", branches], { type: "application/octet-stream" });
      return { file, isComplete: rest !== null };
    });
  }

  /** Remembers the cursor and the simulated branches for a reload of the page. */
  storeView(): void {
    if (this.#id === null || this.#stored || !this.#follower?.isOpen) return;
    const { branches, journal } = this.#run;
    const atPresent = this.mode === "present";
    const base = { id: this.#id, from: this.firstStep, steps: branches.length(0), atPresent };
    if (this.hasBranches && !journal.some(mayContainData)) {
      const requests = journal.filter((it) => it.do !== "open");
      const seen = this.#state.timeline.lanes.map(({ id, seen }) => [id, seen] as const);
      return storeView({ ...base, requests, seen, view: this.#state.commands.viewState() });
    }
    // Later requests depend on earlier ones, so either all branches are stored or none.
    const { branch, position } = this.#cursor;
    const fork = { ...START, position: Math.min(position, branches.shared(0, branch)) };
    const view = { cursor: branch === 0 ? this.#cursor : fork, labels: [], history: NO_HISTORY };
    storeView({ ...base, requests: [], seen: [], view });
  }

  /** The user has begun to use the page, so restoring a stored view must not move the cursor. */
  keepCursor(): void {
    this.#keepsCursor = true;
  }

  /** Follows the real servers again, in a newer recording if there is one. */
  backToNow(): void {
    this.#moveToPresent();
    this.#newer?.follow();
  }

  /** Shows a step that is counted from the start of the recording. False if it is not shown. */
  async showStep(step: number, host: Host | null = null): Promise<boolean> {
    const position = step - this.firstStep;
    if (position < 0 || position > this.steps) return false;
    this.#state.playback.pause();
    if (this.#cursor.branch !== 0) await this.#state.commands.switchBranch(0);
    this.#state.playback.move({ branch: 0, position, fraction: 0 });
    if (host && sidOf(host) === null) this.#state.selection.select({ kind: "client", host });
    return true;
  }

  /** Continues from the cursor on a simulated branch, without a fault. */
  simulateFromHere(): Promise<boolean> {
    return this.#state.commands.act({ line: NO_FAULT });
  }

  followIfAtEnd(display_ms: number): boolean {
    const isLive = this.mode === "present" || this.mode === "past";
    if (!isLive || display_ms < this.#state.timeline.duration) return false;
    this.#moveToPresent();
    return true;
  }

  stopFollowing(): void {
    if (this.hasSteps) this.#present = null;
  }

  keepFollowing(change: () => void): void {
    const wasAtPresent = this.#cursor === this.#present;
    change();
    if (wasAtPresent) this.#present = this.#cursor;
  }

  dispose(): void {
    clearTimeout(this.#redraw);
  }

  get #cursor(): Cursor {
    return this.#state.playback.cursor;
  }

  get #run(): RecordedRun {
    return this.#state.session.run as RecordedRun;
  }

  #isInUse(): boolean {
    return this.#id !== this.#discarded && (this.mode !== "present" || this.hasBranches);
  }

  async #untilLeft(kind: "recording" | "window", signal?: AbortSignal): Promise<void> {
    if (signal?.aborted) return;
    await new Promise<void>((resolve) => {
      this.#newer = { kind, follow: resolve };
      signal?.addEventListener("abort", () => resolve(), { once: true });
    });
    this.#newer = null;
  }

  /** Moves to the last recorded step, and follows the real servers from there. */
  #moveToPresent(): void {
    const { playback } = this.#state;
    const position = this.steps;
    playback.pause();
    this.#present = { branch: 0, position, fraction: 0 };
    playback.move(this.#present);
    if (!this.hasBranches) this.#newer?.follow();
  }

  #startFollowing(id: string): RecordingFollower {
    this.#id = id;
    const stored = storedView(id);
    const isNeeded = stored !== null && (!stored.atPresent || stored.requests.length > 0);
    this.#stored = isNeeded ? stored : null;
    return this.#createFollower(isNeeded ? { from: stored.from ?? 0 } : null);
  }

  #createFollower(window: RecordingWindow | null): RecordingFollower {
    const hooks: FollowerHooks = {
      open: (source) => this.#open(source),
      release: () => this.#releaseWindow(),
      changed: () => this.#requestRedraw(),
    };
    this.#follower = new RecordingFollower(this.#run, hooks, window);
    return this.#follower;
  }

  async #open(source: RunSource): Promise<void> {
    const selection = this.#state.selection.current;
    this.#isOpening = !this.#isFile;
    const opened = await this.#state.commands.open(source);
    this.#present = this.#cursor;
    this.#isOpening = false;
    const { problem, failure } = this.#state.session;
    if (!opened) throw new Error(problem?.message ?? failure ?? "");
    if ("window" in source) this.#state.selection.select(selection);
  }

  async #releaseWindow(): Promise<boolean> {
    if (this.#isFile) return true;
    // A stored view may be about to return to this window.
    this.#showNewSteps();
    await this.#restoring;
    this.#stored = null;
    if (this.#isInUse()) await this.#untilLeft("window", this.#signal);
    return !this.#signal?.aborted;
  }

  /** Shows new steps at once after a quiet time, and otherwise at a limited rate. */
  #requestRedraw(): void {
    const interval = this.current || this.stop ? REDRAW_MS : CATCH_UP_REDRAW_MS;
    const delay = this.#redrawnAt + interval - performance.now();
    clearTimeout(this.#redraw);
    // The last recorded step must be in place when the picture changes from the status to the replay.
    if (delay > 0 && this.current === this.#wasCurrent && !this.stop) {
      this.#redraw = setTimeout(() => this.#showNewSteps(), delay);
    } else this.#showNewSteps();
  }

  #showNewSteps(): void {
    const record = this.#run.branches.record(0);
    this.#redrawnAt = performance.now();
    this.#wasCurrent = this.current;
    if (!record || !this.#follower?.isOpen) return;
    this.#run.branches.see(0, { position: record.length - 1, fraction: 0 });
    this.#state.session.invalidate();
    if (this.mode === "present") this.#moveToPresent();
    const stored = this.#stored;
    if (stored && (stored.from ?? 0) === this.firstStep && record.length > stored.steps) {
      this.#restoring = this.#restore(stored);
    }
  }

  async #restore({ requests, seen, view, atPresent }: StoredView): Promise<void> {
    this.#stored = null;
    // The user has been quicker than the replay.
    if (this.hasBranches) return;
    const run = this.#run;
    const { session, commands } = this.#state;
    if (!(await session.request(() => Promise.all(requests.map((it) => run.send(it)))))) return;
    await this.#seeBranches(seen);
    if (atPresent || this.#keepsCursor) {
      await session.request(() => run.restoreLabels(view.labels));
      return;
    }
    this.#present = null;
    await commands.restore(view);
  }

  #seeBranches(seen: StoredView["seen"]): Promise<boolean> {
    return this.#state.session.request(async (run) => {
      for (const [branch, position] of seen) {
        await run.load(branch);
        run.branches.see(branch, { position, fraction: 0 });
      }
    });
  }
}
