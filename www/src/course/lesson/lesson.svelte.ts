// The state of an open lesson: the current step, the user's answer or attempt, and the result.
//
// The lesson's files contain no answers. The simulator answers a question by running a copy ahead.
import { untrack } from "svelte";

import type { LabWith } from "../../engine/model/api";
import { TaskAttempt, judge, type SavedAttempt } from "./task-attempt.svelte";
import { showsTimers } from "./directives";
import type { HiddenText } from "./hidden-texts";
import { hostNamed } from "./introduced-parts";
import { type Setting, settingAt } from "./layout";
import { ClipPlayer } from "./clip-player.svelte";
import { openAfter, type OpenPractice, openPractice, replyFor } from "./generate-problem";
import { pickSeed, recordSeed } from "./problem-seeds";
import { drawnProse, type Prose } from "./prose";
import { END, LESSON_BRANCH, type LessonContent, PRACTICE } from "./steps";
import type { Question, Step, Task } from "./steps";
import { type Passage, type Reply, replyOf, type Section, sectionOf } from "./parse-text";
import { variantOf } from "./show-me-run";

export type OnResult = (step: Question | Task, correct: boolean, choice: string | null) => void;

/** What the course knows of the user's earlier answers in a lesson. */
export type LessonRecord = {
  /** `choice` is empty after a correct answer. */
  resultOf: (step: string) => { choice: string } | undefined;
  solutionOf: (task: string) => SavedAttempt | null;
  /** Called when the user has answered, or has skipped what was answered before. */
  update: () => void;
};

export class Lesson {
  readonly content: LessonContent;
  readonly player: ClipPlayer;
  readonly #lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">;
  readonly #onresult: OnResult;
  /** Undefined outside the course. */
  readonly #record: LessonRecord | undefined;
  /** True if the current question or task had a result when it was opened. */
  #wasAnswered = $state(false);
  #at = $state(0);
  #isExplained = $state(false);
  #revealed = $state<HiddenText | null>(null);
  #showsVariant = $state(false);
  #showsMistake = $state(false);
  #practice = $state.raw<OpenPractice | null>(null);
  #attempt = $state.raw<TaskAttempt | null>(null);
  #choice = $state.raw<string | null>(null);
  #answer = $state.raw<string | null>(null);
  #withheld = $state.raw<{ choice: string | null } | null>(null);
  #isAdvancing = $state(false);
  #hasNewRun = $state(false);
  /** The setting in which the player's clip plays. */
  #clipSetting = $state.raw<Setting | null>(null);
  /** The run in the lab (null for a variant), and the lab's edit count when it was opened. */
  #opened = $state.raw<{ run: string | null; edits: number } | null>(null);
  /** The number of queued seeks. The text does not wait for them. */
  #pendingSeeks = $state(0);
  #seekQueue = Promise.resolve();
  /** Counts navigations, so that a new one cancels what remains of the one before. */
  #navigation = 0;

