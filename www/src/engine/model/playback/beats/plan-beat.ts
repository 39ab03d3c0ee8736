// Gives the next beat its time on screen: the steps that lead to it, its causes, and its landing.
import type { MessageFrame } from "../../../types";
import { groupBy } from "../../group-by";
import type { BeatCaption } from "../../picture/beat-view";
import { type Beat, isAction, SETTLED_US, TOGETHER_US } from "../../record/beats";
import { type BranchRecord, covers, type Life } from "../../record/branch-record";
import type { Excerpt } from "./excerpt";
import { BLOCKED, HELD } from "./message-progress";
import { BEAT_BY_BEAT, type BeatPace } from "./pace";
import type { Instant, Stretch, Trip } from "./stretch";
import { plainWaitCaption, waitCaption } from "./wait-caption";

/** Further causes on one link stay dots. */
const QUEUE_MAX = 3;
/** While a message is held in free play, a wait passes in real time, so that the user can release it. */
const HELD_WAIT_MAX_MS = 10_000;
/** A shorter time passes at once, unless dots arrive in it. */
const NOTICEABLE_US = 100_000;
/** The time in which dots arrive, or in which the clock moves on to a script's next action. */
const PASS_MS = 450;
const FAST_FORWARD = { beat_ms: 80, min_ms: 1_600, max_ms: 3_000 };

/** How a run or an excerpt is played. */
export type Style = Pick<Excerpt, "beatPace" | "draws" | "hasPlainWaits"> & {
  /** True if the user can act while it plays. */
  isInteractive?: boolean;
};

const isDrawn = (flight: MessageFrame, { draws }: Style): boolean =>
  !flight.quiet && (draws?.(flight) ?? true);

/** Plans the way from an instant to the landing of the next beat. */
export function planBeat(record: BranchRecord, from: Instant, beat: Beat, style: Style): Stretch[] {
  const planner = new Planner(record, from, style);
  for (const group of hopsOf(record, from.position, beat, style)) {
    const departure = Math.max(...group.map(({ sent }) => sent));
    planner.passTo({ position: departure, at_us: record.timeAt(departure) }, beat);
    planner.hop(group, beat);
  }
  const start = record.beatStart(beat);
  planner.passTo({ position: start - 1, at_us: record.timeAt(start) }, beat);
  planner.land(beat, from.position);
  return planner.stretches;
}

/** Plans the landing of an action that has just been taken. */
export function planAction(record: BranchRecord, beat: Beat, style: Style): Stretch[] {
  const planner = new Planner(record, beat, style);
  planner.land(beat, beat.position - 1);
  return planner.stretches;
}

/** Plans a stretch in which nothing is decided. */
export function planPass(
  record: BranchRecord,
  from: Instant,
  to: Instant,
  style: Style,
): Stretch[] {
  const planner = new Planner(record, from, style);
  planner.passTo(to, null);
  return planner.stretches;
}

/** Plans a fast-forward over the beats that a line counts, from the first. `since` identifies that line. */
export function planFastForward(from: Beat, beats: readonly Beat[], since: number): Stretch[] {
  const to = beats.at(-1) ?? from;
  const { beat_ms, min_ms, max_ms } = FAST_FORWARD;
  const ms = Math.min(max_ms, Math.max(min_ms, beats.length * beat_ms));
  const caption = { interlude: { is: "fastForward", since } as const, sentences: [] };
  return [{ is: "fastForward", ms, from, to, limit: to.position, caption, trips: [] }];
}

/** The causes that have yet to arrive. Those that are in flight together travel together. */
function hopsOf(
  record: BranchRecord,
  after: number,
  { causes, position }: Beat,
  style: Style,
): Life[][] {
  const isCause = ({ flight, end, lost }: Life): boolean =>
    end !== null && end > after && !lost && isDrawn(flight, style) && causes.includes(flight.id);
  const lives = new Set([...record.around(after), ...record.sentBetween(after + 1, position)]);
  const arriving = [...lives].filter(isCause).sort((a, b) => arrivalOf(a) - arrivalOf(b));

  const hops: Life[][] = [];
  for (const life of arriving) {
    const hop = hops.at(-1);
    if (hop?.[0] && life.sent < arrivalOf(hop[0])) hop.push(life);
    else hops.push([life]);
  }
  return hops;
}

