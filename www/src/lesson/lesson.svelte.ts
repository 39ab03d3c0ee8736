// The state of an open lesson: the current part, the user's answer, and the result.
//
// Playback waits at each part. The lesson's files contain no answers: the simulator answers a
// question by running a copy ahead, and checks a task's predicate against the current state.
import type { LabApi } from "../model/api";
import { LESSON_BRANCH, openPractice, type Part, type Question, type Task } from "./parts";
import { type Draw, generatePractice } from "./practice";

/**
 * A part is read and then played. A question or a task is then explained, and a question plays on
 * to the next part.
 */
export type Phase = "reading" | "playing" | "explaining" | "continuing";

export type Plan = {
  link: string;
  parts: readonly Part[];
  /** The content of `practice.txt`. */
  practice: string;
  /** Returns true if the run jumps from this part to the next instead of playing. */
  skips: (name: string) => boolean;
  /** Returns the name of the branch on which the user attempts a task. */
  taskBranchName: () => string;
  onresult: (part: Question | Task, correct: boolean, choice: string | null) => void;
};

/** Limits of one fast-forward in a task. They exceed every lesson's timeouts and elections. */
const FAST_FORWARD_US = 45_000_000;
const FAST_FORWARD_STEPS = 200;

export class Lesson {
  readonly parts: readonly Part[];
  readonly #lab: LabApi;
  readonly #plan: Plan;
  #at = $state(0);
  #phase = $state.raw<Phase>("reading");
  #practice = $state.raw<{ seed: number; draw: Draw; question: Question } | null>(null);
  #choice = $state.raw<string | null>(null);
  #answer = $state.raw<string | null>(null);
  #hints = $state(0);
  #solved = $state(false);
  #run = $state(-1);
  /** The number of queued seeks. The text does not wait for them. */
  #pendingSeeks = $state(0);
  #seekQueue = Promise.resolve();
  /** True if the lab holds the lesson's run rather than a practice run. */
  #hasLessonRun = false;
  /** True once playback has stopped here. If it moves again, the user has pressed Play. */
  #hasStopped = false;
  #isChecking = false;
  #lastChecked = "";

  constructor(lab: LabApi, plan: Plan) {
    this.parts = plan.parts;
    this.#lab = lab;
    this.#plan = plan;
  }

  /** The index of the current part. During practice it is the last one. */
  get at(): number {
    return this.#at;
  }
  get part(): Part | undefined {
    return this.#practice?.question ?? this.parts[this.#at];
  }
  get phase(): Phase {
    return this.#phase;
  }
  get practice(): { seed: number; draw: Draw } | null {
    return this.#practice;
  }
  /** The number of hints shown. */
  get hints(): number {
    return this.#hints;
  }
  /** The user's answer to the current question. */
  get choice(): string | null {
    return this.#choice;
  }
  /** The correct answer to the current question. */
  get answer(): string | null {
    return this.#answer;
  }
  /** True if the user has completed the current task without the demonstration. */
  get solved(): boolean {
    return this.#solved;
  }
  /** True until the lab shows the position that the text describes. */
  get seeking(): boolean {
    return this.#pendingSeeks > 0;
  }
  /** The value of `lab.runs` while the lab shows this lesson. */
  get run(): number {
    return this.seeking ? this.#lab.runs : this.#run;
  }
  /** True once the current question or task is resolved. */
  get explained(): boolean {
    return this.#phase === "explaining" || this.#phase === "continuing";
  }

  /** The result of the current question, in the form that embeds report. */
  get answered(): { question: string; said: string; answer: string } | null {
    const { part, choice, answer } = this;
    if (!part || choice === null || answer === null) return null;
    return { question: part.name, said: choice, answer };
  }

