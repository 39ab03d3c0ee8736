// What happened on one branch, so that the state at any position is a look-up and not a replay.
//
// A record is the fold of a branch's frames: for every server and client the positions at which it
// changed and what it became, and for every message when it set out and ended. It only grows at its
// end or is cut back there. Not here: what is drawn between two positions (picture.ts), and how
// long that takes (story.ts).
import type {
  ClientFrame, MessageFrame, MessageId, Frame, TimelineMark, ServerFrame, FaultsFrame, Narration, ViolationFrame, LinkDirection,
  EnsembleFrame, VoteDecision,
} from "../core/types";
import { DataHistory, type DataSnapshot } from "./data";
import { isSamePhase, type PhaseState } from "./phases";
import { shareParts } from "./shared";
import { Story } from "./story";
import { Track } from "./track";

/** A frame that does not follow the last one. */
export class GapError extends Error {}

/** One message from its sending to its end. */
export type Life = {
  readonly flight: MessageFrame;
  readonly sent: number;
  /** null while it is not known. */
  readonly end: number | null;
  readonly lost: boolean;
  /** When it was held, and when its way was cut. */
  readonly holds: readonly Hold[];
  readonly cuts: readonly Hold[];
  /** How long it would have travelled, in story time, when its end was taken from it by an act. */
  readonly expected: number | null;
};
export type Hold = { readonly from: number; readonly to: number | null };

/** A notification of the election that arrived, and what is told of that step. */
export type Arrival = { position: number; at_us: number; flight: MessageFrame; told: readonly Narration[] };
/** What is told of a step, and which one it is. */
export type Moment = { position: number; at_us: number; told: readonly Narration[] };

type OpenLife = { -readonly [Key in keyof Life]: Life[Key] };

/** The messages that a step concerns which is told of: they are gone when it is read later. */
const concerned = new WeakMap<readonly Narration[], readonly MessageFrame[]>();

/** The messages that were lost, or held, in the step of which this is told. */
export const messagesOf = (told: readonly Narration[]): readonly MessageFrame[] => concerned.get(told) ?? NOTHING;

/** Positions in one block of the index of messages. */
const BLOCK = 64;

/** All that is known of one branch. */
export class BranchRecord {
  #frames: Frame[] = [];
  #servers = new Map<number, Track<ServerFrame>>();
  #roles = new Map<number, Track<string>>();
  #logs = new Map<number, Track<unknown>>();
  #clients = new Map<string, Track<ClientFrame>>();
  #cuts = new Track<LinkDirection[]>();
  #faults = new Track<FaultsFrame>();
  /** Moments of the story, and those with the noise between them. */
  #told = new Track<Moment>();
  #heard = new Track<Moment>();
  #notifications = new Map<string, Track<Arrival>>();
  #broken = new Track<ViolationFrame[]>();
  #lives: OpenLife[] = [];
  #open = new Map<MessageId, OpenLife>();
  /** For every block of positions the messages that are under way, or are lost, somewhere in it. */
  #blocks: OpenLife[][] = [];
  #held = new Track<readonly MessageId[]>();
  #marks = new Track<{ position: number; mark: TimelineMark }>();
  #ensemble = new Track<EnsembleFrame>();
  #phases = new Track<PhaseState>();
  #switches = new Map<number, Track<VoteDecision | null>>();
  #expiries = new Map<string, Track<number | null>>();
  #subjects = new Track<string>();
  readonly #data = new DataHistory();
  #closed = false;
  #plain = new Story();
  #beating = new Story();

  /** How many frames it has; their positions are 0 to `length - 1`. */
  get length(): number {
    return this.#frames.length;
  }

  frame(position: number): Frame | undefined {
    return this.#frames[position];
  }

