// One run: what the page asks of the core, and the records that come of it.
//
// The core stands at one place at a time, so whatever is asked is asked one after the other. Not
// here: what is on the screen, and when more is wanted (lab.svelte.ts).
import { type Client, Refused } from "../core/client";
import type { Done, Frame, Request, Source } from "../core/types";
import { Branches } from "./branches";
import type { Cursor } from "./picture";
import { AHEAD_US, CHUNK_STEPS } from "./player";
import { BranchRecord } from "./record";
import type { Place } from "./story";

/** A moment of a branch. */
export type Position = { branch: number; position: number };

/** Something the reader does: a line of a script, or exactly one step. */
export type Doing = { line: string } | { step: string };
/** More in one answer take longer each: they are all in memory several times. */
const FRAMES_AT_ONCE = 2_000;
/** The other requests only look. */
const CHANGES: readonly Request["do"][] = ["open", "advance", "step", "act", "seek"];

/**
 * `way`: a run that somebody has prepared to be gone along from a position; the reader has seen none of it yet. `played`: a
 * script as such a way.
 */
export type Opening = { script: string } | { zlab: string } | { way: string; from: number } | { played: string; from: number };

const requestOf = (from: Opening): Source => {
  if ("way" in from) return { link: from.way };
  if ("played" in from) return { played: from.played };
  return "zlab" in from ? { link: from.zlab } : from;
};

export class Run {
  readonly #client: Client;
  #branches = new Branches();
  #core: { branch: number; position: number } | null = null;
  /** Branches at whose end the core has nothing to do. */
  #finished = new Set<number>();
  #bugs: readonly string[] = [];
  /** So many steps of the first branch are a way that was prepared. */
  #way = 0;
  #journal: Request[] = [];
  #last: Promise<unknown> = Promise.resolve();

  constructor(client: Client) {
    this.#client = client;
  }

  get branches(): Branches {
    return this.#branches;
  }

  get way(): number {
    return this.#way;
  }

  /** The known bugs that the servers of this run have. */
  get bugs(): readonly string[] {
    return this.#bugs;
  }

  /** All requests that have made the run what it is. */
  get journal(): readonly Request[] {
    return this.#journal;
  }

  /** True if the core has nothing more to do at the end of a branch. */
  finished(branch: number): boolean {
    return this.#finished.has(branch);
  }

