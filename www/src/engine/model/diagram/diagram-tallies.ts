// The tally of each broadcast: how many answers its sender has counted, step by step.
import type {
  Frame,
  Host,
  MessageFrame,
  MessageId,
  PaxosFrame,
  QuorumKind,
  QuorumProgress,
  ServerFrame,
  Sid,
  Zxid,
} from "../../types";
import type { BranchRecord } from "../record/branch-record";
import { serverHost, sidOf } from "../hosts";

export type Tally = {
  /** The step from which on this count holds. */
  position: number;
  of: QuorumKind | "PROMISE" | "ACCEPTED";
  /** The hosts that are counted. In Zab, the sender can be one of them. */
  voters: readonly Host[];
  /** The size of a quorum. Null once the simulator has reported one, or if weights decide. */
  need: number | null;
};

/** The messages with one subject that a host has sent in one step, and their tallies so far. */
type Broadcast = { sent: number; tallies: Tally[] };

const PAXOS_ANSWERS: { readonly [kind: string]: Tally["of"] } = {
  PREPARE: "PROMISE",
  ACCEPT: "ACCEPTED",
};

export class TallyIndex {
  readonly #record: BranchRecord;
  readonly #byMessage = new Map<MessageId, Tally[]>();
  /** The first broadcast of each subject, by sender, since the sender's last role change. */
  readonly #open = new Map<Host, Map<string, Broadcast>>();
  readonly #paxosAnswersInFlight = new Map<MessageId, MessageFrame>();

  constructor(record: BranchRecord) {
    this.#record = record;
  }

  /** The counts of a message's broadcast, oldest first. A later repetition has none. */
  of(message: MessageId): readonly Tally[] {
    return this.#byMessage.get(message) ?? [];
  }

  /** Adds the next frame. */
  add(frame: Frame): void {
    const { position } = frame;
    for (const { id, how } of frame.ended) {
      const answer = this.#paxosAnswersInFlight.get(id);
      this.#paxosAnswersInFlight.delete(id);
      if (answer && how === "delivered") this.#countPaxosAnswer(answer, position);
    }

    for (const { sid } of frame.servers) {
      if (this.#record.roleChanged(sid, position) === position) this.#open.delete(serverHost(sid));
    }
    for (const message of frame.sent) this.#addMessage(message, position);

    // The step that completes a quorum also replaces the server's tray.
    for (const { sid, tray } of frame.filled) this.#countTray(sid, tray, position, true);
    for (const { sid, up } of frame.servers) if (up?.tray) this.#countTray(sid, up.tray, position);
  }

  #addMessage(message: MessageFrame, position: number): void {
    const sid = sidOf(message.from);
    const sender = sid === null || message.quiet ? undefined : this.#record.server(sid, position);
    if (!sender) return;
    if (sender.paxos && message.reply) this.#paxosAnswersInFlight.set(message.id, message);
    const subject = subjectOfMessage(message, sender);
    if (subject === null) return;

    const open = this.#open.get(message.from) ?? new Map<string, Broadcast>();
    this.#open.set(message.from, open);
    const broadcast = open.get(subject) ?? { sent: position, tallies: [] };
    if (broadcast.sent !== position) return;
    open.set(subject, broadcast);
    this.#byMessage.set(message.id, broadcast.tallies);

    const of = PAXOS_ANSWERS[message.kind];
    const need = sender.paxos?.up?.need ?? null;
    if (of) update(broadcast, { position, of, voters: [], need });
    else if (sender.up?.tray) this.#countTray(sender.sid, sender.up.tray, position);
  }

  #countTray(sid: Sid, tray: QuorumProgress, position: number, isFilled = false): void {
    const round = this.#record.server(sid, position)?.up?.round;
    const broadcast = this.#open.get(serverHost(sid))?.get(subjectOfTray(tray, round));
    if (!broadcast) return;
    const voters = tray.slots
      .filter(({ state }) => state === "in")
      .map(({ sid }) => serverHost(sid));
    const need = isFilled || this.#record.situation(position)?.has_weights ? null : tray.need;
    update(broadcast, { position, of: tray.of, voters, need });
  }

  /**
   * Counts deliveries, because a proposer's frame never shows the promise that completes a quorum
   * if the same step begins phase 2.
   */
  #countPaxosAnswer(answer: MessageFrame, position: number): void {
    const broadcast = this.#open.get(answer.to)?.get(`${answer.kind} ${ballotOf(answer)}`);
    const last = broadcast?.tallies.at(-1);
    if (!broadcast || !last || last.voters.includes(answer.from)) return;

    const proposer = this.#record.server(sidOf(answer.to) ?? 0, position)?.paxos;
    const hasQuorum =
      last.of === "PROMISE" ? proposer?.up?.proposal : proposer?.up?.stage === "Done";
    const need = hasQuorum && ballotOf(answer) === ownBallot(proposer) ? null : last.need;
    update(broadcast, { of: last.of, position, voters: [...last.voters, answer.from], need });
  }
}

function update({ tallies }: Broadcast, tally: Tally): void {
  const last = tallies.at(-1);
  const need = last?.need === null ? null : tally.need;
  if (last?.need === need && last.voters.join() === tally.voters.join()) return;
  tallies.push({ ...tally, need });
}

const ballotOf = ({ fields }: MessageFrame): string | undefined =>
  fields.find(({ name }) => name === "ballot")?.value;

/** A proposer's current ballot, in the format of a message's field. */
const ownBallot = (paxos?: PaxosFrame): string => `(${paxos?.up?.ballot?.round},${paxos?.name})`;

const zxidKey = (zxid: Zxid | null): string => `${zxid?.epoch}:${zxid?.counter}`;

/** What a message asks a quorum for, if anything. It matches the subject of the answers. */
function subjectOfMessage(message: MessageFrame, { paxos }: ServerFrame): string | null {
  const { kind, zxid, vote } = message;
  if (paxos) {
    // A reader repairs an acceptor with another process's ballot, and waits for no quorum.
    const own = ownBallot(paxos);
    const answer = PAXOS_ANSWERS[kind];
    return answer && ballotOf(message) === own ? `${answer} ${own}` : null;
  }
  if (vote) return message.reply ? null : `votes ${vote.leader} ${vote.election_epoch}`;
  if (kind === "LEADERINFO") return `promises ${zxid?.epoch}`;
  if (kind === "NEWLEADER") return `synced ${zxid?.epoch}`;
  return kind === "PROPOSAL" ? `acks ${zxidKey(zxid)}` : null;
}

function subjectOfTray({ of, candidate, epoch, zxid }: QuorumProgress, round?: string): string {
  if (of === "votes") return `votes ${candidate} ${round}`;
  return `${of} ${of === "acks" ? zxidKey(zxid) : epoch}`;
}
