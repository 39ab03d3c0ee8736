// The cursor and its picture. Plays the run, and keeps the simulator ahead of the cursor.
import { untrack } from "svelte";

import type { Frame } from "../../types";
import { type Cursor, START } from "../record/cursor";
import { drainRate } from "../picture/timer-deadlines";
import { AnimationLoop } from "./animation-loop";
import { StepAnimation } from "./step-animation";
import { HeartbeatLoader } from "../record/heartbeat-loader.svelte";
import { isAction, SETTLED_US } from "../record/beats";
import { BeatPlayer } from "./beats/beat-player.svelte";
import type { Excerpt } from "./beats/excerpt";
import { drawnProgress } from "./beats/message-progress";
import { nextSegments, nextSegmentsIn } from "./beats/next-segments";
import { planAction, planOpening } from "./beats/plan-beat";
import type { Instant } from "./beats/segment";
import type { BeatMotion } from "../picture/beat-view";
import { type Drawn, type Narrates, type Picture, pictureAt } from "../picture/picture";
import {
  advance,
  AHEAD_US,
  allSilent,
  CHUNK_STEPS,
  hasScheduledChange,
  IDLE_FRAMES_MAX,
  LEAP_MS,
  QUIET_US,
  REAL_TIME_RATE,
  wantsMore,
} from "./playback-speed";
import type { BranchRecord } from "../record/branch-record";
import type { SimulatorSession } from "../commands/simulator-session.svelte";
import type { TimeMap } from "../record/time-map";

/** A reason to suspend playback: a selected or held message, a prompt or a dialog. */
export type Wait = "message" | "held" | "fault" | "page";

export type PlaybackOptions = {
  /** The time for which playback lingers on a caption, in ms at speed 1. */
  readingTime: (picture: Picture) => number;
  /** If set, it returns the rate for each frame of `ms`, in display ms per ms, instead of `readingTime`. */
  pace: ((ms: number) => number) | null;
  /** The highest speed at which idle time is skipped, in simulated µs per ms. */
  idleRate: number;
  /**
   * Makes playback rest as soon as nothing more will happen, instead of after a minute of silence.
   * From there, Play continues in real time.
   */
  restsEarly: boolean;
  /** If true, nothing is animated, and messages are drawn at three fixed points. */
  reducedMotion: boolean;
  /** Makes Play and the long steps go by beats. This has no effect while heartbeats are shown. */
  byBeat: boolean;
  /** Whether heartbeats are shown as steps. */
  heartbeats: boolean;
};

/** Playback towards a position. `rate` is in display ms per ms, and `cursor` is its last move. */
type Target = { position: number; rate: number; cursor: Cursor; done: (reached: boolean) => void };

export class Playback {
  speed = $state(1);
  /** What the view shows instead of the run during `RunOpener.whileOpening`. */
  standIn = $state.raw<{ picture: Picture | null } | null>(null);
  /** Replaces the picture while another run is loading: its preview, or the old picture. */
  placeholder = $state.raw<{ preview: BranchRecord | null; previous: Picture | null } | null>(null);
  /** A lesson decides itself where playback stops on its prepared branch. */
  isLesson = false;
  /** If set, it moves the cursor during playback. */
  driver: ((ms: number) => void) | null = null;

