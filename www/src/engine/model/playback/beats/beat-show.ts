// Turns planned stretches into segments, which move the cursor and the messages and time the captions.
import type { MessageId } from "../../../types";
import type { BeatCaption, BeatMotion } from "../../picture/beat-view";
import { type BranchRecord, covers, type Life } from "../../record/branch-record";
import type { Plan } from "../segment-player";
import type { Excerpt } from "./excerpt";
import {
  backgroundProgress,
  departureOf,
  type Progress,
  tripProgress,
  upcomingCauses,
} from "./message-progress";
import { nextStretchesIn } from "./next-stretches";
import { BEAT_BY_BEAT, type BeatPace } from "./pace";
import { planAction } from "./plan-beat";
import { type Instant, instantAt, type Stretch } from "./stretch";

/** The shortest time for which a decision or a line stays, in ms at speed 1. */
const LANDING_MS = 600;
/** In a run that flows, the lines of one instant follow each other at this interval. */
const LINE_MS = 500;

/** Where beats are shown. */
export type BeatStage = {
  caption: BeatCaption | null;
  motion: BeatMotion | null;
  isPassing: boolean;
  /** The time that the current caption takes to read. */
  readingMs: () => number;
};

export class BeatShow {
  /** The end of the last stretch. It is more exact than the cursor. */
  at: Instant;

  readonly #record: BranchRecord;
  readonly #stage: BeatStage;
  readonly #pace: BeatPace;
  readonly #moveTo: (instant: Instant) => boolean;
  /** The time since the show began. The other three are such times. */
  #now = 0;
  #captionSince = 0;
  #readAt = 0;
  #landedAt = 0;

  /** `moveTo` moves the cursor, and returns false if playback has stopped on the way. */
  constructor(
    record: BranchRecord,
    stage: BeatStage,
    start: { at: Instant; pace?: BeatPace | undefined; moveTo: (instant: Instant) => boolean },
  ) {
    this.#record = record;
    this.#stage = stage;
    this.at = start.at;
    this.#pace = start.pace ?? BEAT_BY_BEAT;
    this.#moveTo = start.moveTo;
  }

  /** Plays an excerpt on from `at`, until its last caption has been read. */
  *playExcerpt(excerpt: Excerpt): Plan {
    const [first] = excerpt.beats;
    if (first?.position === excerpt.from && this.at.position === excerpt.from)
      yield* this.play(planAction(this.#record, first, excerpt));

    for (;;) {
      const stretches = nextStretchesIn(this.#record, excerpt, this.at);
      if (stretches.length === 0) return yield* this.finish();
      yield* this.play(stretches);
    }
  }

  *play(stretches: readonly Stretch[]): Plan {
    for (const stretch of stretches) {
      yield* this.#waitUntil(this.#earliestStartOf(stretch));
      yield* this.#playStretch(stretch);
      this.at = stretch.to;
    }
  }

  /** Waits until the caption has been read. */
  *finish(): Plan {
    yield* this.#waitUntil(Math.max(this.#readAt, this.#landedAt));
  }

  *#waitUntil(time: number): Plan {
    const ms = time - this.#now;
    if (ms <= 0) return;
    this.#stage.isPassing = false;
    this.#now = time;
    yield { ms };
  }

  #earliestStartOf({ is, ms, caption, isSequel, isTold }: Stretch): number {
    if (is === "fastForward" && this.#stage.caption?.interlude?.is === is) return 0;
    if (this.#pace.flows) return isTold ? this.#readAt : 0;
    if (isSequel) return 0;
    // The steps before the next caption pass while this one is still being read.
    return Math.max(this.#landedAt, caption ? this.#readAt : this.#readAt - ms);
  }

  *#playStretch(stretch: Stretch): Plan {
    const [record, stage] = [this.#record, this.#stage];
    const { from, trips, caption } = stretch;
    const last = stage.motion?.progress ?? new Map<MessageId, number>();
    const departures = new Map(
      trips.map(({ life }) => [life.flight.id, departureOf(life, from.position, last)]),
    );
    const isFast = stretch.is === "fastForward";
    const reserved = isFast ? new Set<MessageId>() : upcomingCauses(record, from.position);
    const show = (share: number): void => {
      const instant = instantAt(record, stretch, share);
      if (!this.#moveTo(instant)) return;
      stage.motion = this.#motionAt({ stretch, departures, reserved }, instant, share * stretch.ms);
    };

    stage.isPassing = isFast;
    if (caption) stage.caption = caption;
    // The caption is worded from the state at its start.
    yield { ms: 0, show: () => show(stretch.ms > 0 ? 0 : 1) };
    const ms = caption ? this.#timeCaption(stretch) : stretch.ms;
    this.#now += ms;
    if (ms > 0) yield { ms, show };
  }

  /** Notes when a new caption will have been read. Returns the duration of its stretch. */
  #timeCaption({ is, ms, caption, isSequel, isTold }: Stretch): number {
    if (this.#pace.flows) {
      if (isTold) this.#readAt = this.#now + LINE_MS;
      return ms;
    }

    if (is !== "landing" || !isSequel) this.#captionSince = this.#now;
    this.#readAt = this.#captionSince + this.#stage.readingMs();
    if (is === "landing") this.#landedAt = this.#now + LANDING_MS;
    const isReadMeanwhile = is === "wait" || (is === "hop" && !caption?.causes);
    return isReadMeanwhile ? Math.max(ms, this.#readAt - this.#now) : ms;
  }

  /** `departures` has the progress of the stretch's tokens at its start. */
  #motionAt(
    running: { stretch: Stretch; departures: Progress; reserved: ReadonlySet<MessageId> },
    instant: Instant,
    elapsed: number,
  ): BeatMotion {
    const { stretch, departures, reserved } = running;
    const { position } = instant;
    const { motion } = this.#stage;
    const last = motion?.progress ?? new Map<MessageId, number>();
    const progress = new Map<MessageId, number>();
    const tokens = new Set<MessageId>();

    /** A token that is stopped or lost stays one. So does a message that the user holds. */
    const staysToken = ({ flight, holds, cuts, end }: Life): boolean =>
      covers(holds, position) ||
      (motion?.tokens?.has(flight.id) === true &&
        (covers(cuts, position) || (end !== null && end <= position)));

    for (const life of this.#record.around(position)) {
      const { id } = life.flight;
      const hasArrived = life.end !== null && life.end <= position && !life.lost;
      if (life.sent > position || life.flight.quiet || hasArrived) continue;

      const trip = stretch.trips.find((one) => one.life === life);
      if (trip) {
        progress.set(id, tripProgress(trip, departures.get(id) ?? 0, elapsed));
        if (elapsed >= trip.start_ms) tokens.add(id);
      } else {
        const from = departureOf(life, position, last);
        progress.set(id, backgroundProgress(this.#record, life, instant, from, reserved.has(id)));
        if (staysToken(life)) tokens.add(id);
      }
    }
    return { progress, tokens };
  }
}
