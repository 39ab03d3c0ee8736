// The messages of one branch, indexed by the positions at which they are in flight.
import type { Frame, MessageFrame, MessageId } from "../../types";
import { isStopped, type Network } from "../picture/blocked-ports";
import type { TimeMap } from "./time-map";

/** One message, from the step that sent it to the step that delivered or lost it. */
export type Life = {
  readonly flight: MessageFrame;
  readonly sent: number;
  /** Null while the end is not recorded. */
  readonly end: number | null;
  readonly lost: boolean;
  /** The ranges of positions in which the message was held, and in which its link was blocked. */
  readonly holds: readonly Hold[];
  readonly cuts: readonly Hold[];
  /** Its travel time in display ms, if an action discarded the step that would have ended it. */
  readonly expected: number | null;
};

/** A range of positions. `to` is exclusive, and null while the range is open. */
export type Hold = { readonly from: number; readonly to: number | null };

/** Whether one of the ranges has a position. */
export const covers = (ranges: readonly Hold[], position: number): boolean =>
  ranges.some(({ from, to }) => from <= position && (to === null || to > position));

type MutableLife = { -readonly [Key in keyof Life]: Life[Key] };

/** What one step did to the messages. */
export type MessageChanges = {
  /** True if a heartbeat or another hidden message was sent or ended. */
  hasQuiet: boolean;
  delivered: MessageFrame[];
  /** The messages that were lost or began to be held. */
  disturbed: MessageFrame[];
};

/** The number of positions per block of the index. */
const BLOCK = 64;
const NONE: readonly never[] = [];

export class MessageIndex {
  #all: MutableLife[] = [];
  #inFlight = new Map<MessageId, MutableLife>();
  /** For each block of positions, the messages that are in flight or recently lost within it. */
  #blocks: MutableLife[][] = [];

  /** All messages, in the order sent. */
  get all(): readonly Life[] {
    return this.#all;
  }

  /** A superset of the messages that are in flight or recently lost at a position. */
  around(position: number): readonly Life[] {
    return this.#blocks[Math.floor(position / BLOCK)] ?? NONE;
  }

  /** Adds the next frame, given the network after it and the held messages before it. */
  add(frame: Frame, network: Network, held: readonly MessageId[]): MessageChanges {
    const { position } = frame;
    const changes: MessageChanges = { hasQuiet: false, delivered: [], disturbed: [] };
    // An idle period before the frame may span several blocks.
    while (this.#blocks.length * BLOCK <= position) this.#startBlock(this.#blocks.length * BLOCK);
    if (frame.cuts || frame.facts?.blocked_lanes) this.#updateCuts(network, position);
    for (const flight of frame.sent) {
      const life: MutableLife = {
        flight,
        sent: position,
        end: null,
        lost: false,
        holds: NONE,
        cuts: isStopped(flight, network) ? opened(NONE, position) : NONE,
        expected: null,
      };
      changes.hasQuiet ||= flight.quiet;
      this.#all.push(life);
      this.#inFlight.set(flight.id, life);
      this.#blocks.at(-1)?.push(life);
    }
    for (const { id, how } of frame.ended) {
      const life = this.#inFlight.get(id);
      if (!life) continue;
      changes.hasQuiet ||= life.flight.quiet;
      life.end = position;
      life.lost = how === "lost";
      (life.lost ? changes.disturbed : changes.delivered).push(life.flight);
      this.#inFlight.delete(id);
    }
    if (frame.held) changes.disturbed.push(...this.#updateHolds(held, frame.held, position));
    return changes;
  }

  /** Discards the steps after a position. Messages that ended later are in flight again. */
  truncate(position: number, timeMap: TimeMap): void {
    for (let life = this.#all.at(-1); life && life.sent > position; life = this.#all.at(-1)) {
      this.#all.pop();
      this.#inFlight.delete(life.flight.id);
    }
    const block = Math.floor(position / BLOCK);
    const remaining = (this.#blocks[block] ?? []).filter((life) => life.sent <= position);
    for (const life of remaining) {
      if (isInFlight(life, position)) this.#reopen(life, position, timeMap);
    }
    this.#blocks.length = block + 1;
    this.#blocks[block] = remaining;
  }

  /** Returns a copy up to a position. It shares the messages that have ended by then. */
  fork(position: number, timeMap: TimeMap): MessageIndex {
    const child = new MessageIndex();
    const block = Math.floor(position / BLOCK);
    const copies = new Map<MutableLife, MutableLife>();
    for (const life of this.#blocks[block] ?? []) {
      if (!isInFlight(life, position)) continue;
      const copy = { ...life };
      child.#reopen(copy, position, timeMap);
      copies.set(life, copy);
    }
    const inherit = (lives: MutableLife[]): MutableLife[] =>
      lives.filter((life) => life.sent <= position).map((life) => copies.get(life) ?? life);
    child.#all = inherit(this.#all);
    child.#blocks = this.#blocks.slice(0, block + 1).map(inherit);
    return child;
  }

  #startBlock(position: number): void {
    const isVisible = ({ end, lost }: Life): boolean =>
      end === null || (lost && end >= position - BLOCK);
    this.#blocks.push(this.#blocks.at(-1)?.filter(isVisible) ?? []);
  }

  #updateCuts(network: Network, position: number): void {
    for (const life of this.#inFlight.values()) {
      const wasBlocked = life.cuts.at(-1)?.to === null;
      if (isStopped(life.flight, network) === wasBlocked) continue;
      life.cuts = (wasBlocked ? closed : opened)(life.cuts, position);
    }
  }

  /** Returns the messages that begin to be held. */
  #updateHolds(
    before: readonly MessageId[],
    now: readonly MessageId[],
    position: number,
  ): MessageFrame[] {
    const wasHeld = new Set(before);
    const isHeld = new Set(now);
    const added = now.flatMap((id) => (wasHeld.has(id) ? [] : (this.#inFlight.get(id) ?? [])));
    for (const life of added) life.holds = opened(life.holds, position);
    for (const id of before) {
      const life = this.#inFlight.get(id);
      if (life && !isHeld.has(id)) life.holds = closed(life.holds, position);
    }
    return added.map(({ flight }) => flight);
  }

  /** Reverts a message to its state at a position at which it was in flight. */
  #reopen(life: MutableLife, position: number, timeMap: TimeMap): void {
    // The duration of a held message says nothing about its link.
    if (life.end !== null && life.end <= timeMap.end.position && life.holds.length === 0) {
      const duration = timeMap.at(life.end) - timeMap.at(life.sent);
      life.expected = duration > 0 ? duration : null;
    }
    life.end = null;
    life.lost = false;
    life.holds = asOf(life.holds, position);
    life.cuts = asOf(life.cuts, position);
    this.#inFlight.set(life.flight.id, life);
  }
}

const isInFlight = ({ sent, end }: Life, position: number): boolean =>
  sent <= position && (end === null || end > position);

const opened = (ranges: readonly Hold[], from: number): Hold[] => [...ranges, { from, to: null }];

const closed = (ranges: readonly Hold[], position: number): Hold[] =>
  ranges.map(({ from, to }) => ({ from, to: to ?? position }));

/** Returns the ranges as they were known at a position. */
const asOf = (ranges: readonly Hold[], position: number): Hold[] =>
  ranges
    .filter(({ from }) => from <= position)
    .map(({ from, to }) => ({ from, to: to !== null && to > position ? null : to }));
