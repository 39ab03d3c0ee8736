// Decides what playback does next: a beat, a fast-forward, or the last steps before it rests.
import { type Beat, SETTLED_US, TOGETHER_US } from "../../record/beats";
import type { BranchRecord } from "../../record/branch-record";
import { AHEAD_STEPS, AHEAD_US, hasScheduledChange, QUIET_US } from "../playback-speed";
import type { Excerpt } from "./excerpt";
import { planBeat, planFastForward, planPass, type Style } from "./plan-beat";
import type { Instant, Stretch } from "./stretch";

/** Fewer repeated beats in a row are played like any others. */
const REPETITIONS_MIN = 3;

export type Outlook = {
  record: BranchRecord;
  /** True if the record has all steps that there will be. */
  isFinished: boolean;
  /** The end of the steps that a script has prepared. */
  preparedEnd: number;
  /** The simulated time at which the user last started playback. */
  started_us: number;
};

/** `unknown`: the simulator must first look further ahead. `calm`: nothing is left to show. */
export function nextStretches(
  outlook: Outlook,
  from: Instant,
  style: Style,
): Stretch[] | "unknown" | "calm" {
  const { record, isFinished } = outlook;
  const last = record.length - 1;
  const knows = (until_us: number): boolean => isFinished || record.timeAt(last) > until_us;
  const isFarAhead = last - from.position >= AHEAD_STEPS;
  const hasPlan = (position: number): boolean =>
    position < outlook.preparedEnd || hasScheduledChange(record, position);
  const news_us = Math.max(outlook.started_us, lastNews(record, from.position));

  const beat = decisionAfter(record, from.position);
  if (beat) {
    if (!knows(beat.at_us + TOGETHER_US)) return "unknown";
    if (!beat.isRepeated) return planBeat(record, from, beat, style);
    // Hosts that fail again and again would never let playback rest.
    if (from.at_us - news_us > QUIET_US && !hasPlan(from.position)) return "calm";
    if (!knows(beat.at_us + AHEAD_US) && !isFarAhead) return "unknown";

    const repeated = repetitionsFrom(record, beat).filter(({ at_us }) =>
      knows(at_us + TOGETHER_US),
    );
    return planRepetitions(repeated) ?? planBeat(record, from, beat, style);
  }

  const settled_us = (record.beat(last)?.at_us ?? 0) + SETTLED_US;
  if (!isFinished && hasPlan(last)) {
    if (!isFarAhead) return "unknown";
    return planPass(record, from, { position: last, at_us: record.timeAt(last) }, style);
  }
  if (!knows(settled_us + QUIET_US)) return "unknown";

  const hasNewEnding = record.ending(last)?.id !== record.ending(from.position)?.id;
  const position = Math.max(
    record.timeMap(false).positionAt(settled_us),
    hasNewEnding ? record.lastChange("endings", last) : 0,
    Math.min(last, outlook.preparedEnd),
  );
  const at_us = Math.max(record.timeAt(position), Math.min(settled_us, record.timeAt(last)));
  const stretches = planPass(record, from, { position, at_us }, style);
  return stretches.length > 0 ? stretches : "calm";
}

/** Like `nextStretches`, within an excerpt. Returns none at its end. */
export function nextStretchesIn(record: BranchRecord, excerpt: Excerpt, from: Instant): Stretch[] {
  const beats = excerpt.beats.filter(({ position }) => position > from.position);
  const [beat] = beats;
  if (!beat) {
    const end = { position: excerpt.to, at_us: record.timeAt(excerpt.to) };
    return planPass(record, from, end, excerpt);
  }

  const news = beats.findIndex(({ isRepeated }) => !isRepeated);
  const repeated = news < 0 ? beats : beats.slice(0, news);
  return planRepetitions(repeated) ?? planBeat(record, from, beat, excerpt);
}

/** Returns null unless the transcript counts these beats, instead of telling them. */
function planRepetitions(beats: readonly Beat[]): Stretch[] | null {
  const [first] = beats;
  if (first?.line?.kind !== "repetition" || beats.length < REPETITIONS_MIN) return null;
  return planFastForward(first, beats, first.line.since);
}

/** The next beat that is not a wait. */
function decisionAfter(record: BranchRecord, position: number): Beat | undefined {
  let beat = record.beatAfter(position);
  while (beat?.kind === "wait") beat = record.beatAfter(beat.position);
  return beat;
}

function repetitionsFrom(record: BranchRecord, first: Beat): Beat[] {
  const beats = [];
  let beat: Beat | undefined = first;
  for (; beat?.isRepeated; beat = decisionAfter(record, beat.position)) beats.push(beat);
  return beats;
}

/** The time of the last beat that was no repetition. Only the last `QUIET_US` matter. */
function lastNews(record: BranchRecord, position: number): number {
  const limit_us = record.timeAt(position) - QUIET_US;
  let beat = record.beat(position);
  while (beat?.isRepeated && beat.at_us >= limit_us) beat = record.beat(beat.position - 1);
  return beat?.at_us ?? 0;
}