  /** Server numbers in order. */
  get sids(): number[] {
    return [...this.#servers.keys()].sort((a, b) => a - b);
  }

  get clientHosts(): string[] {
    return [...this.#clients.keys()];
  }

  server(sid: number, position: number): ServerFrame | undefined {
    return this.#servers.get(sid)?.at(position);
  }

  client(host: string, position: number): ClientFrame | undefined {
    return this.#clients.get(host)?.at(position);
  }

  /** When the role, or the newest of the log, of a server last became another one; -1 for never. */
  roleChanged(sid: number, position: number): number {
    return this.#roles.get(sid)?.changed(position) ?? -1;
  }

  logChanged(sid: number, position: number): number {
    return this.#logs.get(sid)?.changed(position) ?? -1;
  }

  cuts(position: number): LinkDirection[] {
    return this.#cuts.at(position) ?? NOTHING;
  }

  /** Who is away, and how many the ensemble can do without; null until it is known. */
  faults(position: number): FaultsFrame | null {
    return this.#faults.at(position) ?? null;
  }

  /** The facts about the whole ensemble at a position, for a picture. */
  facts(position: number): {
    ensemble: EnsembleFrame | null;
    data: DataSnapshot;
    voteSwitches: Map<number, VoteDecision>;
    expiredAt: Map<string, number>;
  } {
    return {
      ensemble: this.#ensemble.at(position) ?? null,
      data: this.#data.at(this.#frames, position),
      voteSwitches: valuesAt(this.#switches, position),
      expiredAt: valuesAt(this.#expiries, position),
    };
  }

  /** The phase changes up to a position. */
  phases(until: number): { position: number; state: PhaseState }[] {
    return this.#phases.between(0, until);
  }

  /** The znode that a client last read or wrote up to a position. */
  subject(position: number): string | null {
    return this.#subjects.at(position) ?? null;
  }

  /** When the cuts last became others; -1 for never. */
  cutsChanged(position: number): number {
    return this.#cuts.changed(position);
  }

  /** What was told last up to a position, with or without the noise. */
  told(position: number, noise: boolean): Moment | null {
    return (noise ? this.#heard : this.#told).at(position) ?? null;
  }

  /** The newest moments that were told up to a position, oldest first. */
  moments(position: number, limit: number, noise: boolean): Moment[] {
    return (noise ? this.#heard : this.#told).newest(position, limit);
  }

  /** The newest notifications that arrived at a host up to a position, oldest first. */
  notifications(host: string, position: number, limit: number): Arrival[] {
    return this.#notifications.get(host)?.newest(position, limit) ?? [];
  }

  /** Every invariant that broke up to here. */
  broken(position: number): ViolationFrame[] {
    return this.#broken.at(position) ?? NOTHING;
  }

  /** The marks up to a position, in order. */
  marks(until = Infinity): readonly { position: number; mark: TimelineMark }[] {
    return this.#marks.newest(until, Infinity);
  }

  /** The marks between two positions, beginning with the last one up to the first of them. */
  marksBetween(from: number, to: number): { position: number; mark: TimelineMark }[] {
    return this.#marks.between(from, to).map(({ state }) => state);
  }

  /** All messages, in the order of sending. */
  get lives(): readonly Life[] {
    return this.#lives;
  }

  /** The messages that may be under way or just lost around a position, in the order of sending. */
  around(position: number): readonly Life[] {
    return this.#blocks[Math.floor(position / BLOCK)] ?? [];
  }

  /** What the role of a server was between two positions. */
  rolesBetween(sid: number, from: number, to: number): { position: number; state: string }[] {
    return this.#roles.get(sid)?.between(from, to) ?? [];
  }

  /** The moments that were told between two positions. */
  momentsBetween(from: number, to: number, noise: boolean): Moment[] {
    return (noise ? this.#heard : this.#told).between(from, to).map(({ state }) => state);
  }

  /** The map to story time, with or without heartbeats as moments of their own. */
  story(heartbeats: boolean): Story {
    return heartbeats ? this.#beating : this.#plain;
  }

  /**
   * Adds the frames that follow; those that it has already are skipped. `lead` is for the first
   * one: see [`Story.append`].
   */
  append(frames: readonly Frame[], lead: { plain: number; beating: number } | null = null): void {
    let first = lead;
    for (const frame of frames) {
      if (frame.position < this.#frames.length) continue;
      if (frame.position > this.#frames.length) {
        throw new GapError(`frame ${frame.position} after ${this.#frames.length - 1}`);
      }
      this.#add(frame, first);
      first = null;
    }
  }

  /** Nothing follows the last step. True if there is a moment more because of it. */
  close(): boolean {
    const before = this.#plain.stopCount;
    this.#closed = true;
    this.#plain.close();
    this.#beating.close();
    return this.#plain.stopCount > before;
  }

  /** True if it is known that nothing follows its last step. */
  get closed(): boolean {
    return this.#closed;
  }

  /** Forgets every step after a position. Messages that end later are under way again. */
  cut(position: number): void {
    if (position >= this.#frames.length - 1) return;
    this.#closed = false;
    const story = this.#plain;
    for (let index = this.#lives.length - 1; index >= 0; index -= 1) {
      const life = this.#lives[index];
      if (life === undefined || life.sent <= position) break;
      this.#lives.pop();
      this.#open.delete(life.flight.id);
    }
    const block = Math.floor(position / BLOCK);
    for (const life of this.#blocks[block] ?? []) reopen(life, position, story, this.#open);
    this.#blocks.length = block + 1;
    this.#blocks[block] = (this.#blocks[block] ?? []).filter((life) => life.sent <= position);
    this.#frames.length = position + 1;
    for (const track of this.#tracks()) track.truncate(position);
    this.#data.truncate(position);
    this.#plain.cut(position);
    this.#beating.cut(position);
  }

  /** A record of its own that shares everything up to a position. */
  fork(position: number): BranchRecord {
    const child = new BranchRecord();
    child.#frames = this.#frames.slice(0, position + 1);
    child.#servers = forkAll(this.#servers, position);
    child.#roles = forkAll(this.#roles, position);
    child.#logs = forkAll(this.#logs, position);
    child.#clients = forkAll(this.#clients, position);
    child.#cuts = this.#cuts.fork(position);
    child.#faults = this.#faults.fork(position);
    child.#told = this.#told.fork(position);
    child.#heard = this.#heard.fork(position);
    child.#notifications = forkAll(this.#notifications, position);
    child.#broken = this.#broken.fork(position);
    child.#marks = this.#marks.fork(position);
    child.#plain = this.#plain.fork(position);
    child.#beating = this.#beating.fork(position);
    child.#ensemble = this.#ensemble.fork(position);
    child.#phases = this.#phases.fork(position);
    child.#switches = forkAll(this.#switches, position);
    child.#expiries = forkAll(this.#expiries, position);
    child.#subjects = this.#subjects.fork(position);
    child.#held = this.#held.fork(position);
    // Messages under way at the fork may end otherwise over there.
    const own = new Map<OpenLife, OpenLife>();
    for (const life of this.#blocks[Math.floor(position / BLOCK)] ?? []) {
      if (life.sent > position || (life.end !== null && life.end <= position)) continue;
      const copy = { ...life };
      reopen(copy, position, this.#plain, child.#open);
      own.set(life, copy);
    }
    const mine = (lives: OpenLife[]) => {
      return lives.filter((life) => life.sent <= position).map((life) => own.get(life) ?? life);
    };
    child.#lives = mine(this.#lives);
    child.#blocks = this.#blocks.slice(0, Math.floor(position / BLOCK) + 1).map(mine);
    return child;
  }

  #add(frame: Frame, lead: { plain: number; beating: number } | null): void {
    this.#closed = false;
    const position = frame.position;
    shareParts(frame);
    this.#frames.push(frame);
    if (position % BLOCK === 0) this.#blocks.push(this.#carried(position));
    for (const server of frame.servers) this.#addServer(server, position);
    for (const client of frame.clients) {
      trackOf(this.#clients, client.host).push(position, client);
    }
    this.#addFacts(frame);
    const held = (this.#held.at(position) ?? NOTHING).length > 0;
    if (frame.cuts) this.#cut(frame.cuts, position);
    if (frame.faults) this.#faults.push(position, frame.faults);
    const beats = this.#addFlights(frame);
    const { at_us, told, noise } = frame;
    if (told.length > 0) {
      this.#heard.push(position, frame);
      if (!noise) this.#told.push(position, frame);
    }
    if (frame.mark) this.#marks.push(position, { position, mark: frame.mark });
    if (frame.broken.length > 0) {
      this.#broken.push(position, [...this.broken(position), ...frame.broken]);
    }
    const shown = (told.length > 0 && !noise) || frame.mark !== null || frame.broken.length > 0;
    this.#plain.append(at_us, shown, lead?.plain ?? null, held);
    this.#beating.append(at_us, shown || noise || beats, lead?.beating ?? null, held);
  }

  #addFacts({ position, at_us, ensemble, servers, clients, compared, subject }: Frame): void {
    if (ensemble) {
      this.#ensemble.push(position, ensemble);
      const phase = this.#phases.at(position);
      if (!phase || !isSamePhase(phase, ensemble)) this.#phases.push(position, ensemble);
    }
    if (subject !== undefined) this.#subjects.push(position, subject);
    for (const { sid, up } of servers) {
      const track = trackOf(this.#switches, sid);
      const last = track.at(position);
      const applies = up?.role === "Looking" && JSON.stringify(up.vote) === JSON.stringify(last?.winner);
      if (last && !applies) track.push(position, null);
    }
    for (const decision of compared ?? []) {
      if (decision.switched) trackOf(this.#switches, decision.sid).push(position, decision);
    }
    for (const { host, expired_unaware = false } of clients) {
      const track = trackOf(this.#expiries, host);
      const known = typeof track.at(position) === "number";
      if (known !== expired_unaware) track.push(position, expired_unaware ? at_us : null);
    }
  }

  #addServer(server: ServerFrame, position: number): void {
    const before = this.server(server.sid, position);
    trackOf(this.#servers, server.sid).push(position, server);
    const role = roleOf(server);
    if (before === undefined || roleOf(before) !== role) {
      trackOf(this.#roles, server.sid).push(position, role);
    }
    const newest = server.log[server.log.length - 1];
    const last = before?.log[before.log.length - 1];
    const same = newest?.state === last?.state && server.log.length === before?.log.length
      && server.earlier === before.earlier;
    if (!same) trackOf(this.#logs, server.sid).push(position, newest);
  }

  /** True if a message that is not shown by default set out or ended. */
  #addFlights(frame: Frame): boolean {
    const { position } = frame;
    let beats = false;
    const about: MessageFrame[] = [];
    for (const flight of frame.sent) {
      const life: OpenLife = {
        flight, sent: position, end: null, lost: false, holds: NOTHING, cuts: NOTHING, expected: null,
      };
      if (isCut(flight, this.cuts(position))) life.cuts = begun(life.cuts, position);
      beats ||= flight.quiet;
      this.#lives.push(life);
      this.#open.set(flight.id, life);
      this.#blocks[this.#blocks.length - 1]?.push(life);
    }
    for (const { id, how } of frame.ended) {
      const life = this.#open.get(id);
      if (!life) continue;
      beats ||= life.flight.quiet;
      life.end = position;
      life.lost = how === "lost";
      if (life.lost) about.push(life.flight);
      this.#open.delete(id);
      if (how === "delivered" && life.flight.kind === "NOTIFICATION") {
        const { at_us, told } = frame;
        trackOf(this.#notifications, life.flight.to).push(position, { position, at_us, flight: life.flight, told });
      }
    }
    if (frame.held) about.push(...this.#hold(frame.held, position));
    if (frame.told.length > 0 && about.length > 0) {
      // The same may be told of another step, and of other messages.
      frame.told = [...frame.told];
      concerned.set(frame.told, about);
    }
    return beats;
  }

  #cut(cuts: LinkDirection[], position: number): void {
    this.#cuts.push(position, cuts);
    for (const life of this.#open.values()) {
      const open = life.cuts.at(-1)?.to === null;
      if (isCut(life.flight, cuts) !== open) life.cuts = (open ? ended : begun)(life.cuts, position);
    }
  }

  /** The messages that are held from now on. */
  #hold(held: readonly MessageId[], position: number): MessageFrame[] {
    const now = new Set(held);
    const before = new Set(this.#held.at(position));
    const fresh = held.flatMap((id) => (before.has(id) ? [] : this.#open.get(id) ?? []));
    for (const life of fresh) life.holds = begun(life.holds, position);
    for (const id of before) {
      const life = this.#open.get(id);
      if (life && !now.has(id)) life.holds = ended(life.holds, position);
    }
    this.#held.push(position, held);
    return fresh.map(({ flight }) => flight);
  }

  /** What a new block begins with: the messages under way, and those that were lost just before. */
  #carried(position: number): OpenLife[] {
    const before = this.#blocks[this.#blocks.length - 1] ?? [];
    return before.filter(({ end, lost }) => end === null || (lost && end >= position - BLOCK));
  }

  #tracks(): Track<unknown>[] {
    return [
      ...this.#servers.values(), ...this.#roles.values(), ...this.#logs.values(),
      ...this.#clients.values(), ...this.#notifications.values(), this.#cuts, this.#faults, this.#told, this.#heard, this.#broken,
      this.#held, this.#marks, this.#ensemble, this.#phases, this.#subjects, ...this.#switches.values(), ...this.#expiries.values(),
    ];
  }
}

const NOTHING: never[] = [];

/** Its role as far as its piece looks different; a Paxos process is up or down. */
const roleOf = ({ up, paxos }: ServerFrame): string => up?.role ?? (paxos?.up ? "up" : "down");

function trackOf<K, T>(tracks: Map<K, Track<T>>, key: K): Track<T> {
  let track = tracks.get(key);
  if (!track) {
    track = new Track<T>();
    tracks.set(key, track);
  }
  return track;
}

function valuesAt<K, T>(tracks: Map<K, Track<T | null>>, position: number): Map<K, T> {
  const values = new Map<K, T>();
  for (const [key, track] of tracks) {
    const value = track.at(position);
    if (value !== undefined && value !== null) values.set(key, value);
  }
  return values;
}

function forkAll<K, T>(tracks: Map<K, Track<T>>, position: number): Map<K, Track<T>> {
  return new Map([...tracks].map(([key, track]) => [key, track.fork(position)]));
}

/** Takes from a message what happened to it after a position. */
function reopen(
  life: OpenLife, position: number, story: Story, open: Map<MessageId, OpenLife>,
): void {
  if (life.sent > position || (life.end !== null && life.end <= position)) return;
  // How long it was held says nothing about its way.
  if (life.end !== null && life.end <= story.end.position && life.holds.length === 0) {
    const length = story.at(life.end) - story.at(life.sent);
    life.expected = length > 0 ? length : null;
  }
  life.end = null;
  life.lost = false;
  life.holds = upTo(life.holds, position);
  life.cuts = upTo(life.cuts, position);
  open.set(life.flight.id, life);
}

const begun = (all: readonly Hold[], from: number): Hold[] => [...all, { from, to: null }];
const ended = (all: readonly Hold[], position: number): Hold[] => all.map(({ from, to }) => ({ from, to: to ?? position }));

/** What had begun by then; what ended later has not ended. */
function upTo(all: readonly Hold[], position: number): Hold[] {
  return all.filter(({ from }) => from <= position).map(({ from, to }) => ({ from, to: to !== null && to > position ? null : to }));
}

const isCut = ({ from, to }: MessageFrame, cuts: readonly LinkDirection[]): boolean =>
  cuts.some((way) => way.from === from && way.to === to);
