// The lab as components see it: one run, one cursor, one selection. See api.ts for every member.
//
// It keeps the reactive state and asks the run for more steps in time. All big data stay outside
// Svelte's proxies; `#version` says that a record changed. Not here: what a frame means
// (record.ts), time (story.ts, player.ts) and the conversation with the core (run.ts).
import { Broken, Client, type Port, Refused, startWorker } from "../core/client";
import type { Frame, Host } from "../core/types";
import type {
  Export, Fold, LabApi, Lane, Loading, MarkAt, Refusal, Status, StepBy, Wait,
} from "./api";
import { Frames } from "./frames";
import { History } from "./history";
import { outageSpans, type PhaseChange, phaseSpans, type Point } from "./phases";
import { type Cursor, type Picture, pictureAt, ROLE_FRESH_MS, type Selection } from "./picture";
import {
  advance, AHEAD_US, allSilent, CHUNK_STEPS, clampSpeed, LEAP_MS, wantsMore,
} from "./player";
import type { Arrival, BranchRecord, Moment } from "./record";
import { type Doing, type Opening, type Position, Run } from "./run";
import { stepAfter, stepBefore } from "./steps";
import type { Story } from "./story";

/** A request that takes longer is told. */
const WORKING_MS = 150;
/** How far a step button looks for a moment that fits. */
const STEP_CHUNKS_MAX = 40;

const START: Cursor = { branch: 0, position: 0, fraction: 0 };
const FILES = {
  zlab: { name: "run.txt", type: "text/plain" },
  script: { name: "script.txt", type: "text/plain" },
  jsonl: { name: "trace.jsonl", type: "application/x-ndjson" },
  schedule: { name: "schedule.json", type: "application/json" },
};

export class Lab implements LabApi {
  #status = $state.raw<Status>("loading");
  #failure = $state.raw<string | null>(null);
  #loading = $state.raw<Loading>({ loaded: 0, total: null });
  #working = $state(false);
  #problem = $state.raw<Refusal | null>(null);
  #cursor = $state.raw<Cursor>(START);
  #playing = $state(false);
  #resting = $state(false);
  #waits = $state.raw<readonly Wait[]>([]);
  #speed = $state(1);
  #selection = $state.raw<Selection>(null);
  #heartbeats = $state(false);
  #reducedMotion = $state(false);
  /** Grows whenever a record changes. */
  #version = $state(0);
  /** Grows with everything that is done, so that undo and redo show. */
  #done = $state(0);

  #deeds = $state(0);
  #runs = $state(0);
  /** Where the reader left each branch that he has been on. */
  #places = new Map<number, Cursor>();
  /** Where the last act has led to. */
  #after = $state.raw<Cursor | null>(null);
  #left = $state.raw<string | null>(null);
  /** Whether the present run has more than what a new one begins with. */
  #isWork = false;
  /** A lesson says itself where time stands still on its way. */
  #isLesson = false;
  #hasStarted = false;

  readonly #client: Client;
  readonly #run: Run;
  readonly #frames = new Frames((dt) => this.#tick(dt));
  #history = new History();
  #busy = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #fetching = false;
  /** While an act is under way the cursor waits for it. */
  #acting = 0;
  /** How long the picture still stands while one reads, at speed 1. */
  #reading = 0;
  #readingOf: (picture: Picture) => number = () => 0;
  #holds: (next: number) => boolean = () => false;
  #silentSince = 0;
  /** The story time at which it began to play. */
  #playsSince = 0;
  /** For how long the picture has stood at its moment to be read, as far as its pieces still change. */
  #stood = $state.raw(0);
  #opened = $state(false);
  /** The present moment of a run whose steps are still being read, and nothing else of it. */
  #still = $state.raw<BranchRecord | null>(null);
  /** What was shown last of the run that another one is just taking the place of. */
  #before = $state.raw<Picture | null>(null);
  /** One run is opened after the other: each is complete before the next one takes its place. */
  #opening: Promise<unknown> = Promise.resolve();
  /** The last act, undo or redo, until it is done. */
  #turn: Promise<boolean> | null = null;

