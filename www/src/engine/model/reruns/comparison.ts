// Compares two runs: a common time axis, their states at one time,
// and the first event that only one of them has.
import type { Frame, Narration } from "../../types";
import type { BranchRecord, NarratedStep } from "../record/branch-record";
import type { Fold, Place, TimeMap } from "../record/time-map";
import { lastNotAfter } from "../record/track";

/** The positions of a branch's steps on an axis. `TimeMap` implements it. */
export type Times = {
  at(position: number): number;
  place(display_ms: number): { position: number };
  readonly end: { position: number; display_ms: number };
};

/** Both runs at one simulated time. */
export type SharedInstant = {
  at_us: number;
  /** Its place on the common axis. */
  display_ms: number;
  /** The step that is in effect in each run. */
  positions: [number, number];
  /** True if the instant precedes the cursor, because the other run is not known any further. */
  isCutShort: boolean;
};

/** The current branch and another run, which share their steps up to position `fork`. */
export class Comparison {
  readonly records: readonly [BranchRecord, BranchRecord];
  readonly times: readonly [Times, Times];
  /** For each run, the first event that the other lacks at that time. */
  readonly differences: readonly [Difference | null, Difference | null];
  readonly #timeMaps: readonly [TimeMap, TimeMap];
  readonly #common: TimeMap;