  /** True if the user is on another branch than the one that the current part needs. */
  get diverged(): boolean {
    if (this.seeking || this.#nextPosition === null) return false;
    const isOnLessonBranch = this.#lab.cursor.branch === LESSON_BRANCH;
    return this.#openTask ? isOnLessonBranch : !isOnLessonBranch && !this.#solved;
  }

  /** True at the end of the lesson, and once a practice question is answered. */
  get finished(): boolean {
    return this.#practice ? this.explained : this.part?.name === "end";
  }

  /** What the user is doing now. */
  get mode(): "reading" | "watching" | "task" {
    if (this.#openTask) return "task";
    return this.diverged || !(this.#isWaiting || this.finished) ? "watching" : "reading";
  }

  get #openTask(): Task | null {
    return this.part?.is === "task" && this.#phase === "reading" ? this.part : null;
  }

  get #isWaiting(): boolean {
    return this.#phase === "reading" || this.#phase === "explaining";
  }

  /** The position that the current text describes. */
  get #position(): number {
    const { part } = this;
    if (!this.explained) return part?.position ?? 0;
    return part?.is === "question" ? part.known : (this.#nextPosition ?? 0);
  }

  /** The position of the next text, or null after the last. */
  get #nextPosition(): number | null {
    const { part } = this;
    if (part?.is === "question" && !this.explained) return part.known;
    return this.parts[this.#at + 1]?.position ?? null;
  }

  /** Returns true if playback must wait before the step at position `next`. */
  shouldWait(next: number): boolean {
    if (this.seeking) return true;
    if (this.#lab.cursor.branch !== LESSON_BRANCH || next <= this.#position) return false;
    if (this.#isWaiting) {
      if (this.#hasStopped && !this.#openTask) this.#finishReading();
      this.#hasStopped = true;
    }
    if (!this.#isWaiting && next > (this.#nextPosition ?? Infinity)) this.#showNextText();
    return this.#isWaiting;
  }

  /** Follows the lab's cursor, which the user may have moved by stepping. */
  sync(): void {
    if (this.seeking) return;
    const { cursor, playing, atEnd } = this.#lab;
    if (this.#openTask) return void this.#checkTask(this.#openTask);
    if (cursor.branch !== LESSON_BRANCH) return;
    if (this.#isWaiting && cursor.position > this.#position) {
      this.#phase = this.explained ? "continuing" : "playing";
    }
    const target = this.#nextPosition;
    if (this.#isWaiting || target === null) return;
    // During playback, the caption at the target is shown first.
    const hasArrived = !playing && (cursor.position === target || atEnd);
    if (cursor.position > target || hasArrived) this.#showNextText();
  }

  /** Plays as far as `shouldWait` allows. An open task waits for the user's next action. */
  play(): void {
    this.#lab.play();
    if (this.#openTask) this.#lab.wait("question", true);
  }

  /** Continues playback, or jumps to the next text if it is playing. An open task is skipped. */
  next(): void {
    if (this.diverged) return void this.resume();
    if (this.#openTask) return void this.goTo(this.#at + 1);
    if (this.#nextPosition === null) return;
    if (!this.#isWaiting) return this.#showNextText();
    this.#finishReading();
    if (!this.#isWaiting) void this.#seek();
  }

  /** Returns to the previous text. */
  back(): Promise<void> {
    const isAtStart = this.#phase === "reading" && !this.#practice;
    return this.goTo(isAtStart ? Math.max(0, this.#at - 1) : this.#at);
  }

  goTo(index: number): Promise<void> {
    this.#practice = null;
    this.#enterPart(index);
    return this.#seek();
  }

  /** Steps through the effects of the user's actions, until the task is done or a limit is hit. */
  async fastForward(): Promise<void> {
    const lab = this.#lab;
    const task = this.#openTask;
    if (!task) return;
    const actions = lab.editCount;
    const end = (lab.picture?.at_us ?? 0) + FAST_FORWARD_US;
    const isCurrent = (): boolean =>
      this.#openTask === task && lab.editCount === actions && !this.seeking;
    for (
      let steps = 0;
      steps < FAST_FORWARD_STEPS && (lab.picture?.at_us ?? end) < end;
      steps += 1
    ) {
      if (await lab.check(task.predicate, lab.cursor)) break;
      if (!isCurrent() || !(await lab.stepForward())) break;
    }
    if (!isCurrent()) return;
    this.play();
    await this.#checkTask(task);
  }

  /** Records the user's answer, and plays the run to reveal the correct one. */
  choose(key: string): void {
    if (this.part?.is !== "question" || this.explained || this.#choice !== null) return;
    this.#choice = key;
    this.#phase = "playing";
    void this.#seek();
  }

  showHint(): void {
    this.#hints += 1;
  }

  /** Plays the script's solution of the open task. */
  showSolution(): void {
    if (!this.#openTask) return;
    this.#phase = "playing";
    void this.#seek();
  }

  /** Returns to the lesson's branch. An open task starts over. */
  resume(): Promise<void> {
    if (this.#isWaiting) return this.#seek();
    return this.#enqueue(async () => {
      await this.#lab.switchBranch(LESSON_BRANCH, { atFork: true });
    });
  }

  /** Opens the practice question for a seed. */
  startPractice(seed: number): Promise<void> {
    return this.#enqueue(async () => {
      const practice = generatePractice(this.#plan.practice, seed);
      const question = await openPractice(this.#lab, practice);
      this.#hasLessonRun = false;
      this.#run = this.#lab.runs;
      if (!question) return;
      await this.#lab.loadBranch(LESSON_BRANCH);
      this.#practice = { seed, draw: practice.draw, question };
      this.#enterPart(this.parts.length - 1);
      await this.#computeAnswer();
    });
  }

  #enterPart(index: number): void {
    this.#at = index;
    this.#phase = "reading";
    this.#choice = null;
    this.#answer = null;
    this.#hints = 0;
    this.#solved = false;
  }

  #finishReading(): void {
    const { part } = this;
    this.#phase = this.explained ? "continuing" : "playing";
    if (!part || (part.is === "question" && !this.explained)) return;
    const isThere = this.#nextPosition === this.#position;
    if (part.is === "task" || this.#plan.skips(part.name) || isThere) this.#showNextText();
  }

  #showNextText(): void {
    const { part, choice } = this;
    if (!part || this.#nextPosition === null) return;
    if (part.is === "mark" || this.explained) return void this.goTo(this.#at + 1);
    this.#phase = "explaining";
    void this.#seek().then(() => {
      if (this.part !== part) return;
      this.#plan.onresult(part, choice !== null && choice === this.#answer, choice);
    });
  }

  /** Moves the lab to the position that the current text describes. */
  #seek(): Promise<void> {
    return this.#enqueue(async () => {
      const lab = this.#lab;
      if (!this.#practice && !this.#hasLessonRun) {
        this.#hasLessonRun = await lab.openPrepared(this.#plan.link, this.#position);
        if (!this.#hasLessonRun) return;
        this.#run = lab.runs;
      }
      if (lab.cursor.branch !== LESSON_BRANCH) await lab.switchBranch(LESSON_BRANCH);
      lab.seekPosition(this.#position);
      if (!this.#openTask) return this.#computeAnswer();
      // A task gets its own branch, so that the script does not solve it.
      await lab.leavePrepared();
      // In an idle run, only an action creates a branch.
      if (lab.cursor.branch === LESSON_BRANCH) await lab.act("wait 1us");
      lab.nameBranch(lab.cursor.branch, this.#plan.taskBranchName());
    });
  }

  /** Runs seeks in order, and resumes playback after the last. */
  #enqueue(seek: () => Promise<void>): Promise<void> {
    const lab = this.#lab;
    this.#pendingSeeks += 1;
    lab.pause();
    this.#seekQueue = this.#seekQueue.then(seek).finally(() => {
      this.#pendingSeeks -= 1;
      if (this.seeking) return;
      this.#hasStopped = false;
      // Pausing discards the reading time that remains for the current caption.
      lab.pause();
      this.play();
    });
    return this.#seekQueue;
  }

  async #computeAnswer(): Promise<void> {
    const { part } = this;
    if (part?.is !== "question" || this.#answer !== null) return;
    const answer = await this.#lab.predict(part.line, {
      branch: LESSON_BRANCH,
      position: part.position,
    });
    if (this.part === part) this.#answer = answer;
  }

  async #checkTask(task: Task): Promise<void> {
    const { branch, position } = this.#lab.cursor;
    const key = `${this.#run} ${branch} ${position}`;
    if (branch === LESSON_BRANCH || this.#isChecking || key === this.#lastChecked) return;
    this.#isChecking = true;
    this.#lastChecked = key;
    const isDone = await this.#lab.check(task.predicate, { branch, position });
    this.#isChecking = false;
    // The cursor may have moved during the check.
    if (!isDone || this.#openTask !== task) return this.sync();
    this.#solved = true;
    this.#phase = "explaining";
    this.#lab.wait("question", true);
    this.#plan.onresult(task, true, null);
  }
}