  readonly #branch = $derived(this.#cursor.branch);
  readonly #picture = $derived.by(() => this.#draw());
  readonly #lanes = $derived.by<Lane[]>(() => {
    void [this.#version, this.#seenPosition];
    return this.#run.branches.lanes(this.#branch, this.#heartbeats);
  });
  readonly #seenStory = $derived.by(() => {
    void this.#cursor;
    return this.#story?.of(this.#run.branches.seen(this.#branch)) ?? 0;
  });
  readonly #seenPosition = $derived.by(() => {
    void [this.#version, this.#cursor];
    return this.#run.branches.seen(this.#branch).position;
  });
  readonly #marks = $derived.by<MarkAt[]>(() => {
    const story = this.#story;
    const marks = this.#record?.marks(this.#seenPosition) ?? [];
    return story ? marks.map((mark) => ({ ...mark, story: story.at(mark.position), frame: this.#record?.frame(mark.position) ?? null })) : [];
  });
  readonly #folds = $derived.by<Fold[]>(() => this.#story?.folds(this.#seenStory) ?? []);

  /** With the core in a worker, or behind any other port. */
  constructor(port: Port = startWorker()) {
    this.#client = new Client(port, {
      loading: (loaded, total) => { this.#loading = { loaded, total }; },
      ready: () => {
        this.#hasStarted = true;
        this.#status = "ready";
      },
      failed: (message) => this.#fail(message),
    });
    this.#run = new Run(this.#client);
  }

  get status() { return this.#status; }
  get failure() { return this.#failure; }
  get journal() { return this.#status === "failed" && this.#hasStarted && this.#opened ? this.#run.journal : null; }
  get loading() { return this.#loading; }
  get working() { return this.#working; }
  get problem() { return this.#problem; }
  get picture(): Picture | null { return this.#picture; }
  get cursor() { return this.#cursor; }
  get bugs() {
    void this.#version;
    return this.#run.bugs;
  }
  get lanes() { return this.#lanes; }
  get marks() { return this.#marks; }
  get phases() { return this.#spans(phaseSpans); }
  get outages() { return this.#spans(outageSpans); }
  #spans<T>(spans: (changes: PhaseChange[], end: Point) => T[]): T[] {
    const [record, story] = [this.#record, this.#story];
    if (!record || !story) return [];
    const point = (position: number): Point => ({ position, at_us: record.frame(position)?.at_us ?? 0, story: story.at(position) });
    return spans(record.phases(this.#seenPosition).map(({ position, state }) => ({ at: point(position), state })), point(this.#seenPosition));
  }
  #scenarioPath = $state<string | null>(null);
  setScenarioPath(path: string | null): void { this.#scenarioPath = path; }
  get shownPath(): string | null {
    if (this.#selection?.kind === "znode") return this.#selection.path;
    return this.#scenarioPath ?? this.#record?.subject(this.#cursor.position) ?? null;
  }
  get folds() { return this.#folds; }
  get storyNow() { return this.#now(); }
  get duration() { return Math.max(this.#seenStory, this.#now()); }
  get playing() { return this.#playing; }
  get resting() { return this.#resting; }
  get waiting() { return this.#waits.length > 0; }
  get speed() { return this.#speed; }
  get selection() { return this.#selection; }
  get reducedMotion() { return this.#reducedMotion; }
  get showHeartbeats() { return this.#heartbeats; }

  get atEnd(): boolean {
    void this.#version;
    const { branch, position } = this.#cursor;
    const story = this.#story;
    return story !== null && story.stopAfter(position) === null && this.#run.finished(branch);
  }

  get acted() { return !this.#playing && !this.waiting && this.#after === this.#cursor; }
  get deeds() { return this.#deeds; }

  get canUndo(): boolean {
    void this.#done;
    return this.#history.back !== null;
  }

  get canRedo(): boolean {
    void this.#done;
    return this.#history.forth !== null;
  }

  set showHeartbeats(on: boolean) {
    const before = this.#story;
    this.#heartbeats = on;
    const after = this.#story;
    if (!before || !after) return;
    // The same simulated moment, on the way to what is the next stop now.
    const { position } = this.#cursor;
    const next = after.stopAfter(position);
    const from = after.time({ position, fraction: 0 });
    const to = next === null ? from : after.time({ position: next, fraction: 0 });
    const share = to === from ? 0 : (before.time(this.#cursor) - from) / (to - from);
    this.#move({ ...this.#cursor, fraction: Math.min(Math.max(0, share), 1 - Number.EPSILON) });
  }

  notifications(host: Host, limit: number): Arrival[] {
    return this.#record?.notifications(host, this.#cursor.position, limit) ?? [];
  }

  frameAt(position: number): Frame | undefined {
    return this.#record?.frame(position);
  }

  moments(limit: number): Moment[] {
    return this.#record?.moments(this.#cursor.position, limit, this.#heartbeats) ?? [];
  }

  get course(): { record: BranchRecord; story: Story } | null {
    const record = this.#record;
    const story = this.#story;
    return record && story && this.#opened ? { record, story } : null;
  }

  async beside(id: number): Promise<{ record: BranchRecord; fork: number } | null> {
    const { branches } = this.#run;
    await this.#asking(async () => { await this.#run.show(id); });
    const record = branches.record(id);
    return record ? { record, fork: branches.shared(this.#branch, id) } : null;
  }

  setReading(reading: (picture: Picture) => number): void {
    this.#readingOf = reading;
    // The words may come later than what they tell.
    this.#read(true);
  }

  setQuestion(holds: (next: number) => boolean): void { this.#holds = holds; }

  dismiss(): void { this.#problem = null; }
  refuse(message: string): void { this.#problem = { kind: "told", message }; }
  select(selection: Selection): void {
    this.#selection = selection;
    this.wait("message", selection?.kind === "flight"
      && this.#picture?.flights.some(({ flight, held, lost }) => flight.id === selection.id && !held && !lost) === true);
  }
  setReducedMotion(on: boolean): void { this.#reducedMotion = on; }
  setSpeed(speed: number): void { this.#speed = clampSpeed(speed); }

  open(script: string, acts: readonly string[] = []): Promise<boolean> {
    return this.#open({ script }, acts);
  }

  async openLink(link: string): Promise<boolean> {
    const well = await this.#open({ zlab: link });
    if (!well && this.#problem) this.#problem = { ...this.#problem, kind: "link" };
    return well;
  }

  openPlayed(script: string, from = 0): Promise<boolean> { return this.#open({ played: script, from }); }
  openWay(link: string, from: number): Promise<boolean> { return this.#open({ way: link, from }); }
  leaveWay(): Promise<boolean> {
    return this.#doing(async () => {
      const { branch } = await this.#run.without(this.#cursor);
      this.#move({ ...this.#cursor, branch });
    });
  }

  get way() { return this.#run.way; }
  get runs() { return this.#runs; }

  async predict(line: string, place: Position): Promise<string | null> {
    let answer: string | null = null;
    await this.#asking(async () => { answer = await this.#run.predict(place, line); });
    return answer;
  }

  async check(predicate: string, place: Position): Promise<boolean> {
    let holds = false;
    await this.#asking(async () => { holds = await this.#run.check(place, predicate); });
    return holds;
  }

  get left() { return this.#left; }
  setLeft(link: string): void { this.#left ??= link; }

  async openLeft(): Promise<boolean> {
    const link = this.#left;
    if (link === null) return false;
    this.#isWork = true;
    return this.#open({ zlab: link });
  }

  play(): void {
    if (this.#playing || !this.#opened) return;
    this.#silentSince = this.#story?.stopCount ?? 0;
    this.#playsSince = this.#now();
    this.#playing = true;
    this.#resting = false;
    this.#waits = [];
    this.#frames.run();
    this.#fetch();
  }

  waitsFor(why: Wait): boolean { return this.#waits.includes(why); }

  wait(why: Wait, on: boolean): void {
    const before = this.#waits;
    if (on === before.includes(why) || !(this.#playing || this.waiting)) return;
    this.pause();
    this.#waits = on ? [...before, why] : before.filter((one) => one !== why);
    if (!this.waiting) this.play();
  }

  pause(): void {
    this.#playing = false;
    this.#resting = false;
    this.#waits = [];
    this.#reading = 0;
    this.#frames.stop();
  }

  toggle(): void {
    if (this.#playing) this.pause();
    else this.play();
  }

  async stepForward(by: StepBy = {}): Promise<boolean> {
    this.pause();
    let ended = false;
    for (let tries = 0; tries < STEP_CHUNKS_MAX; tries += 1) {
      const record = this.#record;
      const { branch, position } = this.#cursor;
      const next = record && stepAfter(record, this.#heartbeats, position, by);
      if (next !== null) {
        this.#move({ branch, position: next, fraction: 0 });
        return true;
      }
      if (!record || ended) return false;
      // Somebody else may have asked for the end, so one looks again.
      ended = !await this.#more();
      if (this.#cursor.branch !== branch) return false;
    }
    return false;
  }

  stepBack(by: StepBy = {}): boolean {
    this.pause();
    const record = this.#record;
    const before = record && stepBefore(record, this.#heartbeats, this.#cursor, by);
    if (before === null) return false;
    this.#move({ branch: this.#cursor.branch, position: before, fraction: 0 });
    return true;
  }

  seekStory(ms: number): void {
    const story = this.#story;
    if (!story) return;
    const to = Math.min(Math.max(0, ms), this.duration);
    this.#move({ branch: this.#cursor.branch, ...story.place(to) });
  }

  seekPosition(position: number): void {
    const last = (this.#record?.length ?? 1) - 1;
    const to = Math.min(Math.max(0, Math.trunc(position)), last);
    this.#move({ branch: this.#cursor.branch, position: to, fraction: 0 });
  }

  async reach(position: number): Promise<boolean> {
    for (let tries = 0; tries < STEP_CHUNKS_MAX && !this.frameAt(position); tries += 1) {
      if (!await this.#more()) break;
    }
    return this.frameAt(position) !== undefined;
  }

  toStart(): void { this.seekPosition(0); }

  toEnd(): void {
    const { branch } = this.#cursor;
    this.#move({ branch, ...this.#run.branches.seen(branch) });
  }

  switchBranch(id: number): Promise<boolean> {
    return this.#doing(async () => {
      if (id === this.#branch || !this.#run.branches.has(id) || !await this.#run.show(id)) return;
      const from = this.#cursor;
      this.#places.set(from.branch, from);
      const fork = this.#run.branches.shared(from.branch, id);
      // Before the fork it is the same moment. What comes after it has nothing to do with the other branch.
      const place = from.position < fork ? from : this.#places.get(id) ?? { position: fork, fraction: 0 };
      this.#move({ ...place, branch: id });
    });
  }

  nameBranch(id: number, name: string): void {
    this.#run.branches.rename(id, name.trim());
    this.#version += 1;
  }

  act(line: string): Promise<boolean> { return this.#act({ line }); }
  step(text: string): Promise<boolean> { return this.#act({ step: text }); }

  undo(): Promise<boolean> {
    return this.#inTurn(async () => {
      const deed = this.#history.back;
      if (!deed) return;
      // An act at the end of its branch leaves no branch without it: one begins where it was done.
      if (deed.before.branch === deed.after.branch) {
        deed.before = await this.#run.without(deed.before);
      }
      this.#history.undone();
      this.#deeds += 1;
      this.#move(deed.before);
    });
  }

  redo(): Promise<boolean> {
    return this.#inTurn(async () => {
      const deed = this.#history.forth;
      if (!deed) return;
      await this.#run.show(deed.after.branch);
      this.#history.redone();
      this.#deeds += 1;
      this.#move(deed.after);
    });
  }

  async exportAs(form: keyof typeof FILES): Promise<Export | null> {
    let file: Export | null = null;
    await this.#doing(async () => {
      // Until then the cursor is that of the run before.
      await this.#opening;
      file = { ...FILES[form], text: await this.#run.exportAs(this.#cursor, form) };
    }, () => this.#problem);
    return file;
  }

  dispose(): void {
    this.pause();
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#client.close();
  }

  get #record(): BranchRecord | null {
    void this.#version;
    return this.#run.branches.record(this.#branch) ?? null;
  }

  get #story(): Story | null {
    return this.#record?.story(this.#heartbeats) ?? null;
  }

  #now(): number {
    return this.#story?.of(this.#cursor) ?? 0;
  }

  #draw(): Picture | null {
    const record = this.#record;
    const movesSince = this.#playing ? this.#playsSince : null;
    const drawn = { heartbeats: this.#heartbeats, reducedMotion: this.#reducedMotion, movesSince, stood: this.#stood };
    if (this.#still) return pictureAt(this.#still, START, drawn);
    if (this.#before) return this.#before;
    return record && this.#opened ? pictureAt(record, this.#cursor, drawn) : null;
  }

  #open(from: Opening, acts: readonly string[] = []): Promise<boolean> {
    this.pause();
    // Who has just come with a link that leads nowhere still has to read why it is another run.
    let unread = this.#opened ? null : this.#problem;
    const before = this.#opening;
    const opening = this.#doing(async () => {
      await before;
      const left = await this.#leave();
      const { cursor: begin, same } = await this.#run.open(from, (moment) => {
        this.#before = this.#picture;
        this.#still = moment;
      });
      let cursor = begin;
      if (left !== null) this.#left = left;
      this.#isWork = "zlab" in from;
      this.#isLesson = "way" in from || ("played" in from && from.from > 0);
      this.#opened = true;
      if (!same) unread = { kind: "trace", message: "" };
      this.#history = new History();
      this.#places.clear();
      this.#selection = null;
      try {
        for (const line of acts) cursor = await this.#run.act(cursor, { line });
        await this.#ahead(cursor);
      } finally {
        this.#showRun();
        this.#move(cursor);
        this.#deeds += 1;
        this.#runs += 1;
        this.#read(true);
      }
    }, () => unread).finally(() => { this.#showRun(); });
    this.#opening = opening;
    return opening;
  }

  /** Nothing stands in place of the open run any more. */
  #showRun(): void {
    this.#still = null;
    this.#before = null;
  }

  /** The present run as a link, to come back to it; null if it is as good as new and the one before it was not. */
  async #leave(): Promise<string | null> {
    if (!this.#opened || (this.#left !== null && !this.#isWork)) return null;
    try {
      return await this.#run.exportAs(this.#cursor, "zlab");
    } catch {
      // Too long for a link, perhaps.
      return null;
    }
  }

  #act(doing: Doing): Promise<boolean> {
    return this.#inTurn(async () => {
      const before = this.#cursor;
      this.#run.branches.see(before.branch, before);
      const after = await this.#run.act(before, doing, this.#story?.time(before));
      this.#isWork = true;
      this.#history.did({ before: { ...before, fraction: 0 }, after });
      this.#deeds += 1;
      await this.#ahead(after);
      this.#move(after);
      this.#after = after;
      this.#read();
      if (this.#freezes(before.position)) return;
      // Who acts wants to see what comes of it; only who paused does not.
      if (this.#resting || this.waiting) this.play();
    });
  }

  /** Each act, undo and redo begins where the one before it has led, however quickly it is asked for. */
  #inTurn(task: () => Promise<void>): Promise<boolean> {
    const before = this.#turn;
    const turn = this.#doing(before ? () => before.then(task) : task).finally(() => {
      if (this.#turn === turn) this.#turn = null;
    });
    this.#turn = turn;
    return turn;
  }

  /**
   * Does what the reader asked for; the cursor waits meanwhile. False if it was refused. `unread` is a problem that he
   * still has to read when it is done.
   */
  async #doing(task: () => Promise<void>, unread: () => Refusal | null = () => null): Promise<boolean> {
    this.#acting += 1;
    try {
      const well = await this.#asking(task);
      if (well) this.#problem = unread();
      return well;
    } finally {
      this.#acting -= 1;
      this.#done += 1;
      this.#silentSince = this.#story?.stopCount ?? 0;
      if (this.#playing) this.#frames.run();
      this.#fetch();
    }
  }

  /** Runs something that asks the core; whatever goes wrong becomes the problem. */
  async #asking(task: () => Promise<void>): Promise<boolean> {
    this.#busy += 1;
    this.#timer ??= setTimeout(() => { this.#working = true; }, WORKING_MS);
    try {
      await task();
      return true;
    } catch (error) {
      if (error instanceof Refused) this.#problem = error.problem;
      else if (!(error instanceof Broken)) {
        const message = error instanceof Error ? error.message : String(error);
        this.#problem = { kind: "run", message };
      }
      return false;
    } finally {
      this.#busy -= 1;
      this.#version += 1;
      if (this.#busy === 0) {
        if (this.#timer !== null) clearTimeout(this.#timer);
        this.#timer = null;
        this.#working = false;
      }
    }
  }

  #fail(message: string): void {
    this.pause();
    this.#status = "failed";
    this.#failure = message;
  }

  #move(cursor: Cursor): void {
    this.#run.branches.see(cursor.branch, cursor);
    this.#cursor = cursor;
    this.#fetch();
  }

  /** One frame of the screen. */
  #tick(dt_ms: number): boolean {
    const story = this.#story;
    if (!story || !this.#playing) return false;
    if (this.#acting > 0) return false;
    if (this.#reading > 0) {
      const spent = Math.min(dt_ms, LEAP_MS) * this.#speed;
      this.#reading -= spent;
      if (this.#stood < ROLE_FRESH_MS) this.#stood += spent;
      // What has changed here has got its new look by now.
      if (this.#reading <= 0) this.#playsSince = this.#now();
      this.#fetch();
      return true;
    }
    const { branch, position } = this.#cursor;
    // Not past the next moment: what is told there is to be read.
    const next = story.stopAfter(position);
    if (next !== null && this.#holds(next)) {
      this.wait("question", true);
      return false;
    }
    const done = next === null && (this.#run.finished(branch) || this.#isSilent(story));
    const before = { playing: true, speed: this.#speed, story: story.of(this.#cursor) };
    const after = advance(before, dt_ms, next === null ? story.end.story : story.at(next), done);
    // Steps of one moment are drawn at one place.
    const isThere = next !== null && after.story >= story.at(next);
    if (isThere || after.story !== before.story) this.#move({ branch, ...story.place(after.story) });
    if (this.#freezes(position)) return false;
    if (next !== null && this.#cursor.position === next) this.#read();
    this.#playing = after.playing;
    this.#resting = !after.playing;
    this.#fetch();
    return after.playing;
  }

  /** Whether nothing has been told for long, and no trouble is still to come. */
  #isSilent(story: Story): boolean {
    return allSilent(story, this.#silentSince) && !this.#record?.faults(story.end.position)?.trouble;
  }

  /** Stops playing if an invariant broke on the way from a position to the cursor. */
  #freezes(from: number): boolean {
    const { branch, position } = this.#cursor;
    const record = this.#record;
    if ((this.#isLesson && branch === 0) || record?.broken(position).length === record?.broken(from).length) return false;
    this.pause();
    return true;
  }

  /** The picture stands for as long as it takes to read what is told at the cursor, if that is new. */
  #read(isNew = this.#picture?.moment?.position === this.#cursor.position): void {
    this.#stood = 0;
    const picture = this.#picture;
    this.#reading = picture && isNew ? this.#readingOf(picture) : 0;
  }

  /** Has the core run ahead of a place before it is shown: messages there shall know their ends. */
  async #ahead({ branch, position }: Cursor): Promise<void> {
    const time = this.#run.branches.record(branch)?.frame(position)?.at_us ?? 0;
    await this.#run.more(branch, time + 2 * AHEAD_US, CHUNK_STEPS);
  }

  /** Has the core run ahead, if it is time. */
  #fetch(): void {
    const story = this.#story;
    if (this.#fetching || this.#acting > 0 || !story || this.#status === "failed") return;
    const { branch, position } = this.#cursor;
    // Else a quick core would always be ahead, and playing would never come to rest.
    if (this.#run.finished(branch) || (this.#playing && this.#isSilent(story))) return;
    if (!wantsMore(story, position, this.#now(), this.#speed)) return;
    void this.#more();
  }

  /** Asks for the next steps of the present branch. False if there will be none. */
  async #more(): Promise<boolean> {
    const story = this.#story;
    if (!story) return false;
    const { branch } = this.#cursor;
    const until = Math.max(story.time(this.#cursor) + 2 * AHEAD_US, story.lastTime + AHEAD_US);
    let came = false;
    this.#fetching = true;
    const well = await this.#asking(async () => {
      came = await this.#run.more(branch, until, CHUNK_STEPS);
    });
    this.#fetching = false;
    if (well) this.#fetch();
    return came;
  }
}