  constructor(
    lab: LabWith<"player" | "edits" | "opener" | "queries" | "select">,
    content: LessonContent,
    onresult: OnResult,
    record?: LessonRecord,
  ) {
    this.content = content;
    this.player = new ClipPlayer(lab, () => void (this.#openAttempt?.wait() ?? this.next()));
    this.#lab = lab;
    this.#onresult = onresult;
    this.#record = record;
  }

  /** The index of the current step. During practice it is the last one. */
  get at(): number {
    return this.#at;
  }
  get step(): Step {
    return this.#practice?.question ?? (this.content.steps[this.#at] as Step);
  }
  /** The step's section in the English text, which has the directives. */
  get section(): Section {
    return sectionOf(this.content.texts.en, this.step.name) as Section;
  }
  /** The English explanation, once the question or task is resolved. */
  get explanation(): Reply | undefined {
    if (!this.#isExplained) return undefined;
    if (this.#showsVariant) return this.variant;
    const draw = this.#practice?.draw;
    return draw ? replyFor(this.section, "why", this.#answer, draw) : replyOf(this.section, "why");
  }
  /** After a wrong answer, the English passage about a run in which that answer is correct. */
  get variant(): Reply | undefined {
    const { choice, explained, answer, practice } = this;
    if (!explained || practice || choice === null || choice === answer) return undefined;
    return replyOf(this.section, "show", choice);
  }
  get showsVariant(): boolean {
    return this.#showsVariant;
  }
  /** True while the feedback on a wrong answer is shown. `next` replaces it with the explanation. */
  get showsMistake(): boolean {
    return this.#showsMistake;
  }
  /** The English passage that is shown, or whose picture the feedback on a wrong answer shares. */
  get passage(): Passage {
    return this.explanation ?? this.section;
  }
  readonly setting: Setting = $derived.by(() =>
    settingAt(this.content.texts.en, this.step.name, this.explanation),
  );
  /** The typed parts of the texts, which are those of the problem during practice. */
  readonly prose: Prose = $derived.by(() => {
    const { steps, practice } = this.content.names;
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- never mutated
    if (!this.#practice) return new Map(steps);

    const picture = untrack(() => this.#lab.picture);
    const lookUp = (name: string) => (picture ? hostNamed(name, picture) : undefined);
    return drawnProse(practice, this.#practice.fill, lookUp);
  });
  /** Replaces the placeholders in a text of the open practice problem. */
  readonly fill = (text: string): string => this.#practice?.fill(text) ?? text;

  /** The setting of the picture. A replay looks like the first playback. */
  get shown(): Setting {
    return (this.player.isReviewing && this.#clipSetting) || this.setting;
  }
  get explained(): boolean {
    return this.#isExplained;
  }
  /** The hidden text of this step that the address has asked for. */
  get revealed(): HiddenText | null {
    return this.#revealed;
  }
  get practice(): OpenPractice | null {
    return this.#practice;
  }
  /** The user's attempt at the current task. Null while the solution is shown. */
  get attempt(): TaskAttempt | null {
    return this.#attempt;
  }
  /** The user's answer to the current question. */
  get choice(): string | null {
    return this.#withheld && this.step.is === "question" ? this.#withheld.choice : this.#choice;
  }
  get withholds(): boolean {
    return this.#withheld !== null;
  }
  /** The correct answer, known soon after the user has chosen. */
  get answer(): string | null {
    return this.#answer;
  }
  /** True if the user has completed the current task without the solution. */
  get solved(): boolean {
    return this.#isExplained && this.#attempt !== null;
  }
  /** True until the lab shows the position that the text describes. */
  get seeking(): boolean {
    return this.#pendingSeeks > 0;
  }
  /** True if this step has replaced the run of the step before. */
  get hasNewRun(): boolean {
    return this.#hasNewRun;
  }

  /** True if the user has answered the open question or task before. */
  get isRepeated(): boolean {
    const isOpen = this.mode === "question" || this.#openAttempt?.hasBegun === false;
    return isOpen && this.#wasAnswered;
  }

  /** The result of the current question, in the form that embeds report. */
  get answered(): { question: string; said: string; answer: string } | null {
    const { step, choice, answer } = this;
    if (choice === null || answer === null) return null;
    return { question: step.name, said: choice, answer };
  }

  /** What the user is expected to do. */
  get mode(): "reading" | "question" | "task" | "playing" | "diverged" | "finished" {
    if (this.#openAttempt) return "task";
    if (this.#hasDiverged) return "diverged";
    if (this.#isAdvancing || this.player.busy) return "playing";
    if (this.step.is === "question" && !this.#isExplained) return "question";
    if (this.#showsVariant) return "reading";
    return this.#at === this.content.steps.length - 1 ? "finished" : "reading";
  }

  /**
   * A timer says what will happen next, so an open question shows none. The text before it shows
   * only the rings that the lesson has introduced, without their effects.
   */
  get timers(): "all" | "rings" | "none" {
    const { step } = this;
    const next = this.content.steps[this.#at + 1];
    if (step.is !== "mark" && !this.#isExplained) {
      if (step.is === "task" || (this.#isAdvancing && showsTimers(this.shown.parts))) return "all";
      if (!this.#isAdvancing) return this.player.isReviewing ? this.#introducedTimers : "none";
    }
    return next?.is === "question" && next.run === step.run ? this.#introducedTimers : "all";
  }

  get #introducedTimers(): "rings" | "none" {
    return showsTimers(this.shown.parts) ? "rings" : "none";
  }

  /** True if the user has changed the run outside a task. */
  get #hasDiverged(): boolean {
    return !this.seeking && this.#opened !== null && this.#opened.edits !== this.#lab.editCount;
  }

  /** True if the user's answer is wrong, and the text has feedback on it. */
  get #hasFeedback(): boolean {
    const { choice, answer, section, practice } = this;
    if (choice === null || choice === answer) return false;
    return replyFor(section, "if", choice, practice?.draw) !== undefined;
  }

  get #openAttempt(): TaskAttempt | null {
    return this.#isExplained ? null : this.#attempt;
  }

  /** The position that the current text describes. */
  get #position(): number {
    const { step } = this;
    return step.is === "question" && this.#isExplained ? step.known : step.position;
  }

  /** Where the open run plays to: the next text or, after `@play`, its end. Null if it does not. */
  get #target(): number | null {
    const { step } = this;
    if (step.is === "question" && !this.#isExplained)
      return this.#withheld ? step.position : step.known;
    const next = this.content.steps[this.#at + 1];
    if (this.#attempt || this.#showsVariant) return null;
    if (next?.run !== step.run) {
      return (this.passage.plays && this.content.runs.get(step.run)?.steps) || null;
    }
    // The closing text has no picture, so only a plain step plays on to it.
    return next.name === END && step.is === "task" ? null : next.position;
  }

  /** Makes the first question the end: its choice can change, and the run never reveals the answer. */
  withhold(choice: string | null): void {
    this.#withheld = { choice };
  }

  /** Asks the current question, or sets the current task, as if it were new. */
  answerAgain(): Promise<void> {
    const opening = this.goTo(this.#at, null);
    this.#wasAnswered = false;
    return opening;
  }

  /** Goes to the next step that is not answered. A lesson that has none left shows its last result. */
  async skipAnswered(): Promise<void> {
    this.#record?.update();
    const { steps } = this.content;
    const isNew = ({ name }: Step, at: number): boolean =>
      at > this.#at && !this.#record?.resultOf(name);
    const index = steps.findIndex(isNew);
    if (index >= 0) return this.goTo(index);

    await this.goTo(steps.length - 1, null);
    return this.step.is === "task" ? this.showSolution() : this.next();
  }

  /** Follows the lab, in which the user may have acted or stepped. */
  sync(): void {
    if (this.seeking) return;
    const attempt = this.#openAttempt;
    if (attempt?.outcome?.is === "solved") return this.#explain(true);
    if (attempt) return void attempt.sync();
    if (this.#hasDiverged) {
      if (this.player.busy) this.player.cancel();
      return this.#lab.player.setDriver(null);
    }
    const target = this.#target;
    const { position } = this.#lab.cursor;
    if (this.mode === "playing" || target === null || position <= target) return;
    void this.next();
  }

  /** Plays on to the next text, or jumps there if the run is playing. An open task is skipped. */
  async next(): Promise<void> {
    if (this.#openAttempt) return this.goTo(this.#at + 1);
    if (this.#hasDiverged) return this.resume();
    if (this.player.busy) return this.player.finish();
    if (this.#showsMistake) return this.#leaveMistake();
    if (this.#isAdvancing || this.mode === "finished") return;
    if (this.#showsVariant) return this.resume();

    this.player.finish();
    const isQuestion = this.mode === "question";
    if (isQuestion && this.#withheld) return this.#lab.player.seekPosition(this.step.position);

    const isCurrent = this.#navigate();
    this.#isAdvancing = true;
    await this.#seekQueue;
    if (!isCurrent()) return;
    const target = this.#target;
    await Promise.all([
      isQuestion ? this.#computeAnswer(isCurrent) : null,
      target === null ? null : this.#play(target),
    ]);
    if (!isCurrent()) return;

    this.#isAdvancing = false;
    if (this.#hasDiverged) return;
    if (!isQuestion) return this.goTo(this.#at + 1);
    if (this.#answer !== null) this.#explain(this.#choice === this.#answer);
  }

  /** Returns to the previous text, as the user has left it. */
  async back(): Promise<void> {
    if (this.#showsVariant) return this.resume();
    const isAtStart = !this.#isExplained && !this.#isAdvancing && !this.#practice;
    const staysSolved = this.solved && this.#record !== undefined;
    if (!isAtStart && !staysSolved) return this.answerAgain();

    const opening = this.goTo(Math.max(0, this.#at - 1));
    const result = this.#record?.resultOf(this.step.name);
    await Promise.all([opening, result && this.restoreAnswer(result.choice)]);
  }

  /** Shows a step. A task continues the `saved` attempt, or by default the one that solved it. */
  goTo(index: number, saved?: SavedAttempt | null): Promise<void> {
    const previous = this.#opened?.run ?? (this.#attempt && this.step.run);
    const isNext = index === this.#at + 1;
    this.#reset(Math.min(index, this.content.steps.length - 1), null);
    const { step, section, setting } = this;
    this.#hasNewRun = isNext && previous !== null && previous !== step.run;
    this.#wasAnswered = step.is !== "mark" && this.#record?.resultOf(step.name) !== undefined;
    if (step.is !== "task") return this.resume();
    const continued = saved === undefined ? this.#record?.solutionOf(step.name) : saved;
    const attempt = new TaskAttempt(this.#lab, this.player, step, section, setting.pace);
    this.#clipSetting = setting;
    this.#attempt = attempt;
    this.#opened = null;
    return this.#enqueue(async () => {
      if (this.#attempt !== attempt) return;
      this.#opened = null;
      await attempt.start(continued);
    });
  }

  /** Shows the position that the text describes, and discards the user's changes to the run. */
  async resume(): Promise<void> {
    if (this.#practice) return this.startPractice(this.#practice.seed);
    const isCurrent = this.#navigate();
    await this.#enqueue(async () => {
      if (isCurrent()) await this.#open();
      if (isCurrent()) this.#loadLeadIn();
    });
    if (isCurrent()) this.#playAlong();
  }

  /** Records the user's answer, and plays the run to reveal the correct one. */
  async choose(key: string): Promise<void> {
    if (this.mode !== "question") return;
    if (this.#withheld) return this.withhold(key);
    this.#choice = key;
    await this.next();
  }

  /**
   * Shows the result of an earlier answer, without playing the run or reporting the result again.
   * An empty key stands for the correct answer.
   */
  async restoreAnswer(key: string | null): Promise<void> {
    if (this.step.is !== "question" || this.#isExplained || this.#withheld) return;
    const isCurrent = this.#navigate();
    await this.#enqueue(async () => {
      await this.#computeAnswer(isCurrent);
      if (!isCurrent() || this.#answer === null) return;
      this.#choice = key === "" ? this.#answer : key;
      this.#isExplained = true;
      this.#showsMistake = this.#hasFeedback;
      await this.#open();
      if (isCurrent()) this.#loadLeadIn();
    });
  }

  /** Shows a hidden text of the current step. Nothing plays, and no result is reported. */
  async reveal(text: HiddenText): Promise<void> {
    this.#revealed = text;
    if (text === "notes" || this.#isExplained) return;
    if (this.step.is === "question") return this.restoreAnswer(null);

    const task = this.#openAttempt?.task;
    if (!task || text !== "why") return;
    const isCurrent = this.#navigate();
    this.#attempt = null;
    this.#isExplained = true;
    await this.#enqueue(async () => {
      await this.#open();
      const end = isCurrent() ? await this.#endOfSolution(task) : null;
      if (end !== null && isCurrent()) this.#lab.player.seekPosition(end);
    });
  }

  /** Plays the script's solution of the open task. */
  async showSolution(): Promise<void> {
    const task = this.#openAttempt?.task;
    if (!task) return;
    const isCurrent = this.#navigate();
    this.#attempt = null;
    this.#isAdvancing = true;
    await this.#enqueue(() => this.#open());
    const end = isCurrent() ? await this.#endOfSolution(task) : null;
    if (end !== null && isCurrent()) await this.#play(end, "playBeats");
    if (!isCurrent()) return;
    this.#isAdvancing = false;
    this.#explain(false);
  }

  /** Plays the run in which the user's wrong answer is correct. `resume` returns from it. */
  async showVariant(): Promise<void> {
    const lab = this.#lab;
    const { step, variant, content } = this;
    if (!variant || step.is !== "question") return;
    const { unchanged, script } = variantOf(content.runs.get(step.run), step, variant);

    const isCurrent = this.#navigate();
    this.#showsVariant = true;
    this.#showsMistake = false;
    this.#isAdvancing = true;
    await this.#enqueue(async () => {
      if (!isCurrent()) return;
      this.#opened = null;
      const position = await openAfter(lab, unchanged, script);
      if (position !== null) this.#opened = { run: null, edits: lab.editCount };
    });
    if (!isCurrent()) return;
    if (!this.#opened) return this.resume();

    this.#isAdvancing = false;
    this.#clipSetting = this.setting;
    await this.player.play(lab.preparedSteps, this.setting.pace);
  }

  /** Opens a practice question: the one for a seed, or one that the user has not had yet. */
  startPractice(seed?: number): Promise<void> {
    const { practice: file, texts } = this.content;
    if (file === null) return this.goTo(this.content.steps.length - 1);
    const isCurrent = this.#navigate();
    return this.#enqueue(async () => {
      if (!isCurrent()) return;
      this.#opened = null;
      const practice = await openPractice(this.#lab, file, seed ?? (await pickSeed(file)), texts);
      if (!practice || !isCurrent()) return;
      recordSeed(file, practice.seed);
      this.#reset(this.content.steps.length - 1, practice);
      this.#opened = { run: PRACTICE, edits: this.#lab.editCount };
    });
  }

  /** Returns the playback to the lab. Resolves when the lesson can no longer open a run in it. */
  close(): Promise<void> {
    this.#navigate();
    this.#attempt = null;
    this.player.detach();
    return this.#seekQueue;
  }

  /** Cancels what is in progress. Returns a test that is true until the next navigation. */
  #navigate(): () => boolean {
    if (this.#isAdvancing && !this.#isExplained && !this.#practice) this.#reportInterrupted();
    const navigation = ++this.#navigation;
    this.#isAdvancing = false;
    this.#showsVariant = false;
    this.#attempt?.stop();
    this.player.cancel();
    this.player.attach();
    return () => navigation === this.#navigation;
  }

  #reset(index: number, practice: OpenPractice | null): void {
    this.#navigate();
    if (index !== this.#at + 1) this.player.unload();
    this.#at = index;
    this.#practice = practice;
    this.#attempt = null;
    this.#wasAnswered = false;
    this.#isExplained = false;
    this.#revealed = null;
    this.#showsMistake = false;
    this.#hasNewRun = false;
    this.#choice = null;
    this.#answer = null;
  }

  #explain(isCorrect: boolean): void {
    const { step } = this;
    this.#isExplained = true;
    this.#showsMistake = this.#hasFeedback;
    this.#hasNewRun = false;
    this.#lab.select(null);
    if (step.is !== "mark") this.#report(step, isCorrect);
    this.#playAlong();
  }

  #report(step: Question | Task, isCorrect: boolean): void {
    this.#onresult(step, isCorrect, this.#choice);
    const isSkipped = step.is === "question" && this.#choice === null;
    const isRestored = this.#wasAnswered && this.solved;
    if (!this.#practice && !isSkipped && !isRestored) this.#record?.update();
  }

  /** A prediction counts even if the user leaves before its run has played, or has even loaded. */
  #reportInterrupted(): void {
    const { step, choice, answer } = this;
    if (step.is !== "question") return;
    if (answer !== null) return this.#report(step, choice === answer);
    if (choice === null) return;

    void this.#enqueue(async () => {
      if (!(await this.#openRun(step.run, step.position))) return;
      const correctChoice = await this.#predict(step);
      if (correctChoice === null) return;
      this.#onresult(step, choice === correctChoice, choice);
      this.#record?.update();
    });
  }

  #leaveMistake(): void {
    this.player.finish();
    this.#showsMistake = false;
    this.#playAlong();
  }

  /** Starts playing if the text describes what happens next. */
  #playAlong(): void {
    if (this.#showsMistake) return;
    const target = this.#target;
    if (this.passage.plays && this.mode === "reading" && target !== null) void this.#play(target);
  }

  #play(target: number, how: "play" | "playBeats" = "play"): Promise<boolean> {
    const lab = this.#lab;
    if (lab.cursor.position < this.#position) lab.player.seekPosition(this.#position);
    if (lab.cursor.position > target) lab.player.seekPosition(target);
    const { view, figure, pace } = this.setting;
    if (view === "none" && figure === null) lab.player.seekPosition(target);
    if (lab.cursor.position < target) this.#clipSetting = this.setting;
    return this.player[how](target, pace);
  }

  /** Offers for review what has happened since the previous text, however this one was reached. */
  #loadLeadIn(): void {
    const { step, content } = this;
    const { en } = this.content.texts;
    const previous = content.steps[this.#at - 1];
    if (this.#isExplained) {
      if (step.is !== "question") return;
      this.#clipSetting = settingAt(en, step.name);
      return this.player.load(step.position, step.known, this.#clipSetting.pace);
    }
    if (previous?.run !== step.run || previous.is === "task") return this.player.unload();
    const setting = settingAt(en, previous.name, replyOf(sectionOf(en, previous.name), "why"));
    if (setting.view === "none" && setting.figure === null) return this.player.unload();
    this.#clipSetting = setting;
    const from = previous.is === "question" ? previous.known : previous.position;
    this.player.load(from, step.position, setting.pace);
  }

  async #open(): Promise<void> {
    if (!(await this.#openRun(this.step.run, this.#position))) return;
    this.#lab.player.seekPosition(this.#position);
    this.#lab.select(null);
  }

  /** Opens a run at a position, unless the lab has that run unchanged. Returns false on failure. */
  async #openRun(run: string, position: number): Promise<boolean> {
    const lab = this.#lab;
    if (this.#opened?.run === run && this.#opened.edits === lab.editCount) return true;

    this.#opened = null;
    const link = this.content.runs.get(run)?.link ?? "";
    if (!(await lab.opener.openPrepared(link, position))) return false;
    this.#opened = { run, edits: lab.editCount };
    return true;
  }

  #enqueue(seek: () => Promise<void>): Promise<void> {
    this.#pendingSeeks += 1;
    this.#seekQueue = this.#seekQueue.then(seek).finally(() => (this.#pendingSeeks -= 1));
    return this.#seekQueue;
  }

  async #computeAnswer(isCurrent: () => boolean): Promise<void> {
    const { step } = this;
    if (step.is !== "question") return;
    const answer = await this.#predict(step);
    if (isCurrent()) this.#answer = answer;
  }

  /** The position at which the script's solution reaches the goal. Its run must be open. */
  async #endOfSolution(task: Task): Promise<number | null> {
    const verdict = await judge(this.#lab, task, this.content.runs.get(task.run)?.steps ?? 0);
    return verdict?.position ?? null;
  }

  #predict({ line, position }: Question): Promise<string | null> {
    return this.#lab.queries.predict(line, { branch: LESSON_BRANCH, position });
  }
}
