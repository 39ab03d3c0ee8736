// The frames of the idle periods around the cursor. A record has one such window at a time, so its
// size does not depend on how long the run has been idle.
import type { Frame, Host, MessageId, ServerFrame, Sid } from "../../types";
import type { Life } from "./message-index";
import type { NarratedStep } from "./record-tracks";
import { type Deadline, serverDeadline } from "../picture/timer-deadlines";
import { Track, TrackMap } from "./track";

type Heartbeat = Omit<Life, "end"> & { end: number | null };

/** What a window needs to know of its record. */
type Outline = {
  isIdle(position: number): boolean;
  deadline(sid: Sid, position: number): Deadline | null;
};

const NONE: readonly never[] = [];

export class HeartbeatWindow {
  /** The position before the first step. */
  readonly from: number;
  /** The heartbeats, in the order sent. */
  readonly lives: Heartbeat[] = [];
  readonly narrated = new Track<NarratedStep>();

  readonly #record: Outline;
  readonly #frames: Frame[] = [];
  readonly #servers = new TrackMap<Sid, ServerFrame>();
  readonly #deadlines = new TrackMap<Sid, Deadline | null>();
  /** The times of the deliveries, by receiver and sender. */
  readonly #contacts = new TrackMap<string, number>();
  readonly #inFlight = new Map<MessageId, Heartbeat>();

  /** `state` is a full frame. */
  constructor(record: Outline, state: Frame) {
    this.#record = record;
    this.from = state.position;
    this.#add(state);
  }

  /** The position after the last step. */
  get to(): number {
    return this.from + this.#frames.length - 1;
  }

  has(position: number): boolean {
    return position > this.from && position <= this.to;
  }

  /** Adds frames, skipping those that it already has. */
  append(frames: readonly Frame[]): void {
    for (const frame of frames) {
      if (frame.position === this.to + 1) this.#add(frame);
    }
  }

  frame(position: number): Frame | undefined {
    return this.#frames[position - this.from];
  }

  server(sid: Sid, position: number): ServerFrame | undefined {
    return this.#servers.get(sid)?.at(position);
  }

  deadline(sid: Sid, position: number): Deadline | null {
    return this.#deadlines.get(sid)?.at(position) ?? null;
  }

  /** The time at which a host last received a heartbeat from a peer, if that is in the window. */
  heardAt(host: Host, peer: Host, position: number): number | undefined {
    return this.#contacts.get(`${host} ${peer}`)?.at(position);
  }

  /** The heartbeats that are in flight or arrive at a position. */
  around(position: number): Life[] {
    return this.lives.filter(({ sent, end }) => sent <= position && (end ?? position) >= position);
  }

  #add(frame: Frame): void {
    const { position, at_us, narration } = frame;
    this.#frames.push(frame);

    for (const server of frame.servers) {
      const { sid } = server;
      const isFirst = this.server(sid, position) === undefined;
      const previous = isFirst
        ? this.#record.deadline(sid, position)
        : this.deadline(sid, position);
      const deadline = serverDeadline(server, at_us, previous);
      // The first frame does not say when a timer was renewed, but the wait is as long as before.
      const isRenewed = isFirst && deadline && previous?.kind === deadline.kind;
      this.#servers.of(sid).push(position, server);
      this.#deadlines
        .of(sid)
        .push(position, isRenewed ? { ...deadline, span_us: previous.span_us } : deadline);
    }

    for (const { id } of frame.ended) {
      const life = this.#inFlight.get(id);
      if (!life) continue;
      life.end = position;
      this.#inFlight.delete(id);
      this.#contacts.of(`${life.flight.to} ${life.flight.from}`).push(position, at_us);
    }

    // The record has the messages and the narration of all other steps.
    if (!this.#record.isIdle(position)) return;
    for (const flight of frame.sent) {
      const life: Heartbeat = {
        flight,
        sent: position,
        end: null,
        lost: false,
        holds: NONE,
        cuts: NONE,
        expected: null,
      };
      this.lives.push(life);
      this.#inFlight.set(flight.id, life);
    }
    if (narration.length > 0) this.narrated.push(position, { position, at_us, narration });
  }
}