  /** With `ignoresStartup`, the steps at time 0 are not reported as differences. */
  constructor(
    records: readonly [BranchRecord, BranchRecord],
    fork: number,
    { heartbeats = false, ignoresStartup = false } = {},
  ) {
    const [own, other] = records;
    this.records = records;
    this.#timeMaps = [own.timeMap(heartbeats), other.timeMap(heartbeats)];
    ({ common: this.#common, times: this.times } = alongside(records, this.#timeMaps, fork));
    const startup = Math.min(...this.#timeMaps.map((timeMap) => timeMap.positionAt(0)));
    const from = ignoresStartup ? Math.max(fork, startup) : fork;
    // A heartbeat that is not loaded must not count as a difference.
    const routine = heartbeats && !records.some((record) => record.lacksSteps(from, Infinity));
    this.differences = [onlyIn(own, other, from, routine), onlyIn(other, own, from, routine)];
  }

  /** The instant of a cursor on the current branch, or `until_us` if that is earlier. */
  instantAt(cursor: Place, until_us = Infinity): SharedInstant {
    const [own, other] = this.#timeMaps;
    const cursor_us = own.time(cursor);
    const at_us = Math.min(cursor_us, until_us);
    const isCutShort = at_us < cursor_us;
    const last = other.positionAt(at_us);
    if (isCutShort || at_us > own.time({ position: cursor.position, fraction: 0 })) {
      const position = isCutShort ? own.positionAt(at_us) : cursor.position;
      return {
        at_us,
        display_ms: this.displayTimeAt(at_us),
        positions: [position, last],
        isCutShort,
      };
    }
    // Steps of one instant are paired in order, and the cursor may be between two of them.
    const display_ms = placeOn(this.times[0], own, cursor);
    const paired = this.times[1].place(display_ms).position;
    const position = Math.min(last, Math.max(paired, other.positionAt(at_us - 1)));
    return { at_us, display_ms, positions: [cursor.position, position], isCutShort };
  }

  /** The place of a simulated time on the common axis. */
  displayTimeAt(at_us: number): number {
    const position = Math.max(0, this.#common.positionAt(at_us));
    return this.#common.of({ position, fraction: this.#common.fractionAt(position, at_us) });
  }

  /** The cursor on the current branch for a place on the common axis. */
  placeAt(display_ms: number): Place {
    const at_us = this.#common.time(this.#common.place(display_ms));
    return this.#cursorAt(this.times[0].place(display_ms).position, at_us);
  }

  /** The cursor on the current branch at which a step of the other run has just happened. */
  placeOfOther(step: number): Place {
    const at_us = this.records[1].frame(step)?.at_us ?? 0;
    const paired = this.times[0].place(this.times[1].at(step)).position;
    const [own] = this.#timeMaps;
    const last = own.positionAt(at_us);
    const isSimultaneous = own.time({ position: paired, fraction: 0 }) === at_us;
    return this.#cursorAt(isSimultaneous ? paired : last, at_us);
  }

  folds(until: number): Fold[] {
    return this.#common.folds(until);
  }

  #cursorAt(position: number, at_us: number): Place {
    return { position, fraction: this.#timeMaps[0].fractionAt(position, at_us) };
  }
}

/** Builds a common axis, on which equal simulated times have equal places. */
function alongside(
  records: readonly [BranchRecord, BranchRecord],
  timeMaps: readonly [TimeMap, TimeMap],
  fork: number,
): { common: TimeMap; times: [Times, Times] } {
  const common = timeMaps[0].fork(fork);
  const places: [number[], number[]] = [[], []];
  const next = [fork + 1, fork + 1];
  const timeOf = (one: 0 | 1): number => {
    const position = next[one] ?? 0;
    return position < records[one].length ? records[one].timeAt(position) : Infinity;
  };
  for (;;) {
    const times = [timeOf(0), timeOf(1)] as const;
    const first = Math.min(...times);
    if (first === Infinity) break;
    // Simultaneous steps share one place on the axis.
    let shown = false;
    for (const one of [0, 1] as const) {
      if (times[one] !== first) continue;
      const position = next[one] ?? 0;
      shown ||= timeMaps[one].stopAt(position) === position;
      places[one].push(common.length);
      next[one] = position + 1;
    }
    common.append(first, shown);
  }
  const timesOf = (one: 0 | 1): Times => new BranchAxis(common, fork, places[one]);
  return { common, times: [timesOf(0), timesOf(1)] };
}

/** One branch on the common axis. */
class BranchAxis implements Times {
  readonly #common: TimeMap;
  readonly #fork: number;
  /** The axis positions of the branch's steps after the fork. */
  readonly #own: readonly number[];

  constructor(common: TimeMap, fork: number, own: readonly number[]) {
    this.#common = common;
    this.#fork = fork;
    this.#own = own;
  }

  at(position: number): number {
    if (position <= this.#fork) return this.#common.at(position);
    return this.#common.at(this.#own[position - this.#fork - 1] ?? this.#common.length - 1);
  }

  place(display_ms: number): { position: number } {
    const { position } = this.#common.place(display_ms);
    return {
      position:
        position <= this.#fork ? position : this.#fork + 1 + lastNotAfter(this.#own, position),
    };
  }

  get end(): { position: number; display_ms: number } {
    const { display_ms } = this.#common.end;
    return { position: this.place(display_ms).position, display_ms };
  }
}

/** Maps a place on a branch to another axis. */
function placeOn(times: Times, timeMap: TimeMap, { position, fraction }: Place): number {
  const from = times.at(position);
  const next = timeMap.stopAfter(position);
  return next === null ? from : from + fraction * (times.at(next) - from);
}

/** A narrated step, and the invariants that it violates. */
export type Difference = NarratedStep & { breaks: string[] };

/**
 * The first narrated or violating step after the fork that the other branch lacks at the same time,
 * without the sentences that both have. Null if there is none, or if the other branch is not
 * recorded that far.
 */
export function onlyIn(
  one: BranchRecord,
  other: BranchRecord,
  fork: number,
  noise: boolean,
): Difference | null {
  const step = narratedOnlyIn(one, other, fork, noise);
  const theirs = new Set(violatingFrames(other).map(({ at_us }) => at_us));
  const violation = violatingFrames(one).find(
    ({ position, at_us }) => position > fork && !theirs.has(at_us) && isKnown(other, at_us),
  );
  if (!violation || (step && step.position < violation.position))
    return step && { ...step, breaks: [] };
  const { position, at_us } = violation;
  const steps = other.narratedBetween(fork, other.length - 1, noise);
  return {
    position,
    at_us,
    narration: missingFrom(steps, at_us, violation.narration),
    breaks: violation.broken.map(({ invariant }) => invariant),
  };
}

const violatingFrames = (record: BranchRecord): Frame[] =>
  record
    .marks()
    .flatMap(({ mark, position }) => (mark === "broken" ? (record.frame(position) ?? []) : []));

const isKnown = (record: BranchRecord, at_us: number): boolean =>
  record.closed || (record.frame(record.length - 1)?.at_us ?? 0) > at_us;

function narratedOnlyIn(
  one: BranchRecord,
  other: BranchRecord,
  fork: number,
  noise: boolean,
): NarratedStep | null {
  const after = ({ position }: NarratedStep): boolean => position > fork;
  const theirs = other.narratedBetween(fork, other.length - 1, noise).filter(after);
  let at = 0;
  for (const step of one.narratedBetween(fork, one.length - 1, noise).filter(after)) {
    while ((theirs[at]?.at_us ?? Infinity) < step.at_us) at += 1;
    let end = at;
    while (theirs[end]?.at_us === step.at_us) end += 1;
    const narration = missingFrom(theirs.slice(at, end), step.at_us, step.narration);
    if (narration.length > 0) return isKnown(other, step.at_us) ? { ...step, narration } : null;
  }
  return null;
}

/** The items that none of the steps narrates at this time. */
function missingFrom(
  steps: readonly NarratedStep[],
  at_us: number,
  items: readonly Narration[],
): Narration[] {
  const theirs = steps.flatMap((step) => (step.at_us === at_us ? step.narration : []));
  const texts = new Set(theirs.map(textOf));
  return items.filter((item) => !texts.has(textOf(item)));
}

/** Ignores event sequence numbers, which differ between branches. */
const textOf = (item: Narration): string =>
  JSON.stringify(item, (key, value: unknown) => (key === "seq" ? undefined : value));
