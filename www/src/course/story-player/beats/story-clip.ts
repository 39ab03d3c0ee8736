// Gives each beat its time on screen, and fast-forwards over what lies between the beats.
import { groupBy } from "../../../engine/model/group-by";
import type { BranchRecord, Hold, Life } from "../../../engine/model/record/branch-record";
import type { MessageCategory, MessageId, Sid } from "../../../engine/types";
import { readingMs } from "../../../i18n/reading-time";
import { isEqual } from "../../../ui/cache";
import type { StageView } from "../../../ui/views";
import { durationOf, type Segment, timeAt, type Timing } from "../../clips/timing";
import { plainTextOf } from "../screens";
import type { BeatView } from "../../stories/beat-declaration";
import { type BeatEvidence, evidenceOf } from "./beat-evidence";
import { viewOf } from "./beat-view";
import { type Beat, deliveredAt, isNotable, type Passage, type Stretch } from "./find-beats";
import { type Offer, offerOf } from "./offer";
import { restingProgress, type Trip } from "./trips";
import { type Drawn, hasVisibleChange } from "./visible-change";

export type TimedBeat = Beat & {
  view: BeatView;
  start_ms: number;
  /** The time of the picture that stands for the beat: its result, or else its messages. */
  still_ms: number;
  evidence: BeatEvidence;
};

/** A fast-forward. */
export type Skip = {
  start_ms: number;
  end_ms: number;
  /** The simulated time that it passes. */
  span_us: number;
  /** The most frequent kind of ZooKeeper's messages that it leaves out. */
  topic: MessageCategory | undefined;
};

export type TimedClip = Timing & {
  beats: TimedBeat[];
  skips: Skip[];
  trips: ReadonlyMap<MessageId, readonly Trip[]>;
  /** The action with which the clip begins. */
  offer: Offer | undefined;
};

export type StoryClip = TimedClip & {
  /** The entries that keep their rows before the step `until`, at which a log first changes. */
  earlierRows: { entries: readonly string[]; until: number };
};

export type Surroundings = {
  /** The view of the screen to which the clip leads. */
  view: StageView;
  /** The messages that the previous screen draws. */
  resting: readonly Life[];
  /** Whether the next screen draws a message. */
  stays: (life: Life) => boolean;
  /** The server whose count the next screen shows. */
  counter: Sid | null;
  drawn: Drawn;
  /** True if a chart shows the passing of time. */
  showsTime: boolean;
};

/** Nothing moves for this share of a caption's reading time. */
const READING_SHARE = 0.6;
const READING_MAX_MS = 2_000;
const HOP_MS = 900;
/** The messages of a group follow each other closely, so that their labels do not cover each other. */
const STAGGER_MS = 170;
const GROUP_MS = 520;
/** The time between two messages on the same link. */
const QUEUE_MS = 350;
const WAIT_MS = 2_000;
/** The time for which an effect stays. One that no message has announced needs longer. */
const LANDING_MS = 600;
const EVENT_MS = 1_000;
/** Two votes are compared field by field. */
const COMPARISON_MS = 1_400;
/** A discarded entry is struck out, and then falls. */
const DISCARD_MS = 1_300;
/** An effect that follows later than this gets a pause of its own. */
const DELAYED_US = 5_000;
const SKIP_MIN_MS = 700;
const SKIP_MAX_MS = 1_100;
const SKIP_MESSAGE_MS = 25;
const SKIP_STRIDE_MS = 200;
/** A stretch with at most these messages and this length passes at once, unless it is notable. */
const UNNOTICED = { messages: 2, span_us: 500_000 };
/** Where a message is lost that no partition stops. */
const LOST_AT = 0.6;

export function timeBeats(whole: Stretch, beats: readonly Beat[], around: Surroundings): TimedClip {
  const offer = offerOf(whole, beats);
  const planner = new Planner(whole, around);
  let view = viewOf(beats, 0, around.view);
  for (const [index, beat] of beats.entries()) {
    // The reader's own action takes effect on the click.
    const isImmediate = index === 0 && offer !== undefined;
    if (!isImmediate) planner.skipTo(beat.start, view, beat.passages);
    view = viewOf(beats, index, around.view);
    planner.play(beat, view, isImmediate);
  }
  planner.skipTo(whole.to, view);
  return { ...planner.finish(), offer };
}