  readonly #session: SimulatorSession;
  readonly #frames = new AnimationLoop((dt) => this.#inFrame(() => this.#tick(dt)));
  readonly #step = new StepAnimation((cursor) => this.#inFrame(() => this.move(cursor)));
  readonly #beats = new BeatPlayer({
    moveTo: (instant) => this.#moveInBeat(instant),
    readingMs: () => (this.#stepPicture ? this.#readingTime(this.#stepPicture) : 0),
  });
  readonly #loader: HeartbeatLoader;
  #cursor = $state.raw(START);
  /** In the cleanup of an effect, state has its previous value, which may be of another run. */
  #latestCursor = START;
  // Not derived from the cursor, because Svelte would then visit all their readers on every frame.
  #branch = $state(START.branch);
  #position = $state(START.position);
  #playing = $state(false);
  /** Why playback stopped by itself: nothing more happens, or it has reached its target. */
  #rest = $state<"idle" | "target" | null>(null);
  /** While idle time plays in real time, the number of recorded frames when that began. */
  #idlingSince = $state<number | null>(null);
  #followsMessages = false;
  #waits = $state.raw<readonly Wait[]>([]);
  #heartbeats = $state(false);
  #reducedMotion = $state(false);
  #byBeat = $state(false);
  #idleRate = Infinity;
  #restsEarly = false;
  /** True from the user's Play until the next event. Only then does idle time play. */
  #playsIdleTime = false;
  /** What the last command has asked the caption to describe. */
  #narrates = $state<Narrates>("step");
  /** Overrides `#narrates` at the current step, even if playback does not go by beats. */
  #pinnedNarration = $state<Narrates | null>(null);
  /** The remaining reading time of the current caption, in ms at speed 1. */
  #reading = 0;
  #readingTime: (picture: Picture) => number = () => 0;
  #pace: PlaybackOptions["pace"] = null;
  #fetching = false;
  /** The number of pending commands. The cursor does not advance while there is one. */
  #commands = 0;
  /** The number of stops when playback began. Only later silence ends it. */
  #stopsAtStart = 0;
  #timeAtStart = 0;
  #target: Target | null = null;
  #isInFrame = false;
  #isInBeat = false;
  /** The excerpt for which the beats' player has planned. */
  #excerpt: Excerpt | null = null;
  /** Whether playback made the cursor's last move. */
  #isPlayed = false;

  readonly #picture = $derived.by(() => {
    const { motion } = this.#beats;
    // At rest, the stage decides itself which messages it has room to name.
    const shown = motion && !this.#playing ? { ...motion, tokens: null } : motion;
    const picture = this.#draw(this.#cursor, shown);
    if (!picture || this.placeholder) return picture;
    picture.isPlaying = this.#playing;
    picture.isPlayed = this.#isPlayed;
    return picture;
  });
  readonly #stepPicture = $derived.by(() =>
    this.#draw({ branch: this.#branch, position: this.#position, fraction: 0 }),
  );

  constructor(session: SimulatorSession) {
    this.#session = session;
    this.#loader = new HeartbeatLoader(session, () => ({
      branch: this.#branch,
      position: this.#position,
      isPlaying: this.#playing,
      isWide: this.#heartbeats || this.#followsMessages,
    }));
  }

  get cursor(): Cursor {
    return this.#cursor;
  }

  /** The cursor's branch. Its readers are not notified of moves within the branch. */
  get branch(): number {
    return this.#branch;
  }

  get position(): number {
    return this.#position;
  }

  get picture(): Picture | null {
    return this.#picture;
  }

  get stepPicture(): Picture | null {
    return this.#stepPicture;
  }

  get record(): BranchRecord | null {
    return this.#session.run.branches.record(this.#branch) ?? null;
  }

  /** Unlike those of `record`, its readers are notified when heartbeats have been loaded. */
  frameAt(position: number): Frame | undefined {
    const { record } = this;
    if (record?.isIdle(position)) void this.#loader.revision;
    return record?.frame(position);
  }

  get timeMap(): TimeMap | null {
    return this.record?.timeMap(this.#heartbeats) ?? null;
  }

  /** The display time of the cursor. */
  get now(): number {
    return this.timeMap?.of(this.#cursor) ?? 0;
  }

  get playing(): boolean {
    return this.#playing;
  }

  get passing(): boolean {
    const { timeMap } = this;
    if (!this.#playing || !timeMap) return false;
    return this.#playsBeats && !this.#target ? this.#beats.isPassing : this.#rate(timeMap) > 0;
  }

  get resting(): boolean {
    return this.#rest !== null;
  }

  get idle(): boolean {
    return this.#rest === "idle" || this.#idlingSince !== null;
  }

  get waits(): readonly Wait[] {
    return this.#waits;
  }

  get atEnd(): boolean {
    const isLastStop = this.timeMap?.stopAfter(this.#position) === null;
    return isLastStop && this.#session.run.finished(this.#branch);
  }

  get heartbeats(): boolean {
    return this.#heartbeats;
  }

  get reducedMotion(): boolean {
    return this.#reducedMotion;
  }

  configure(options: Partial<PlaybackOptions>): void {
    this.#readingTime = options.readingTime ?? this.#readingTime;
    this.#idleRate = options.idleRate ?? this.#idleRate;
    this.#restsEarly = options.restsEarly ?? this.#restsEarly;
    this.#reducedMotion = options.reducedMotion ?? this.#reducedMotion;
    this.#byBeat = options.byBeat ?? this.#byBeat;
    if (options.byBeat === false) this.#beats.interrupt(false);
    if (options.pace !== undefined) this.#pace = options.pace;
    const { heartbeats = this.#heartbeats } = options;
    if (heartbeats !== this.#heartbeats) this.#showHeartbeats(heartbeats);
  }

  /** Heartbeats add stops, so the cursor's fraction changes to keep its simulated time. */
  #showHeartbeats(on: boolean): void {
    const cursor = this.#latestCursor;
    const record = this.#session.run.branches.record(cursor.branch);
    const at_us = record?.timeMap(this.#heartbeats).time(cursor);
    this.#heartbeats = on;
    // While another run is loading, the cursor still belongs to the previous one.
    if (at_us !== undefined && !this.placeholder) this.moveWithin(cursor, at_us);
  }

  /** Set while a view follows chains of messages, which may lead through hidden heartbeats. */
  set followsMessages(on: boolean) {
    this.#followsMessages = on;
    void this.loadHeartbeats();
  }

  /** Resolves when the steps of idle periods are loaded, as far as they are needed at the cursor. */
  loadHeartbeats(): Promise<void> {
    return untrack(() => this.#loader.update());
  }

  get #hasBeats(): boolean {
    return this.#byBeat && !this.#heartbeats;
  }

  get #playsBeats(): boolean {
    return this.#hasBeats && !this.driver && !this.#pace;
  }

  /** Switches the caption between beats and steps. Returns true if it describes beats now. */
  narrateBeats(on: boolean): boolean {
    this.#pinnedNarration = null;
    this.#narrates = on ? "phase" : "step";
    return on && this.#hasBeats;
  }

  /** Lets the caption state the situation, until the next step. */
  narrateSituation(): void {
    this.#narrates = "situation";
  }

  pinNarration(narrates: Narrates): void {
    this.#pinnedNarration = narrates;
  }

  play(): void {
    if (this.#playing || !this.#session.isOpen || this.#session.isDisposed) return;
    this.finishStep();
    this.narrateBeats(true);
    this.#timeAtStart = this.timeMap?.time(this.#cursor) ?? 0;
    this.#stopsAtStart = this.timeMap?.stopCount ?? 0;
    this.#playing = true;
    this.#rest = null;
    this.#waits = [];
    this.#frames.run();
    this.#prefetch();
  }

  /** Like `play`, but also if nothing is left to happen. */
  playOnRequest(): void {
    this.#playsIdleTime = true;
    this.play();
  }

  /** Stops until the next action. */
  rest(): void {
    this.pause();
    this.#beats.interrupt(false);
    this.#rest = "idle";
    this.narrateSituation();
  }

  playTo(position: number, ms: number): Promise<boolean> {
    const distance = (this.timeMap?.at(position) ?? 0) - this.now;
    const rate = this.speed * Math.max(1, distance / ms);
    this.pause();
    this.play();
    return new Promise((done) => (this.#target = { position, rate, cursor: this.#cursor, done }));
  }

  /** Plays an excerpt on from the cursor. Returns false once it has ended and has been read. */
  advanceExcerpt(excerpt: Excerpt, ms: number): boolean {
    const { record, timeMap } = this;
    if (!record || !timeMap) return false;
    const beats = this.#beats;
    if (excerpt !== this.#excerpt) beats.interrupt(true);
    this.#excerpt = excerpt;
    this.#narrates = "phase";

    let from = beats.end;
    if (!from) {
      from = this.#startBeats(timeMap);
      if (from.position === excerpt.from) beats.add(planOpening(record, excerpt));
    }
    if (beats.isEmpty) beats.add(nextSegmentsIn(record, excerpt, from));
    const hasEnded = beats.isEmpty && beats.isRead;
    if (hasEnded) beats.interrupt(true);
    else beats.advance(record, ms);
    return !hasEnded;
  }

  /** Moves to the next stop with an animation. Any other command completes or replaces it. */
  animateStep(position: number): void {
    if (this.timeMap) this.#step.start(this.timeMap, this.#cursor, position);
  }

  finishStep(): void {
    this.#step.finish();
  }

  pause(): void {
    this.finishStep();
    this.#endTarget(false);
    this.#playing = false;
    this.#idlingSince = null;
    this.#rest = null;
    this.#waits = [];
    this.#reading = 0;
    this.#frames.stop();
  }

  wait(reason: Wait, on: boolean): void {
    const before = this.#waits;
    if (on === before.includes(reason) || !(this.#playing || before.length > 0)) return;
    this.pause();
    this.#waits = on ? [...before, reason] : before.filter((other) => other !== reason);
    if (this.#waits.length === 0) this.play();
  }

  move(cursor: Cursor): void {
    if (!this.#isInFrame) this.#step.cancel();
    if (!this.#isInBeat) {
      const followsAction = this.#commands > 0 && cursor.position > this.#position;
      this.#beats.interrupt(followsAction);
    }
    this.#session.run.branches.see(cursor.branch, cursor);
    // A command, such as an action, is news.
    if (this.#commands > 0) this.#endIdling();
    const isNewStep = cursor.position !== this.#position && this.#idlingSince === null;
    if (this.#narrates === "situation" && isNewStep) this.#narrates = "phase";
    const staysAtStep = cursor.branch === this.#branch && cursor.position === this.#position;
    if (!staysAtStep || this.#commands > 0) this.#pinnedNarration = null;
    // An action during playback is a part of it.
    this.#isPlayed = this.#isInFrame || (this.#playing && this.#commands > 0);
    this.#cursor = cursor;
    this.#latestCursor = cursor;
    this.#branch = cursor.branch;
    this.#position = cursor.position;
    this.#prefetch();
  }

  /** Moves to a position, and from there towards a simulated time without taking another step. */
  moveWithin({ branch, position }: Cursor, at_us: number): void {
    const timeMap = this.#session.run.branches.record(branch)?.timeMap(this.#heartbeats);
    this.move({ branch, position, fraction: timeMap?.fractionAt(position, at_us) ?? 0 });
  }

  /** Holds the cursor while a command runs. */
  async during<T>(command: () => Promise<T>): Promise<T> {
    this.finishStep();
    this.#commands += 1;
    try {
      return await command();
    } finally {
      this.#commands -= 1;
      this.#stopsAtStart = this.timeMap?.stopCount ?? 0;
      if (this.#playing) this.#frames.run();
      this.#prefetch();
    }
  }

  get stopsAtViolations(): boolean {
    return !this.isLesson || this.#branch !== 0;
  }

  /** Returns the first step in a range that violates an invariant and should stop the cursor. */
  violationBetween(after: number, until: number): number | null {
    if (!this.stopsAtViolations) return null;
    return this.record?.firstViolation(after, until) ?? null;
  }

  /** Pauses if an invariant was violated between a position and the cursor. */
  pauseOnViolation(after: number): boolean {
    const isViolated = this.violationBetween(after, this.#cursor.position) !== null;
    if (!isViolated) return false;
    this.pause();
    this.narrateBeats(false);
    return true;
  }

  /** Holds the picture for the reading time of its caption, if the caption is new. */
  linger(isNew = this.#picture?.narrated?.position === this.#cursor.position): void {
    const picture = this.#picture;
    this.#reading = picture && isNew ? this.#readingTime(picture) : 0;
  }

  /**
   * Requests the next steps of the current branch, up to `until_us` if that is further than usual.
   * Returns false if there are none.
   */
  async extend(until_us = 0): Promise<boolean> {
    const { timeMap, cursor } = this;
    if (!timeMap) return false;
    const until = Math.max(
      until_us,
      timeMap.time(cursor) + 2 * AHEAD_US,
      timeMap.lastTime + AHEAD_US,
    );
    this.#fetching = true;
    const grew = await this.#session.query<boolean | null>(
      (run) => run.extend(cursor.branch, until, CHUNK_STEPS),
      null,
    );
    this.#fetching = false;
    if (grew !== null) this.#prefetch();
    return grew === true;
  }

  #draw(cursor: Cursor, motion: BeatMotion | null = null): Picture | null {
    const options: Drawn = {
      narrates:
        this.#pinnedNarration ?? (this.#hasBeats || this.#beats.caption ? this.#narrates : "step"),
      heartbeats: this.#heartbeats,
      reducedMotion: this.#reducedMotion,
      isRealTime: this.#idlingSince !== null,
      caption: this.#beats.caption,
      motion,
    };
    void this.#loader.revision;
    const { placeholder, record } = this;
    if (placeholder?.preview) return pictureAt(placeholder.preview, START, options);
    if (placeholder) return placeholder.previous;
    return record && this.#session.isOpen ? pictureAt(record, cursor, options) : null;
  }

  /** Runs a part of playback. Its moves are not seeks. */
  #inFrame<T>(run: () => T): T {
    const wasInFrame = this.#isInFrame;
    this.#isInFrame = true;
    try {
      return run();
    } finally {
      this.#isInFrame = wasInFrame;
    }
  }

  /** Advances by one animation frame. Returns true if another frame is needed. */
  #tick(dt_ms: number): boolean {
    const { timeMap } = this;
    if (!timeMap || !this.#playing || this.#commands > 0) return false;
    if (this.#target?.cursor === this.#cursor) return this.#approach(this.#target, timeMap, dt_ms);
    this.#endTarget(false);
    if (this.driver) {
      this.driver(Math.min(dt_ms, LEAP_MS) * this.speed);
      return this.#playing;
    }
    if (this.#playsBeats) return this.#playBeats(timeMap, dt_ms);

    const outlook = this.#restsEarly ? this.#outlook(timeMap) : "eventful";
    if (outlook === "unknown") {
      if (!this.#fetching) void this.extend(timeMap.time(this.#cursor) + QUIET_US);
      return true;
    }
    if (outlook === "calm" && !this.#playsIdleTime) {
      this.#reading -= Math.min(dt_ms, LEAP_MS) * this.speed;
      if (this.#reading <= 0) this.rest();
      return this.#playing;
    }
    if (this.#restsEarly) this.#updateIdling(outlook === "calm");
    return this.#playSteps(timeMap, dt_ms);
  }

  #playBeats(timeMap: TimeMap, dt_ms: number): boolean {
    const { record, branch } = this;
    if (!record) return false;
    const beats = this.#beats;
    const from = beats.end ?? this.#startAtAction(record, timeMap);

    if (beats.isEmpty) {
      const { run } = this.#session;
      const preparedEnd = branch === 0 ? run.preparedSteps : 0;
      const started_us = this.#timeAtStart;
      const outlook = { record, isFinished: run.finished(branch), preparedEnd, started_us };
      const next = nextSegments(outlook, from);
      if (next === "unknown") {
        if (!this.#fetching) void this.extend(from.at_us + QUIET_US);
      } else if (next !== "calm") {
        this.#updateIdling(false);
        beats.add(next);
      } else if (beats.isRead) {
        if (!this.#restsEarly || !this.#playsIdleTime) this.rest();
        else this.#updateIdling(true);
        return this.#playing && this.#playSteps(timeMap, dt_ms);
      }
    }

    beats.advance(record, Math.min(dt_ms, LEAP_MS) * this.speed);
    return this.#playing;
  }

  /** Hands the cursor to the beats' player. */
  #startBeats(timeMap: TimeMap): Instant {
    const { position } = this.#cursor;
    const at = { position, at_us: timeMap.time(this.#cursor) };
    this.#beats.start(at, drawnProgress(this.#picture?.flights ?? []));
    return at;
  }

  /** Like `#startBeats`. An action at the cursor is the first beat. */
  #startAtAction(record: BranchRecord, timeMap: TimeMap): Instant {
    const at = this.#startBeats(timeMap);
    const beat = record.beat(at.position);
    const isUnread = this.#reading > 0 && beat?.position === at.position;
    if (isUnread && isAction(beat)) this.#beats.add(planAction(record, beat));
    this.#reading = 0;
    return at;
  }

  /** Returns false if playback stops on the way, at a violation or at the outline's last screen. */
  #moveInBeat({ position, at_us }: Instant): boolean {
    const { branch, position: from, fraction: last } = this.#cursor;
    // A driver decides itself where playback stops.
    const violation = this.driver ? null : this.violationBetween(from, position);
    if (!this.driver && this.#stopAtLastScreen(violation ?? position)) return false;
    if (violation !== null) {
      this.move({ branch, position: violation, fraction: 0 });
      return !this.pauseOnViolation(from);
    }

    const fraction = this.timeMap?.fractionAt(position, at_us) ?? 0;
    if (position === from && fraction === last) return true;
    this.#isInBeat = true;
    this.move({ branch, position, fraction });
    this.#isInBeat = false;
    return true;
  }

  /** Plays in display time, and lingers at each step that has a caption. */
  #playSteps(timeMap: TimeMap, dt_ms: number): boolean {
    const ms = Math.min(dt_ms, LEAP_MS) * this.speed;
    const rate = this.#pace
      ? Math.min(this.#pace(ms), this.#rateLimit(timeMap))
      : this.#rate(timeMap);
    this.#reading -= ms;
    if (rate === 0) {
      this.#prefetch();
      return true;
    }
    const { branch, position } = this.#cursor;
    // One frame never passes a stop, because its caption must be shown.
    const next = timeMap.stopAfter(position);
    const done =
      next === null && (this.#session.run.finished(branch) || this.#endsInSilence(timeMap));
    const before = { playing: true, speed: this.speed * rate, display_ms: this.now };
    const after = advance(
      before,
      dt_ms,
      next === null ? timeMap.end.display_ms : timeMap.at(next),
      done,
    );
    const hasArrived = next !== null && after.display_ms >= timeMap.at(next);
    if (hasArrived || after.display_ms !== before.display_ms) {
      const place = timeMap.place(after.display_ms);
      if (this.#stopAtLastScreen(place.position)) return false;
      this.move({ branch, ...place });
    }
    if (this.pauseOnViolation(position)) return false;
    if (!this.#hasBeats && this.#position === next) this.linger();
    this.#playing = after.playing && !this.#hasIdledEnough;
    if (!this.#playing) {
      this.#rest = "idle";
      this.#idlingSince = null;
      this.narrateSituation();
    }
    this.#prefetch();
    return this.#playing;
  }

  /** Rests at the outline's last screen, if moving to a position would reach it. */
  #stopAtLastScreen(until: number): boolean {
    const { branch, position } = this.#cursor;
    const last = branch === 0 ? this.#session.run.scriptOutline?.screens.at(-1) : undefined;
    if (last === undefined || last <= position || last > until) return false;
    this.move({ branch, position: last, fraction: 0 });
    if (this.pauseOnViolation(position)) return true;
    this.pause();
    if (!this.#reducedMotion) this.#rest = "target";
    return true;
  }

  /** The rate of playback at speed 1, in display ms per ms. */
  #rate(timeMap: TimeMap): number {
    return this.#reading > 0 ? 0 : Math.min(1, this.#rateLimit(timeMap));
  }

  /** Whether a script or a schedule of faults has more to do. */
  get #hasPlan(): boolean {
    const { record, position } = this;
    const isPrepared = this.#branch === 0 && position < this.#session.run.preparedSteps;
    return isPrepared || (!!record && hasScheduledChange(record, position));
  }

  /** Whether anything happens after the cursor. `unknown`: the simulator must first look further ahead. */
  #outlook(timeMap: TimeMap): "eventful" | "calm" | "unknown" {
    const { record, position } = this;
    if (!record) return "eventful";
    const news_us = timeMap.timeAt(timeMap.lastEvent);
    const isSettled = timeMap.time(this.#cursor) - news_us >= SETTLED_US;
    const hasNewEnding = record.ending(record.length - 1)?.id !== record.ending(position)?.id;
    if (!isSettled || hasNewEnding || this.#hasPlan) return "eventful";
    const isKnown =
      timeMap.lastTime - news_us >= QUIET_US || this.#session.run.finished(this.#branch);
    return isKnown ? "calm" : "unknown";
  }

  #updateIdling(isCalm: boolean): void {
    if (isCalm && this.#playsIdleTime) {
      this.#idlingSince ??= this.record?.frameCount ?? 0;
      this.narrateSituation();
    } else if (!isCalm) {
      if (this.#idlingSince !== null) this.narrateBeats(true);
      this.#endIdling();
    }
  }

  #endIdling(): void {
    this.#idlingSince = null;
    this.#playsIdleTime = false;
  }

  /** Whether playback should rest although further steps follow. */
  get #hasIdledEnough(): boolean {
    if (this.#idlingSince === null) return false;
    return (this.record?.frameCount ?? 0) - this.#idlingSince > IDLE_FRAMES_MAX;
  }

  /** The highest rate at which a timer that runs out is seen to drain. */
  #rateLimit(timeMap: TimeMap): number {
    const picture = this.#picture;
    const next = timeMap.stopAfter(this.#position);
    if (!picture || next === null) return 1;
    const idleRate = this.#idlingSince === null ? this.#idleRate : REAL_TIME_RATE;
    const limit = Math.min(idleRate, drainRate(picture.deadlines, picture.at_us));
    const left_us = timeMap.time({ position: next, fraction: 0 }) - picture.at_us;
    return (left_us > 0 && (limit * (timeMap.at(next) - this.now)) / left_us) || Infinity;
  }

  /** Advances towards a target without lingering on captions. */
  #approach(target: Target, timeMap: TimeMap, dt_ms: number): boolean {
    const { branch, position } = this.#cursor;
    const next = this.now + dt_ms * target.rate;
    const hasArrived = this.#reducedMotion || next >= timeMap.at(target.position);
    const place = hasArrived ? { position: target.position, fraction: 0 } : timeMap.place(next);
    const violation = this.violationBetween(position, place.position);
    if (violation !== null) this.move({ branch, position: violation, fraction: 0 });
    else if (place.position >= position) this.move({ branch, ...place });
    target.cursor = this.#cursor;
    if (violation === null && !hasArrived) return true;
    this.#endTarget(violation === null);
    this.pause();
    // A resting run plays again at the next action, which reduced motion rules out.
    this.#rest = violation === null && !this.#reducedMotion ? "target" : null;
    return false;
  }

  #endTarget(reached: boolean): void {
    this.#target?.done(reached);
    this.#target = null;
  }

  /** Whether playback ends because nothing is narrated any more, and no random fault is scheduled. */
  #endsInSilence(timeMap: TimeMap): boolean {
    if (this.#restsEarly) return false;
    const hasFaults = this.record?.faults(timeMap.end.position)?.trouble === true;
    return allSilent(timeMap, this.#stopsAtStart) && !hasFaults;
  }

  /** Simulates ahead if the cursor is near the end of the record. */
  #prefetch(): void {
    const { timeMap, cursor } = this;
    if (this.#commands > 0 || !timeMap || this.#session.status === "failed") return;
    untrack(() => this.#loader.follow());
    if (this.#fetching) return;

    // Without the silence check, the record would keep growing and playback would never rest.
    if (this.#session.run.finished(cursor.branch)) return;
    if (this.#playing && !this.#playsBeats && this.#endsInSilence(timeMap)) return;
    // A beat is planned as a whole.
    const speed = this.#hasBeats ? Infinity : this.speed;
    if (wantsMore(timeMap, cursor.position, this.now, speed)) void this.extend();
  }
}
