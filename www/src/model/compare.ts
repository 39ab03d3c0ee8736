// Two branches beside each other: one axis of time for both, and what happened in only one of them.
//
// The same simulated time has the same place on both, from the fork on too. Not here: how it looks (diagram/).
import type { Frame, Narration } from "../core/types";
import type { BranchRecord, Moment } from "./record";
import { lastNotAfter, type Place, Story } from "./story";

/** Where the steps of a branch lie on an axis; a `Story` is one. */
export type Times = {
  at(position: number): number;
  place(story: number): { position: number };
  readonly end: { position: number; story: number };
};

export type Course = { record: BranchRecord; story: Story };

/** The axis of two branches that are the same up to the step `fork`, as each of them sees it. */
export function alongside(courses: readonly [Course, Course], fork: number): { times: [Times, Times]; fork: number } {
  const common = courses[0].story.fork(fork);
  const places: [number[], number[]] = [[], []];
  const next = [fork + 1, fork + 1];
  const timeOf = (one: 0 | 1): number => courses[one].record.frame(next[one] ?? 0)?.at_us ?? Infinity;
  for (;;) {
    const times = [timeOf(0), timeOf(1)] as const;
    const first = Math.min(...times);
    if (first === Infinity) break;
    // Steps of the same time lie on one place, in their order.
    let shown = false;
    for (const one of [0, 1] as const) {
      if (times[one] !== first) continue;
      const position = next[one] ?? 0;
      shown ||= courses[one].story.stopAt(position) === position;
      places[one].push(common.length);
      next[one] = position + 1;
    }
    common.append(first, shown);
  }
  const timesOf = (one: 0 | 1): Times => new Part(common, fork, places[one]);
  return { times: [timesOf(0), timesOf(1)], fork: common.at(fork) };
}

/** One branch on the common axis. */
class Part implements Times {
  readonly #common: Story;
  readonly #fork: number;
  /** The places of its own steps there. */
  readonly #own: readonly number[];

  constructor(common: Story, fork: number, own: readonly number[]) {
    this.#common = common;
    this.#fork = fork;
    this.#own = own;
  }

  at(position: number): number {
    if (position <= this.#fork) return this.#common.at(position);
    return this.#common.at(this.#own[position - this.#fork - 1] ?? this.#common.length - 1);
  }

  place(story: number): { position: number } {
    const { position } = this.#common.place(story);
    return { position: position <= this.#fork ? position : this.#fork + 1 + lastNotAfter(this.#own, position) };
  }

  get end(): { position: number; story: number } {
    const { story } = this.#common.end;
    return { position: this.place(story).position, story };
  }
}

/** Where a place between two steps of a branch lies on another axis than its own. */
export function placeOn(times: Times, story: Story, { position, fraction }: Place): number {
  const from = times.at(position);
  const next = story.stopAfter(position);
  return next === null ? from : from + fraction * (times.at(next) - from);
}

/** A moment, and the invariants that break at it. */
export type Difference = Moment & { breaks: string[] };

/**
 * The first moment after the fork that is told of one branch, or breaks an invariant there, and not at the same time in the
 * other. Null if there is none, or if the other one is not known up to there.
 */
export function onlyIn(one: BranchRecord, other: BranchRecord, fork: number, noise: boolean): Difference | null {
  const told = toldOnlyIn(one, other, fork, noise);
  const theirs = new Set(breaksOf(other).map(({ at_us }) => at_us));
  const broke = breaksOf(one).find(({ position, at_us }) => position > fork && !theirs.has(at_us) && isKnown(other, at_us));
  if (!broke || (told && told.position < broke.position)) return told && { ...told, breaks: [] };
  return { position: broke.position, at_us: broke.at_us, told: broke.told, breaks: broke.broken.map(({ invariant }) => invariant) };
}

const breaksOf = (record: BranchRecord): Frame[] =>
  record.marks().flatMap(({ mark, position }) => (mark === "broken" ? record.frame(position) ?? [] : []));

const isKnown = (record: BranchRecord, at_us: number): boolean => record.closed || (record.frame(record.length - 1)?.at_us ?? 0) > at_us;

function toldOnlyIn(one: BranchRecord, other: BranchRecord, fork: number, noise: boolean): Moment | null {
  const after = ({ position }: Moment): boolean => position > fork;
  const theirs = other.momentsBetween(fork, other.length - 1, noise).filter(after);
  let at = 0;
  for (const moment of one.momentsBetween(fork, one.length - 1, noise).filter(after)) {
    while ((theirs[at]?.at_us ?? Infinity) < moment.at_us) at += 1;
    let same = false;
    for (let index = at; theirs[index]?.at_us === moment.at_us; index += 1) same ||= isSame(moment.told, theirs[index]?.told ?? []);
    if (same) continue;
    return isKnown(other, moment.at_us) ? moment : null;
  }
  return null;
}

/** The number that an event has in its run says nothing of what happened. */
const isSame = (one: readonly Narration[], other: readonly Narration[]): boolean => textOf(one) === textOf(other);
const textOf = (told: readonly Narration[]): string => JSON.stringify(told, (key, value: unknown) => (key === "seq" ? undefined : value));
