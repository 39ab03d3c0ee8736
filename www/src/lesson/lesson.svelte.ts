// A lesson under way: which part of it one is at, what one has said, and what came of it.
//
// Time stands still at each part until the reader lets it go on. What is right is not written anywhere: a question is
// answered by the core, which runs a copy ahead, and whether a task is done is read off the state. A reader who acts
// unasked is on another branch, and finds back. Not here: words and looks (LessonCard.svelte).
import type { LabApi } from "../model/api";
import { openPractice, type Part, type Question, type Task, WAY } from "./parts";
import { type Drawn, practiceOf } from "./practice";

/** A part is read, and played. A question or a task then has its why, and a question is played on after that. */
export type Phase = "reads" | "plays" | "why" | "after";

export type Plan = {
  link: string;
  parts: readonly Part[];
  /** Its `practice.txt`. */
  practice: string;
  /** Whether what follows a part is jumped over. */
  skips: (name: string) => boolean;
  /** What a branch is called on which the reader does a task. */
  own: () => string;
  /** Hears how a question or a task has ended. */
  onresult: (part: Question | Task, well: boolean, said: string | null) => void;
};

/** How far a task is hurried at once: longer than the timeouts of the lessons, and more moments than an election has. */
const HURRY_US = 45_000_000;
const HURRY_STEPS = 200;

export class Lesson {
  readonly parts: readonly Part[];
  readonly #lab: LabApi;
  readonly #plan: Plan;
  #at = $state(0);
  #phase = $state.raw<Phase>("reads");
  #practice = $state.raw<{ seed: number; drawn: Drawn; question: Question } | null>(null);
  #said = $state.raw<string | null>(null);
  #answer = $state.raw<string | null>(null);
  #hints = $state(0);
  #solved = $state(false);
  #run = $state(-1);
  /** How many moves the lab has still to make. The words do not wait for them. */
  #moves = $state(0);
  #last = Promise.resolve();
  /** True if the lab has the lesson's own run, and not that of a practice. */
  #hasWay = false;
  /** True once time was stopped here: if it moves again, the reader has let it go on. */
  #held = false;
  #checks = false;
  #checked = "";

  constructor(lab: LabApi, plan: Plan) {
    this.parts = plan.parts;
    this.#lab = lab;
    this.#plan = plan;
  }

