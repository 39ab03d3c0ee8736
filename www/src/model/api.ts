// What components see of the lab: its state and its acts. The class behind it is `Lab` in
// lab.svelte.ts; every member here is reactive there. Components know this file and picture.ts,
// never the worker.
import type { MessageFrame, Frame, Host, TimelineMark, Problem, Request } from "../core/types";
import type { Cursor, Picture, Selection } from "./picture";
import type { Arrival, BranchRecord, Moment } from "./record";
import type { Outage, PhaseSpan } from "./phases";
import type { Position } from "./run";
import type { Fold, Story } from "./story";

export type { Fold, Outage, PhaseSpan };

/** How far the core has come. */
export type Status = "loading" | "ready" | "failed";

/** Bytes of the core that have arrived; `total` is null if the host does not say. */
export type Loading = { loaded: number; total: number | null };

/** One branch, as a lane under the scrubber. Times are story milliseconds. */
export type Lane = {
  id: number;
  /** The branch that it left and where; null for the first one. */
  parent: { branch: number; position: number; story: number } | null;
  /** What begins it: the step in the words of the core ("crash 3"); empty if nothing was done, null for the first one. */
  step: string | null;
  /** The message that this step was done to, if it is known. */
  message: MessageFrame | null;
  /** The action that was undone, in script syntax, if the branch was created by Undo. */
  undone: string | null;
  /** Given by the reader, else null. */
  name: string | null;
  /** Steps from the beginning of the run to its end. */
  length: number;
  /** How far the reader has seen it, in steps. */
  seen: number;
  current: boolean;
};

/** A mark on the time axis, and the step that made it. */
export type MarkAt = { story: number; position: number; mark: TimelineMark; frame: Frame | null };

/** Which steps a step button skips: only those of one server, or all up to a chapter mark. */
export type StepBy = { server?: number; chapter?: boolean };

/** What time stands still for: a message that is chosen, or held, a fault that is chosen, a question, or something that covers the page. */
export type Wait = "message" | "held" | "fault" | "question" | "page";

/**
 * What was refused; `link`: an address that leads to no run; `trace`: one whose run goes otherwise with this core; `told`:
 * in the reader's words already.
 */
export type Refusal = { kind: Problem["kind"] | "link" | "trace" | "told"; message: string; line?: number };

/** A file that was asked for. */
export type Export = { name: string; type: string; text: string };

export interface LabApi {
  readonly status: Status;
  /** Why it is "failed". */
  readonly failure: string | null;
  /** If the core failed in the middle of a run: the requests that make this run again. Else null. */
  readonly journal: readonly Request[] | null;
  readonly loading: Loading;
  /** True while the worker has been busy with one request for more than 150 ms. */
  readonly working: boolean;
  /** The last request that was refused; stays until dismissed or until the next success. */
  readonly problem: Refusal | null;
  dismiss(): void;
  /** For what is no run, and never comes to the core. */
  refuse(message: string): void;

  /** null until something is open. */
  readonly picture: Picture | null;
  readonly cursor: Cursor;
  /** The newest notifications of the election that arrived at a host up to the cursor, oldest first. */
  notifications(host: Host, limit: number): Arrival[];
  /** The newest moments that were told up to the cursor, oldest first. */
  moments(limit: number): Moment[];
  /** What a step of the present branch changed; undefined if it is not known. */
  frameAt(position: number): Frame | undefined;
  /** All that is known of the present branch, seen or not, for who draws more of it than a picture. */
  readonly course: { record: BranchRecord; story: Story } | null;
  /** The same of another branch, and up to which step it is like the present one; null if it cannot be had. */
  beside(id: number): Promise<{ record: BranchRecord; fork: number } | null>;
  /** The known bugs that the servers of this run have. */
  readonly bugs: readonly string[];
  /** All branches, in the order of their beginnings. */
  readonly lanes: Lane[];
  /** Marks and folds of what the reader has seen of this branch. */
  readonly marks: MarkAt[];
  readonly folds: Fold[];
  /** The phases and outages of this branch, in order, as far as the user has seen it. */
  readonly phases: readonly PhaseSpan[];
  readonly outages: readonly Outage[];
  /** Story time at the cursor, and the end of what the reader has seen, in milliseconds. */
  readonly storyNow: number;
  readonly duration: number;
  readonly playing: boolean;
  /** True if it stopped playing by itself: nothing more happens until something is done. */
  readonly resting: boolean;
  /** True if something was just done at the cursor, and nothing plays to show what follows. */
  readonly acted: boolean;
  /** True while time stands still for something, and goes on afterwards. */
  readonly waiting: boolean;
  waitsFor(why: Wait): boolean;
  /** Stops what plays; with `false` it goes on if nothing else is waited for, unless the reader has moved time himself. */
  wait(why: Wait, on: boolean): void;
  /** Who says whether time stands still for a question before the next moment, which has this position. */
  setQuestion(holds: (next: number) => boolean): void;
  /** How long one reads what is told of a moment, in milliseconds at speed 1; the picture waits for it. */
  setReading(reading: (picture: Picture) => number): void;
  /** 0.25 to 4. */
  readonly speed: number;
  /** True if nothing lies after the cursor and the core has nothing more to do. */
  readonly atEnd: boolean;

