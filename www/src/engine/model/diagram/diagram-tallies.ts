// The tallies of each broadcast, step by step, as the simulator has counted them.
import type { Frame, Host, MessageFrame, MessageId, TallyFrame } from "../../types";
import type { BranchRecord } from "../record/branch-record";
import { serverHost } from "../hosts";

/** `position` is the step from which on the count holds. */
export type Tally = TallyFrame & { position: number };

/** The messages for one tally that a host has sent in one step, and its counts so far. */
type Broadcast = { sent: number; tallies: Tally[] };

export class TallyIndex {
  readonly #record: BranchRecord;
  readonly #byMessage = new Map<MessageId, Tally[]>();
  /** Each host's first broadcast for each tally. A host uses the ids again in its next role. */
  readonly #broadcasts = new Map<Host, Map<TallyFrame["id"], Broadcast>>();

  constructor(record: BranchRecord) {
    this.#record = record;
  }

  /** The counts of a message's broadcast, oldest first. A later repetition has none. */
  of(message: MessageId): readonly Tally[] {
    return this.#byMessage.get(message) ?? [];
  }

  /** Adds the next frame. */
  add({ position, servers, sent, tallies = [] }: Frame): void {
    for (const { sid } of servers) {
      const hasNewRole = this.#record.roleChanged(sid, position) === position;
      if (hasNewRole) this.#broadcasts.delete(serverHost(sid));
    }
    for (const message of sent) this.#addMessage(message, position);
    for (const tally of tallies) this.#addTally({ ...tally, position });
  }

  #addMessage({ id, from, tally }: MessageFrame, position: number): void {
    if (tally === undefined) return;
    const broadcasts = this.#broadcasts.get(from) ?? new Map<string, Broadcast>();
    this.#broadcasts.set(from, broadcasts);

    const broadcast = broadcasts.get(tally) ?? { sent: position, tallies: [] };
    broadcasts.set(tally, broadcast);
    if (broadcast.sent === position) this.#byMessage.set(id, broadcast.tallies);
  }

  #addTally(tally: Tally): void {
    const tallies = this.#broadcasts.get(serverHost(tally.sid))?.get(tally.id)?.tallies;
    // A repeated message comes with a count that has not changed.
    if (tallies && !isSameCount(tally, tallies.at(-1))) tallies.push(tally);
  }
}

function isSameCount({ need, voters }: Tally, other: Tally | undefined): boolean {
  if (other?.need !== need || other.voters.length !== voters.length) return false;
  return voters.every((sid) => other.voters.includes(sid));
}
