// Plays planned segments: it moves the cursor and the messages, and holds each caption until it is read.
/* eslint-disable svelte/prefer-svelte-reactivity -- each frame replaces `motion` as a whole */
import type { MessageId } from "../../../types";
import type { BeatCaption, BeatMotion } from "../../picture/beat-view";
import { type BranchRecord, covers, type Life } from "../../record/branch-record";
import {
  backgroundProgress,
  departureOf,
  type Progress,
  tripProgress,
  upcomingCauses,
} from "./message-progress";
import { type Instant, instantAt, type Segment } from "./segment";

/** The shortest time for which a decision stays, in ms at speed 1. */
const LANDING_MS = 600;

/** What the player needs of the playback that it serves. */
export type BeatStage = {
  /** Moves the cursor. Returns false if playback has stopped on the way. */
  moveTo: (instant: Instant) => boolean;
  /** The time that the current caption takes to read. */
  readingMs: () => number;
};

/** A segment that has begun. `departures` has the progress of its tokens at that time. */
type Running = {
  segment: Segment;
  ms: number;
  elapsed: number;
  departures: Progress;
  reserved: ReadonlySet<MessageId>;
  /** In a fast-forward, the count at its start. */
  counted: number;
};

export class BeatPlayer {
  /** Null unless this player has brought the cursor to where it is. */
  caption = $state.raw<BeatCaption | null>(null);
  motion = $state.raw<BeatMotion | null>(null);

  readonly #stage: BeatStage;
  #queue: Segment[] = [];
  #running: Running | null = null;
  /** The end of the last segment. It is more exact than the cursor. */
  #end: Instant | null = null;
  /** The remaining reading time of the caption, and how long it has been shown. */
  #unread = 0;
  #age = 0;
  /** The time for which the last decision must still stay. */
  #landing = 0;

  constructor(stage: BeatStage) {
    this.#stage = stage;
  }

  /** True if it needs further segments. */
  get isEmpty(): boolean {
    return this.#running === null && this.#queue.length === 0;
  }

  get isRead(): boolean {
    return this.#unread <= 0 && this.#landing <= 0;
  }

  /** True while steps pass without a pause in which their effect could be animated. */
  get isPassing(): boolean {
    return this.caption?.interlude?.is === "fastForward";
  }

  /** Where the next segments begin. Null if something else has moved the cursor. */
  get end(): Instant | null {
    return this.#end;
  }

  /** Continues from a cursor that this player has not moved, with the messages where they are. */
  start(at: Instant, progress: Progress): void {
    this.#end = at;
    this.motion ??= { progress, tokens: new Set() };
  }

  add(segments: readonly Segment[]): void {
    this.#queue.push(...segments);
  }

  /** Forgets the plan. After an action, the messages stay where they are. */
  interrupt(keepsMessages: boolean): void {
    this.#queue = [];
    this.#running = null;
    this.#end = null;
    this.#unread = 0;
    this.#landing = 0;
    this.caption = null;
    if (!keepsMessages) this.motion = null;
  }

  /** Plays for `ms`. Segments without a duration take none of that. */
  advance(record: BranchRecord, ms: number): void {
    this.#unread -= ms;
    this.#landing -= ms;
    this.#age += ms;
    if (this.#running) this.#running.elapsed += ms;

    for (;;) {
      const running = this.#running ?? this.#begin(record);
      if (!running || !this.#show(record, running) || running.elapsed < running.ms) return;
      this.#running = null;
      this.#end = running.segment.to;
    }
  }

  #mayBegin({ is, ms, caption, isSequel }: Segment): boolean {
    if (isSequel) return true;
    const isContinued = is === "fastForward" && this.isPassing;
    // The steps before the next caption pass while this one is still being read.
    return isContinued || (this.#landing <= 0 && this.#unread <= (caption ? 0 : ms));
  }

  #begin(record: BranchRecord): Running | null {
    const [segment] = this.#queue;
    if (!segment || !this.#mayBegin(segment)) return null;
    this.#queue.shift();

    const { from, trips, caption } = segment;
    const progress = this.motion?.progress ?? new Map<MessageId, number>();
    const departures = new Map(
      trips.map(({ life }) => [life.flight.id, departureOf(life, from.position, progress)]),
    );
    const before = this.caption?.interlude;
    const now = caption?.interlude;
    const isSameCount =
      before?.is === "fastForward" && now?.is === "fastForward" && before.of === now.of;
    const running: Running = {
      segment,
      ms: segment.ms,
      elapsed: 0,
      departures,
      reserved: segment.is === "fastForward" ? new Set() : upcomingCauses(record, from.position),
      counted: isSameCount ? before.count : 0,
    };
    this.#running = running;
    if (!caption) return running;

    this.caption = caption;
    if (!this.#show(record, running)) return null;
    if (segment.is !== "landing" || !segment.isSequel) this.#age = 0;
    this.#unread = this.#stage.readingMs() - this.#age;
    if (segment.is === "landing") this.#landing = LANDING_MS;
    const isReadMeanwhile = segment.is === "wait" || (segment.is === "hop" && !caption.causes);
    if (isReadMeanwhile) running.ms = Math.max(running.ms, this.#unread);
    return running;
  }

  /** Returns false if playback has stopped. */
  #show(record: BranchRecord, running: Running): boolean {
    const { segment, elapsed, ms } = running;
    const instant = instantAt(record, segment, ms > 0 ? elapsed / ms : 1);
    if (!this.#stage.moveTo(instant)) return false;
    this.motion = this.#motionAt(record, running, instant);
    if (segment.is === "fastForward") this.#count(record, running, instant.position);
    return true;
  }

  #motionAt(record: BranchRecord, running: Running, instant: Instant): BeatMotion {
    const { segment, departures, reserved } = running;
    const elapsed = running.ms > 0 ? (running.elapsed * segment.ms) / running.ms : 0;
    const { position } = instant;
    const last = this.motion?.progress ?? new Map<MessageId, number>();
    const progress = new Map<MessageId, number>();
    const tokens = new Set<MessageId>();

    /** A token that is stopped or lost stays one. So does a message that the user holds. */
    const staysToken = ({ flight, holds, cuts, end }: Life): boolean =>
      covers(holds, position) ||
      (this.motion?.tokens?.has(flight.id) === true &&
        (covers(cuts, position) || (end !== null && end <= position)));

    for (const life of record.around(position)) {
      const { id } = life.flight;
      const hasArrived = life.end !== null && life.end <= position && !life.lost;
      if (life.sent > position || life.flight.quiet || hasArrived) continue;

      const trip = segment.trips.find((one) => one.life === life);
      if (trip) {
        progress.set(id, tripProgress(trip, departures.get(id) ?? 0, elapsed));
        if (elapsed >= trip.start_ms) tokens.add(id);
      } else {
        const from = departureOf(life, position, last);
        progress.set(id, backgroundProgress(record, life, instant, from, reserved.has(id)));
        if (staysToken(life)) tokens.add(id);
      }
    }
    return { progress, tokens };
  }

  #count(record: BranchRecord, { segment, counted }: Running, position: number): void {
    const interlude = this.caption?.interlude;
    if (interlude?.is !== "fastForward") return;

    let count = counted;
    let beat = record.beatAfter(segment.from.position);
    for (; beat && beat.position <= position; beat = record.beatAfter(beat.position)) {
      if (beat.isRepeated && (interlude.of === "other" || beat.kind === interlude.of)) count += 1;
    }
    if (count !== interlude.count)
      this.caption = { interlude: { ...interlude, count }, sentences: [] };
  }
}
