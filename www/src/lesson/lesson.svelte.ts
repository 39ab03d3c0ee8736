// A lesson under way: which part of it one is at, what one has said, and what came of it.
//
// Time stands still at each part until the reader lets it go on. What is right is not written anywhere: a question is
// answered by the core, which runs a copy ahead, and whether a task is done is read off the state. Whoever does something
// of his own is on another branch, and finds back to where he left. Not here: words and looks (LessonCard.svelte).
import type { Milestone } from "../core/types";
import type { LabApi } from "../model/api";
import type { LessonText } from "./text";

/** Its way is the first branch of the run. */
const WAY = 0;

export type Part = { name: string; position: number } & (
  | { is: "mark" }
  | { is: "question"; line: string; known: number }
  | { is: "task"; predicate: string }
);

/** The parts that have words, in the order of the run; `length` is how many steps it has. */
export const partsOf = (milestones: readonly Milestone[], length: number, text: LessonText): Part[] => {
  const all: Part[] = [
    { name: "start", position: 0, is: "mark" }, ...milestones, { name: "end", position: length, is: "mark" },
  ];
  return all.filter(({ name }) => text.sections.some((section) => section.name === name));
};

export class Lesson {
  readonly parts: readonly Part[];
  readonly #own: () => string;
  #at = $state(0);
  /** True once time may go on from the present part. */
  #gone = $state(false);
  #held = false;
  /** What was said to each question, and what the core says. */
  #said = $state.raw<ReadonlyMap<string, string>>(new Map());
  #answers = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** The question or task that was just seen to end; why is told before anything else. */
  #over = $state.raw<Part | null>(null);
  /** True once that was told of the present question. */
  #told = false;
  #freeing: Promise<void> | null = null;
  #answered = $state.raw<{ question: string; said: string; answer: string } | null>(null);
  #hints = $state(0);
  #done = $state.raw<"done" | "shown" | null>(null);
  #checked = -1;
  #checks = false;

  /** `own` is what a branch is called on which the reader does a task. */
  constructor(parts: readonly Part[], own: () => string = () => "") {
    this.parts = parts;
    this.#own = own;
  }