  /** During a practice, the last part. */
  get at(): number { return this.#at; }
  get part(): Part | undefined { return this.#practice?.question ?? this.parts[this.#at]; }
  get phase(): Phase { return this.#phase; }
  get practice() { return this.#practice; }
  get hints(): number { return this.#hints; }
  /** What was said to the present question, and what the core says. */
  get said(): string | null { return this.#said; }
  get answer(): string | null { return this.#answer; }
  /** True if the reader has done the present task, and was not shown it. */
  get solved(): boolean { return this.#solved; }
  /** True until the picture is where the words are. */
  get moving(): boolean { return this.#moves > 0; }
  /** Which of the lab's runs it is about. */
  get run(): number { return this.moving ? this.#lab.runs : this.#run; }

  get answered(): { question: string; said: string; answer: string } | null {
    const { part, said, answer } = this;
    return part && said !== null && answer !== null ? { question: part.name, said, answer } : null;
  }

  /** True for one who has left its way unasked. */
  get isLeft(): boolean {
    if (this.moving || this.#target === null) return false;
    const isOnWay = this.#lab.cursor.branch === WAY;
    return this.#task ? isOnWay : !isOnWay && !this.#solved;
  }

  /** The task that waits to be done. */
  get #task(): Task | null { return this.part?.is === "task" && this.#phase === "reads" ? this.part : null; }
  get #stands(): boolean { return this.#phase === "reads" || this.#phase === "why"; }
  get #isTold(): boolean { return this.#phase === "why" || this.#phase === "after"; }

  /** The position that the present words speak of. */
  get #spot(): number {
    const { part } = this;
    if (!this.#isTold) return part?.position ?? 0;
    return part?.is === "question" ? part.known : this.#target ?? 0;
  }

  /** Where the next words are; null after the last. */
  get #target(): number | null {
    const { part } = this;
    return part?.is === "question" && !this.#isTold ? part.known : this.parts[this.#at + 1]?.position ?? null;
  }

  /** Whether time stands still before this moment. */
  holds(next: number): boolean {
    if (this.moving) return true;
    if (this.#lab.cursor.branch !== WAY || next <= this.#spot) return false;
    if (this.#stands) {
      if (this.#held && !this.#task) this.#turn();
      this.#held = true;
    }
    if (!this.#stands && next > (this.#target ?? Infinity)) this.#reach();
    return this.#stands;
  }

  /** Looks at the run as it is drawn now: the reader may have moved it by steps. */
  see(): void {
    if (this.moving) return;
    const { cursor: { branch, position }, playing, atEnd } = this.#lab;
    if (this.#task) return void this.#check(this.#task);
    if (branch !== WAY) return;
    if (this.#stands && position > this.#spot) this.#phase = this.#isTold ? "after" : "plays";
    const target = this.#target;
    if (this.#stands || target === null) return;
    // While it plays, what is told at the target is read first.
    if (position > target || (!playing && (position === target || atEnd))) this.#reach();
  }

  /** Lets time go on; if it does already, jumps to the next words. A task is left undone. */
  goOn(): void {
    if (this.#task) return void this.goTo(this.#at + 1);
    if (!this.#stands) return this.#reach();
    this.#turn();
    if (!this.#stands) void this.#seek();
  }

  /** Runs through what the reader has set going, until the task is done or its time is over. */
  async hurry(): Promise<void> {
    const [lab, task, { deeds }] = [this.#lab, this.#task, this.#lab];
    if (!task) return;
    const end = (lab.picture?.at_us ?? 0) + HURRY_US;
    const isLeftAlone = (): boolean => this.#task === task && lab.deeds === deeds && !this.moving;
    for (let steps = 0; steps < HURRY_STEPS && (lab.picture?.at_us ?? end) < end; steps += 1) {
      if (await lab.check(task.predicate, lab.cursor) || !isLeftAlone() || !await lab.stepForward()) break;
    }
    if (!isLeftAlone()) return;
    // The next act lets it go on.
    lab.play();
    lab.wait("question", true);
    await this.#check(task);
  }

  /** To the words before these. */
  goBack(): Promise<void> {
    return this.goTo(this.#phase === "reads" && !this.#practice ? Math.max(0, this.#at - 1) : this.#at);
  }

  goTo(at: number): Promise<void> {
    this.#practice = null;
    this.#arrive(at);
    return this.#seek();
  }

  /** An answer; time goes on to show what is right. */
  say(key: string): void {
    if (this.part?.is !== "question" || this.#isTold || this.#said !== null) return;
    this.#said = key;
    this.#phase = "plays";
    void this.#seek();
  }

  hint(): void { this.#hints += 1; }

  /** Does what the task asks for, as the script does. */
  show(): void {
    if (!this.#task) return;
    this.#phase = "plays";
    void this.#seek();
  }

  /** Back to its way, where one left it; a task begins anew. */
  resume(): Promise<void> {
    return this.#stands ? this.#seek() : this.#move(async () => { await this.#lab.switchBranch(WAY); });
  }

  /** Opens the situation of a seed. */
  practise(seed: number): Promise<void> {
    return this.#move(async () => {
      const practice = practiceOf(this.#plan.practice, seed);
      const question = await openPractice(this.#lab, practice);
      this.#hasWay = false;
      this.#run = this.#lab.runs;
      if (!question) return;
      await this.#lab.beside(WAY);
      this.#practice = { seed, drawn: practice.drawn, question };
      this.#arrive(this.parts.length - 1);
      await this.#ask();
    });
  }

  #arrive(at: number): void {
    this.#at = at;
    this.#phase = "reads";
    this.#said = null;
    this.#answer = null;
    this.#hints = 0;
    this.#solved = false;
  }

  /** The present words are read. */
  #turn(): void {
    const { part } = this;
    this.#phase = this.#isTold ? "after" : "plays";
    if (!part || (part.is === "question" && !this.#isTold)) return;
    if (part.is === "task" || this.#plan.skips(part.name) || this.#target === this.#spot) this.#reach();
  }

  /** On to the next words. */
  #reach(): void {
    const { part, said } = this;
    if (!part || this.#target === null) return;
    if (part.is === "mark" || this.#isTold) return void this.goTo(this.#at + 1);
    this.#phase = "why";
    void this.#seek().then(() => {
      if (this.part === part) this.#plan.onresult(part, said !== null && said === this.#answer, said);
    });
  }

  /** Brings the picture to what the words speak of. */
  #seek(): Promise<void> {
    return this.#move(async () => {
      const lab = this.#lab;
      if (!this.#practice && !this.#hasWay) {
        this.#hasWay = await lab.openWay(this.#plan.link, this.#spot);
        if (!this.#hasWay) return;
        this.#run = lab.runs;
      }
      if (lab.cursor.branch !== WAY) await lab.switchBranch(WAY);
      lab.seekPosition(this.#spot);
      if (!this.#task) return this.#ask();
      // What the script does next must not do it for the reader.
      await lab.leaveWay();
      // Where nothing happens by itself, only an act begins a branch.
      if (lab.cursor.branch === WAY) await lab.act("wait 1us");
      lab.nameBranch(lab.cursor.branch, this.#plan.own());
    });
  }

  /** One after the other. Afterwards it plays, as far as `holds` lets it; a task waits for the first act. */
  #move(move: () => Promise<void>): Promise<void> {
    const lab = this.#lab;
    this.#moves += 1;
    lab.pause();
    this.#last = this.#last.then(move).finally(() => {
      this.#moves -= 1;
      if (this.moving) return;
      this.#held = false;
      // What was told last is not read once more.
      lab.pause();
      lab.play();
      if (this.#task) lab.wait("question", true);
    });
    return this.#last;
  }

  async #ask(): Promise<void> {
    const { part } = this;
    if (part?.is !== "question" || this.#answer !== null) return;
    const answer = await this.#lab.predict(part.line, { branch: WAY, position: part.position });
    if (this.part === part) this.#answer = answer;
  }

  async #check(task: Task): Promise<void> {
    const { branch, position } = this.#lab.cursor;
    const place = `${this.#run} ${branch} ${position}`;
    if (branch === WAY || this.#checks || place === this.#checked) return;
    this.#checks = true;
    this.#checked = place;
    const holds = await this.#lab.check(task.predicate, { branch, position });
    this.#checks = false;
    // The run may have gone on meanwhile.
    if (!holds || this.#task !== task) return this.see();
    this.#solved = true;
    this.#phase = "why";
    this.#lab.wait("question", true);
    this.#plan.onresult(task, true, null);
  }
}