const arrivalOf = ({ end }: Life): number => end ?? Infinity;

class Planner {
  readonly stretches: Stretch[] = [];
  readonly #record: BranchRecord;
  readonly #style: Style;
  readonly #pace: BeatPace;
  #at: Instant;
  /** The causes that the caption names, to which the decision is added. */
  #causes: Pick<BeatCaption, "causes" | "areSendersDown"> | null = null;

  constructor(record: BranchRecord, { position, at_us }: Instant, style: Style) {
    this.#record = record;
    this.#style = style;
    this.#pace = style.beatPace ?? BEAT_BY_BEAT;
    this.#at = { position, at_us };
  }

  /** `next` is the beat that follows. */
  passTo(to: Instant, next: Beat | null): void {
    if (to.position <= this.#at.position && to.at_us <= this.#at.at_us) return;
    const span_us = to.at_us - this.#at.at_us;
    const isAwaited = next !== null && !isAction(next);
    if (span_us < SETTLED_US) {
      // Nothing comes between the arrival of the causes and their decision.
      const hasDots = this.#causes === null && this.#lastArrival(to.position) !== null;
      const isLong = span_us >= NOTICEABLE_US;
      const ms = isLong && isAwaited ? this.#pace.shortWait_ms : isLong || hasDots ? PASS_MS : 0;
      return this.#add({ is: "pass", ms, isSequel: this.#causes !== null }, to);
    }

    // The last messages arrive before the wait begins.
    const soon = this.#record.timeMap(false).positionAt(this.#at.at_us + NOTICEABLE_US);
    const settled = this.#lastArrival(Math.min(soon, to.position));
    if (settled !== null) {
      this.#add({ is: "pass", ms: PASS_MS }, this.#instantOf(settled));
    }

    const caption = this.#style.hasPlainWaits
      ? plainWaitCaption(span_us, next)
      : waitCaption(this.#record, this.#at.position, to.position, next);
    if (!caption) return this.#add({ is: "pass", ms: PASS_MS }, to);
    this.#causes = null;
    const realMs =
      this.#style.isInteractive && this.#isAnyHeld ? Math.min(HELD_WAIT_MAX_MS, span_us / 1000) : 0;
    this.#add({ is: "wait", ms: Math.max(this.#pace.wait_ms, realMs), caption, isTold: true }, to);
  }

  hop(lives: readonly Life[], { counter, position }: Beat): void {
    const links = groupBy(lives, ({ flight }) => `${flight.from} ${flight.to}`);
    const queues = [...links.values()];
    const { hop_ms, queue_ms, turn_ms } = this.#pace;
    const turnOf = (queue: Life[]): number =>
      queues.filter(([first]) => first?.flight.to === queue[0]?.flight.to).indexOf(queue);
    const trips = queues.flatMap((queue) =>
      queue.slice(0, QUEUE_MAX).map((life, index): Trip => {
        const start_ms = index * queue_ms + Math.min(turnOf(queue), QUEUE_MAX) * turn_ms;
        return { life, start_ms, end_ms: start_ms + hop_ms, to: 1 };
      }),
    );
    const ms = Math.max(...trips.map(({ end_ms }) => end_ms));
    const arrivals = lives.map(arrivalOf);

    const call = this.#callThatSent(lives);
    const running = this.#record.running(this.#at.position);
    const causes = {
      causes: lives.map(({ flight }) => flight),
      areSendersDown: lives.every(({ flight }) => running.get(flight.from) === false),
    };
    const caption = call ? { sentences: call.sentences } : { ...causes, sentences: [], counter };
    const isSequel = call !== undefined || this.#causes !== null;
    this.#causes = call ? null : causes;
    this.#add(
      { is: "hop", ms, caption, trips, isSequel },
      this.#instantOf(Math.min(position, Math.max(...arrivals))),
      Math.min(...arrivals) - 1,
    );
  }

  /** `after` is the last step before the beat. */
  land(beat: Beat, after: number): void {
    const { position, counter } = beat;
    const stopped = this.#stoppedMessages(beat, after);
    const trips = stopped.map((life): Trip => {
      const to = covers(life.holds, position) ? HELD : BLOCKED;
      return { life, start_ms: 0, end_ms: this.#pace.hop_ms, to };
    });
    const caption: BeatCaption = {
      causes: [],
      ...this.#causes,
      sentences: beat.sentences,
      counter,
    };

    // The decision is drawn from the start of its landing.
    this.#at = this.#instantOf(position);
    const ms = Math.max(trips.length > 0 ? this.#pace.hop_ms : 0, this.#pace.holdOf(beat));
    const isSequel = this.#causes !== null;
    this.#add(
      { is: "landing", ms, caption, trips, isSequel, isTold: beat.line !== undefined },
      this.#at,
    );
  }

  get #isAnyHeld(): boolean {
    const { position } = this.#at;
    const isHeld = ({ holds, end }: Life): boolean =>
      (end ?? Infinity) > position && covers(holds, position);
    return this.#record.around(position).some(isHeld);
  }

  /** The caption of a call already says what travels. */
  #callThatSent(lives: readonly Life[]): Beat | undefined {
    const call = this.#record.beat(this.#at.position);
    if (call?.kind !== "call" || this.stretches.some(({ caption }) => caption)) return undefined;
    const isSentByCall = ({ flight, sent }: Life): boolean =>
      flight.from === call.sentences[0]?.host &&
      Math.abs(this.#record.timeAt(sent) - call.at_us) <= TOGETHER_US;
    return lives.every(isSentByCall) ? call : undefined;
  }

  /** Votes are left out, because each server sends them to all others again and again. */
  #stoppedMessages({ position, sentences }: Beat, after: number): Life[] {
    // A blocked datagram is lost as soon as it is sent.
    const isStopped = ({ flight, end, lost, cuts, holds }: Life): boolean =>
      isDrawn(flight, this.#style) &&
      flight.family !== "election" &&
      (lost || (end ?? Infinity) > position) &&
      sentences.some(({ host }) => host === flight.from) &&
      (covers(cuts, position) || covers(holds, position));
    const isByBeat = ({ sent }: Life): boolean => this.#record.frame(sent)?.beat !== undefined;
    return this.#record
      .sentBetween(after + 1, position)
      .filter((life) => isStopped(life) && isByBeat(life));
  }

  /** The last step up to a position that delivers a visible message. */
  #lastArrival(until: number): number | null {
    const { position } = this.#at;
    const lives = [
      ...this.#record.around(position),
      ...this.#record.sentBetween(position + 1, until),
    ];
    const arrivals = lives
      .filter(({ flight, lost }) => isDrawn(flight, this.#style) && !lost)
      .map(arrivalOf)
      .filter((end) => end > position && end <= until);
    return arrivals.length > 0 ? arrivals.reduce((a, b) => Math.max(a, b)) : null;
  }

  #instantOf(position: number): Instant {
    return { position, at_us: this.#record.timeAt(position) };
  }

  #add(
    stretch: Pick<Stretch, "is" | "ms"> & Partial<Stretch>,
    wanted: Instant,
    limit = wanted.position,
  ): void {
    const from = this.#at;
    const to = {
      position: Math.max(from.position, wanted.position),
      at_us: Math.max(from.at_us, wanted.at_us),
    };
    this.stretches.push({ trips: [], ...stretch, from, to, limit });
    this.#at = to;
  }
}