const covers = (ranges: readonly Hold[], position: number): boolean =>
  ranges.some(({ from, to }) => from <= position && (to ?? Infinity) > position);

/** How far a message has come at a step. */
function progressAt({ end, lost, cuts }: Life, position: number): number {
  const cut = covers(cuts, position);
  if (end === null || end > position || cut) return restingProgress({ cut });
  return lost ? LOST_AT : 1;
}

class Planner {
  readonly #record: BranchRecord;
  readonly #around: Surroundings;
  readonly #clip: Timing & { segments: Segment[]; beats: TimedBeat[]; skips: Skip[] };
  readonly #trips = new Map<Life, Trip[]>();
  #position: number;

  constructor({ record, after, to }: Stretch, around: Surroundings) {
    this.#record = record;
    this.#around = around;
    this.#clip = { from: after, to, segments: [], beats: [], skips: [] };
    this.#position = after;
    for (const life of around.resting) {
      const at = progressAt(life, after);
      this.#trips.set(life, [{ shown_ms: 0, start_ms: 0, end_ms: 0, from: at, to: at }]);
    }
  }

  get #now(): number {
    return durationOf(this.#clip.segments);
  }

  /** Does nothing for a stretch that would go unnoticed, which passes after the next caption is read. */
  skipTo(position: number, view: BeatView, next: readonly Passage[] = []): void {
    const record = this.#record;
    const delivered: Life[] = [];
    let hasNews = false;
    let uncaptioned = position;
    for (let at = this.#position + 1; at <= position; at += 1) {
      delivered.push(...deliveredAt(record, at));
      // The next caption covers the action that sends its messages.
      const frame = record.frame(at);
      const sendsNext = frame?.action !== undefined && next.some(({ life }) => life.sent === at);
      if (sendsNext) uncaptioned = Math.min(uncaptioned, at - 1);
      hasNews ||= isNotable(frame) && !sendsNext;
    }
    const from_us = record.timeAt(this.#position);
    const span_us = record.timeAt(position) - from_us;
    const isLong = span_us > UNNOTICED.span_us;
    const undrawn = delivered.filter((life) => !this.#trips.has(life));
    if (!hasNews && !isLong && undrawn.length <= UNNOTICED.messages) return;

    const hasArrivals = undrawn.length < delivered.length;
    const movesChart = isLong && this.#around.showsTime;
    if (!hasArrivals && !movesChart && !this.#changes([this.#position, uncaptioned], view))
      return this.#move(uncaptioned);

    const travel = Math.min(SKIP_MAX_MS, SKIP_MIN_MS + SKIP_MESSAGE_MS * delivered.length);
    const flights = delivered.map(({ flight }) => flight).filter(({ paxos }) => !paxos);
    const kinds = [...groupBy(flights, ({ family }) => family)];
    const [topic] = kinds.sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
    this.#clip.skips.push({ start_ms: this.#now, end_ms: this.#now + travel, span_us, topic });
    // The messages that are already drawn need time to arrive.
    const lead = hasArrivals ? travel / 2 : 0;
    this.#move(this.#position, { travel: lead, skipsFrom_us: from_us });
    this.#move(position, { travel: travel - lead, skipsFrom_us: from_us, stride: SKIP_STRIDE_MS });
  }

  /** The caption is read before the cause, or after it if the beat `isImmediate`. */
  play(beat: Beat, view: BeatView, isImmediate: boolean): void {
    const start_ms = this.#now;
    const evidence = evidenceOf(this.#record, beat, {
      reading: this.#position,
      kept: this.#clip.beats.at(-1)?.evidence.kept,
      counter: this.#around.counter,
    });
    const text = plainTextOf(beat.caption());
    const reading_ms = Math.min(READING_MAX_MS, READING_SHARE * readingMs(text));
    if (!isImmediate) this.#hold(reading_ms);
    this.#move(beat.start);

    const departure_ms = this.#now;
    const hasMessages = beat.passages.length > 0;
    if (hasMessages) this.#travel(beat.passages);
    else this.#move(beat.contact, beat.isWait ? { travel: WAIT_MS, isEven: true } : {});

    if (this.#record.timeAt(beat.end) - this.#record.timeAt(beat.contact) > DELAYED_US)
      this.#hold(LANDING_MS);
    this.#move(beat.end);
    const hasResult = !hasMessages || this.#hasResult(beat, view, evidence);
    const still_ms = hasResult ? this.#now + LANDING_MS / 2 : departure_ms + HOP_MS / 2;
    this.#hold(this.#resultMs(beat, evidence));
    if (isImmediate) this.#hold(reading_ms);

    this.#clip.beats.push({ ...beat, view, start_ms, still_ms, evidence });
  }

  finish(): Omit<TimedClip, "offer"> {
    if (this.#now === 0) this.#hold(HOP_MS);
    this.#move(this.#clip.to);

    const trips = new Map<MessageId, Trip[]>();
    for (const [life, planned] of this.#trips) {
      const all = [...planned, ...this.#onwardTrips(life, planned)];
      const isAbandoned = all.length === 1 && this.#around.resting.includes(life);
      if (!isAbandoned || this.#around.stays(life)) trips.set(life.flight.id, all);
    }
    return { ...this.#clip, trips };
  }

  #resultMs({ contact, end, passages, isWait }: Beat, { result }: BeatEvidence): number {
    if (result.kind === "comparison") return COMPARISON_MS;
    for (let position = contact; position <= end; position += 1) {
      if (this.#record.frame(position)?.discards?.length) return DISCARD_MS;
    }
    return passages.length > 0 || isWait ? LANDING_MS : EVENT_MS;
  }

  /** False if nothing would be seen of the beat's messages once they have arrived. */
  #hasResult({ start, end, passages }: Beat, view: BeatView, { result }: BeatEvidence): boolean {
    const countAt = (position: number): unknown =>
      result.server !== null && this.#record.server(result.server, position)?.up?.tray;
    return (
      passages.some(({ life }) => progressAt(life, end) < 1) ||
      !isEqual(countAt(start), countAt(end)) ||
      this.#changes([start, end], view)
    );
  }

  #changes(steps: readonly [number, number], view: BeatView): boolean {
    return hasVisibleChange(this.#record, steps, view, this.#around.drawn);
  }

  /** The messages that have been sent before the first one arrives travel together. */
  #travel(passages: readonly Passage[]): void {
    const [first] = passages;
    if (!first) return;
    const departure = Math.max(this.#position, first.life.sent, first.position - 1);
    const isReady = ({ life, position }: Passage): boolean =>
      life.sent <= departure || position <= departure + 1;
    const group = passages.filter(isReady);
    this.#move(Math.max(departure, ...group.map(({ life }) => life.sent)));

    const stagger = Math.min(STAGGER_MS, GROUP_MS / group.length);
    const links = new Set<string>();
    for (const { life, position } of group) {
      const link = `${life.flight.from} ${life.flight.to}`;
      this.#hold(links.size === 0 ? HOP_MS : links.has(link) ? QUEUE_MS : stagger);
      links.add(link);
      this.#move(position);
      this.#addTrip(life, this.#now - HOP_MS, this.#now, progressAt(life, position));
    }
    this.#travel(passages.filter((passage) => !group.includes(passage)));
  }

  #addTrip(life: Life, start_ms: number, end_ms: number, to: number): void {
    const earlier = this.#trips.get(life) ?? [];
    const from = Math.min(earlier.at(-1)?.to ?? 0, to);
    this.#trips.set(life, [...earlier, { shown_ms: start_ms, start_ms, end_ms, from, to }]);
  }

  /** A message that is drawn is seen to arrive, or to be lost, even if no beat is about that. */
  #onwardTrips({ end, lost }: Life, planned: readonly Trip[]): Trip[] {
    const last = planned.at(-1);
    if (!last || last.to === 1 || end === null || end > this.#clip.to) return [];

    const before = { position: end - 1, fraction: 0 };
    const end_ms = timeAt(this.#clip, this.#record.timeMap(false), before);
    const start_ms = Math.max(last.end_ms, end_ms - HOP_MS);
    return [{ shown_ms: start_ms, start_ms, end_ms, from: last.to, to: lost ? last.to : 1 }];
  }

  #hold(pause: number): void {
    this.#move(this.#position, { pause });
  }

  #move(wanted: number, timing: Partial<Segment> = {}): void {
    const position = Math.max(this.#position, wanted);
    this.#clip.segments.push({ position, travel: 0, pause: 0, skipsFrom_us: null, ...timing });
    this.#position = position;
  }
}