  get at(): number { return this.#at; }
  get part(): Part | undefined { return this.parts[this.#at]; }
  get gone(): boolean { return this.#gone; }
  get over(): Part | null { return this.#over; }
  get hints(): number { return this.#hints; }
  /** How the task came to its end. */
  get done(): "done" | "shown" | null { return this.#done; }
  /** What was said last, and what the core says to that question. */
  get answered() { return this.#answered; }
  said(name: string): string | undefined { return this.#said.get(name); }
  answer(name: string): string | undefined { return this.#answers.get(name); }

  /** True for one who has left its way, and not because he was asked to. */
  isLeft(lab: LabApi): boolean {
    return lab.cursor.branch !== WAY && this.part?.is !== "task" && this.#over === null && this.part?.name !== "end";
  }

  /** Whether time stands still before this moment. */
  holds(lab: LabApi, next: number): boolean {
    if (lab.cursor.branch !== WAY) return false;
    this.#free(lab);
    if (!this.#gone) {
      // A second time he lets it go on by himself.
      if (this.#held) this.#turn();
      this.#held = !this.#gone;
      if (!this.#gone) return true;
    }
    return this.#reach(lab, next - 1);
  }

  /** Looks at the run as it is drawn now. */
  see(lab: LabApi): void {
    const { branch, position } = lab.cursor;
    this.#free(lab);
    if (branch === WAY && this.#gone && this.#reach(lab, position - (lab.atEnd ? 0 : 1))) {
      // Who goes by steps is one too far by now: that would give the answer away, or do the task.
      const { part } = this;
      if (part && part.is !== "mark" && part !== this.#over && position > part.position) lab.seekPosition(part.position);
    }
    if (this.part?.is === "task" && this.#done === null && branch !== WAY) void this.#check(lab, this.part.predicate);
  }

  /** On to what comes next: the next words, or time. */
  goOn(lab: LabApi): void {
    this.#turn();
    if (this.#gone) this.#play(lab);
    else this.#free(lab);
  }

  /** An answer; time goes on to show what is right. */
  async say(lab: LabApi, key: string): Promise<void> {
    const part = this.part;
    if (part?.is !== "question" || this.#gone) return;
    this.#said = new Map(this.#said).set(part.name, key);
    await this.#ask(lab, part);
    this.#answered = { question: part.name, said: key, answer: this.answer(part.name) ?? "" };
    this.goOn(lab);
  }

  hint(): void { this.#hints += 1; }

  /** Does what the task asks for, as the script does. */
  async show(lab: LabApi): Promise<void> {
    const { part } = this;
    if (part?.is !== "task") return;
    this.#done = "shown";
    await this.#freeing;
    await this.#back(lab, part);
    this.#gone = true;
    this.#play(lab);
  }

  /** Back to its way, where one left it. */
  async back(lab: LabApi): Promise<void> {
    await lab.switchBranch(WAY);
    lab.play();
  }

  /** To a part that one has been at. */
  async goTo(lab: LabApi, at: number): Promise<void> {
    const part = this.parts[at];
    if (!part) return;
    await this.#back(lab, part);
    this.#arrive(at);
    lab.play();
  }

  async #back(lab: LabApi, part: Part): Promise<void> {
    lab.pause();
    await lab.switchBranch(WAY);
    lab.seekPosition(part.position);
  }

  #play(lab: LabApi): void {
    this.#held = false;
    if (lab.waitsFor("question")) lab.wait("question", false);
    else lab.play();
  }

  /** A task is done in one's own way: what the script does next must not do it for the reader. */
  #free(lab: LabApi): void {
    const isOpen = this.part?.is === "task" && this.#over === null && this.#done === null;
    if (!isOpen || this.#freeing || lab.cursor.branch !== WAY) return;
    this.#freeing = lab.leaveWay().then(() => {
      this.#freeing = null;
      lab.nameBranch(lab.cursor.branch, this.#own());
      this.#held = false;
      lab.wait("question", false);
    });
  }

  /** What was over is read; else the present part is. A task waits until it is done. */
  #turn(): void {
    const { part } = this;
    if (this.#over && this.#over !== part) this.#over = null;
    else if (part?.is !== "task") {
      this.#over = null;
      this.#gone = true;
    }
  }

  /** Whether the next part lies at or before a position: then it is there. */
  #reach(lab: LabApi, position: number): boolean {
    const { part } = this;
    const next = this.parts[this.#at + 1];
    if (part?.is === "question" && !this.#told && position >= part.known) {
      // Who has not answered wants to know all the same.
      if (!this.#answers.has(part.name)) void this.#ask(lab, part);
      this.#told = true;
      this.#gone = false;
      this.#held = true;
      this.#over = part;
      return true;
    }
    if (!next || position < next.position) return false;
    this.#end();
    this.#held = true;
    return true;
  }

  /** The present part is over: if there is something to be said of it, that comes first. */
  #end(): void {
    const { part } = this;
    this.#arrive(this.#at + 1);
    this.#over = part?.is === "task" ? part : null;
  }

  #arrive(at: number): void {
    this.#at = at;
    this.#gone = false;
    this.#held = false;
    this.#told = false;
    this.#over = null;
    this.#hints = 0;
    if (this.parts[at]?.is === "task") this.#done = null;
  }

  async #ask(lab: LabApi, part: Part & { is: "question" }): Promise<void> {
    const answer = await lab.predict(part.line, { branch: WAY, position: part.position });
    if (answer !== null) this.#answers = new Map(this.#answers).set(part.name, answer);
  }

  async #check(lab: LabApi, predicate: string): Promise<void> {
    const { branch, position } = lab.cursor;
    if (this.#checks || position === this.#checked) return;
    this.#checks = true;
    this.#checked = position;
    const holds = await lab.check(predicate, { branch, position });
    this.#checks = false;
    if (!holds || this.#done !== null || this.part?.is !== "task") return;
    this.#done = "done";
    this.#end();
  }
}