  readonly selection: Selection;
  select(selection: Selection): void;
  /** The znode whose value the cards show: the selected one, else the scenario's. */
  readonly shownPath: string | null;
  /** Names the scenario's znode. With null, it is the one that a client last read or wrote. */
  setScenarioPath(path: string | null): void;
  showHeartbeats: boolean;
  /** True: no cosmetic motion; messages are drawn at three places. */
  readonly reducedMotion: boolean;
  setReducedMotion(on: boolean): void;

  /** Begins a run from a script's text, with lines that are done at once and cannot be undone. */
  open(script: string, acts?: readonly string[]): Promise<boolean>;
  /** Begins a run from a link (`#/lab/z1.…`). */
  openLink(link: string): Promise<boolean>;
  /** Begins with what a script does, at its start or a later position. What lies ahead is as for `openWay`. */
  openPlayed(script: string, from?: number): Promise<boolean>;
  /** Begins a run whose way is known, at a position of it. What lies ahead is not shown until one is there, and stays whatever one does. */
  openWay(link: string, from: number): Promise<boolean>;
  /** Goes on from here on a branch of its own, without what was prepared. */
  leaveWay(): Promise<boolean>;
  /** How many steps were prepared. */
  readonly way: number;
  /** Grows with every run that is opened. */
  readonly runs: number;
  /** What a `predict` line of a script comes to from a moment on; null if it cannot be said. The run does not change. */
  predict(line: string, place: Position): Promise<string | null>;
  /** Whether a predicate of a script is true at a moment. */
  check(predicate: string, place: Position): Promise<boolean>;
  /** The link of the run that was left for the present one, with all its branches; null if there was none. */
  readonly left: string | null;
  /** For a run that an earlier visit left. */
  setLeft(link: string): void;
  /** Goes back to it; the present one is then the one that was left. */
  openLeft(): Promise<boolean>;

  play(): void;
  pause(): void;
  toggle(): void;
  setSpeed(speed: number): void;
  /** Goes to the next shown moment; takes steps if there is none yet. True if it went. */
  stepForward(by?: StepBy): Promise<boolean>;
  stepBack(by?: StepBy): boolean;
  seekStory(ms: number): void;
  /** To this position of the present branch. */
  seekPosition(position: number): void;
  /** Has the present branch go on to a position; the cursor stays. False if it ends before, or that is too far. */
  reach(position: number): Promise<boolean>;
  /** Jumps to the point after which only heartbeats follow. False if the run does not settle. */
  runUntilQuiet(): Promise<boolean>;
  /** Jumps ahead by exactly this much simulated time, and pauses there. */
  advanceBy(ms: number): Promise<boolean>;
  toStart(): void;
  /** To the end of what the reader has seen. */
  toEnd(): void;
  /** To the same moment, if the branches share it; else to where it was left, or to the fork. */
  switchBranch(id: number): Promise<boolean>;
  nameBranch(id: number, name: string): void;

  /** A line of a script ("crash 3", "c1: create /a \"x\""), done at the cursor. False: see `problem`. */
  act(line: string): Promise<boolean>;
  /** Exactly this step ("hold 12a.7", "lose 12a.7", "deliver 12a.7", "release 12a"). */
  step(text: string): Promise<boolean>;
  /** Grows with every run that is opened, and every act, undo and redo. */
  readonly deeds: number;
  readonly canUndo: boolean;
  readonly canRedo: boolean;
  undo(): Promise<boolean>;
  redo(): Promise<boolean>;

  exportAs(form: "zlab" | "script" | "jsonl" | "schedule"): Promise<Export | null>;
  dispose(): void;
}