  /**
   * Begins another run; the one before is gone. `same` is false if its trace has become another. Just before,
   * `replace` is called: with the present moment, and nothing else, of a run that takes long to be read.
   */
  open(from: Opening, replace: (moment: BranchRecord | null) => void): Promise<{ cursor: Cursor; same: boolean }> {
    return this.#serial(async () => {
      const done = await this.#ask({ do: "open", ...requestOf(from) });
      const way = "way" in from || "played" in from;
      const branches = new Branches();
      const { branch } = done.view;
      const position = "played" in from ? Math.min(from.from, done.view.length) : done.view.position;
      branches.update(done.view.branches);
      const [first, present] = done.frames;
      replace(present && position > FRAMES_AT_ONCE && !way ? recordOf(present) : null);
      const record = branches.begin(branch, first ? [first] : [], "zlab" in from);
      this.#branches = branches;
      this.#bugs = done.view.bugs;
      while (record.length <= position) await this.#catchUp(branch, record, position);
      this.#finished.clear();
      this.#way = way ? done.view.length : 0;
      const at = "way" in from ? Math.min(from.from, position) : position;
      // Nobody has written down what becomes of a script.
      return { cursor: { branch, position: at, fraction: 0 }, same: "played" in from || done.value !== false };
    });
  }

  /** Extends a branch at its end. False if nothing came, and nothing ever will. */
  more(branch: number, until_us: number, max_steps: number): Promise<boolean> {
    return this.#serial(async () => {
      const record = this.#branches.record(branch);
      if (!record || this.#finished.has(branch)) return false;
      const end = record.length - 1;
      if (end < this.#branches.length(branch)) return this.#catchUp(branch, record);
      await this.#goTo(branch, end);
      try {
        let done: Done | null = await this.#ask({ do: "advance", until_us, max_steps });
        if (done.view.position === end) done = await this.#next();
        if (done === null) return this.#finish(branch, record);
        this.#append(done.frames, null);
        return true;
      } catch (error) {
        // It is not asked again and again for what it refuses.
        if (error instanceof Refused) this.#finish(branch, record);
        throw error;
      }
    });
  }

  /** The core has nothing more to do there. True if that shows one moment more. */
  #finish(branch: number, record: BranchRecord): boolean {
    this.#finished.add(branch);
    return record.close();
  }

  /** Makes a branch ready to be looked at. */
  show(branch: number): Promise<boolean> {
    return this.#serial(async () => {
      const record = this.#branches.begun(branch);
      if (!record) return false;
      while (record.length <= this.#branches.length(branch)) await this.#catchUp(branch, record);
      return true;
    });
  }

  /**
   * Does something at a cursor. What comes later and was never seen goes; what was seen stays, and
   * a branch begins. Gives the place after it. Between two steps it is done at its own moment.
   */
  act(cursor: Cursor, doing: Doing, at_us?: number): Promise<Cursor> {
    return this.#serial(async () => {
      const { branch, position } = cursor;
      const record = this.#branches.record(branch);
      if (!record) throw new Error(`no branch ${branch}`);
      const lead = { plain: sinceStop(record, cursor, false), beating: sinceStop(record, cursor, true) };
      if (position >= this.#branches.seen(branch).position) await this.#forget(branch, position);
      else await this.#goTo(branch, position);
      const line = "line" in doing ? doing.line : `step ${doing.step}`;
      const done = await this.#ask({ do: "act", line, ...(at_us === undefined ? {} : { at_us }) });
      this.#append(done.frames, lead);
      this.#finished.delete(done.view.branch);
      if (done.view.position > position) {
        const after = at(done);
        // What is asked next must not take it for something that the core ran ahead.
        this.#branches.see(after.branch, after);
        return after;
      }
      // Only a rule for what comes: what was recorded goes its own way where the rule first acts.
      if (position === this.#branches.length(branch)) return cursor;
      return this.#again(cursor, "line" in doing ? doing.line : doing.step);
    });
  }

  /** A branch in which the chooser goes on from a position; the same one if there is no other. */
  without(place: Cursor): Promise<Cursor> {
    return this.#serial(async () => {
      await this.#goTo(place.branch, place.position);
      return this.#again(place, "");
    });
  }

  /** What a question of a script comes to from a place on, on a copy of the run. */
  predict(place: Position, line: string): Promise<string | null> {
    return this.#serial(async () => {
      await this.#goTo(place.branch, place.position);
      return (await this.#ask({ do: "predict", line })).answer ?? null;
    });
  }

  /** Whether something is true at a place. */
  check(place: Position, predicate: string): Promise<boolean> {
    return this.#serial(async () => {
      await this.#goTo(place.branch, place.position);
      return (await this.#ask({ do: "check", predicate })).value === true;
    });
  }

  /** The run as a text, up to a cursor; as a link with all branches, as far as they were seen. */
  exportAs(cursor: Cursor, form: "zlab" | "script" | "jsonl" | "schedule"): Promise<string> {
    return this.#serial(async () => {
      const cut = form === "zlab" ? await this.#hideUnseen() : [];
      await this.#goTo(cursor.branch, cursor.position);
      const { data } = await this.#ask({ do: "export", as: form });
      for (const { branch, steps } of cut) await this.#restore(branch, steps);
      if (data === undefined) throw new Error("the core exported nothing");
      return data;
    });
  }

  /** Has the core forget what it ran ahead, on all branches; the records keep it. */
  async #hideUnseen(): Promise<{ branch: number; steps: number }[]> {
    const cut = [];
    for (const branch of this.#branches.known) {
      // The reader may go on meanwhile.
      const { position } = this.#branches.seen(branch);
      const steps = this.#branches.length(branch) - position;
      if (steps <= 0) continue;
      await this.#forget(branch, position, false);
      if (this.#branches.length(branch) === position) cut.push({ branch, steps });
    }
    return cut;
  }

  /** Has the core take the steps again that it had to forget: the chooser picks the same ones. */
  async #restore(branch: number, steps: number): Promise<void> {
    await this.#goTo(branch, this.#branches.length(branch));
    await this.#ask({ do: "advance", until_us: Number.MAX_SAFE_INTEGER, max_steps: steps });
    this.#branches.cut(branch, this.#branches.length(branch));
  }

  /** The next part of what the core has of a branch, and the page has not. */
  async #catchUp(branch: number, record: BranchRecord, end = this.#branches.length(branch)): Promise<boolean> {
    const from = record.length - 1;
    const done = await this.#ask({ do: "frames", branch, from, to: Math.min(end, from + FRAMES_AT_ONCE) });
    record.append(done.frames);
    if (record.length - 1 === from) throw new Error(`no frame after ${from} of branch ${branch}`);
    return true;
  }

  /** Lets the chooser go on from where the core stands; the place there, perhaps on a new branch that begins for `what`. */
  async #again(place: Cursor, what: string): Promise<Cursor> {
    const until_us = (this.#branches.record(place.branch)?.frame(place.position)?.at_us ?? 0) + AHEAD_US;
    const done = await this.#ask({ do: "advance", until_us, max_steps: CHUNK_STEPS });
    this.#append(done.frames, null);
    const { branch } = done.view;
    if (branch === place.branch) return place;
    this.#branches.begunFor(branch, what);
    return { branch, position: place.position, fraction: 0 };
  }

  /** The next step, whenever it is; null if nothing can happen any more. */
  async #next(): Promise<Done | null> {
    try {
      return await this.#ask({ do: "step", count: 1 });
    } catch (error) {
      if (error instanceof Refused && error.problem.kind === "run") return null;
      throw error;
    }
  }

  async #goTo(branch: number, position: number): Promise<void> {
    if (this.#core?.branch === branch && this.#core.position === position) return;
    await this.#ask({ do: "seek", branch, position });
  }

  async #forget(branch: number, position: number, record = true): Promise<void> {
    const isKept = branch === 0 && position < this.#way;
    if (isKept || position >= this.#branches.length(branch)) return this.#goTo(branch, position);
    try {
      await this.#ask({ do: "seek", branch, position, forget: true });
    } catch (error) {
      // Another branch begins later on this one: it stays.
      if (error instanceof Refused) return this.#goTo(branch, position);
      throw error;
    }
    if (!record) return;
    this.#branches.cut(branch, position);
    this.#finished.delete(branch);
  }

  /** Frames of the branch at which the core stands now; it may be a new one. */
  #append(frames: readonly Frame[], lead: { plain: number; beating: number } | null): void {
    const record = this.#core && this.#branches.begun(this.#core.branch);
    if (!record) throw new Error("steps of an unknown branch");
    record.append(frames, lead);
  }

  async #ask(request: Request): Promise<Done> {
    const done = await this.#client.ask(request);
    this.#core = { branch: done.view.branch, position: done.view.position };
    if (request.do === "open") this.#journal = [];
    else this.#branches.update(done.view.branches);
    if (CHANGES.includes(request.do)) this.#journal.push(request);
    return done;
  }

  #serial<T>(task: () => Promise<T>): Promise<T> {
    const next = this.#last.then(task, task);
    this.#last = next.catch(() => undefined);
    return next;
  }
}

/** A moment as if it were the beginning. */
function recordOf(frame: Frame): BranchRecord {
  const record = new BranchRecord();
  record.append([{ ...frame, position: 0 }]);
  return record;
}

function at(done: Done): Cursor {
  return { branch: done.view.branch, position: done.view.position, fraction: 0 };
}

/** How long after the last stop a place is, in story time. */
function sinceStop(record: BranchRecord, place: Place, heartbeats: boolean): number {
  const story = record.story(heartbeats);
  return story.of(place) - story.at(story.stopAt(place.position));
}
