// Everything that is drawn at one cursor: a function of branch and cursor, nothing else.
//
// Not here: where things stand on the stage, what they look like, and how the cursor moves.
import type {
  ClientFrame, MessageFrame, Frame, ServerFrame, FaultsFrame, ViolationFrame, LinkDirection, EnsembleFrame, Host, VoteDecision,
} from "../core/types";
import type { DataSnapshot } from "./data";
import { FRESH_CUTS, freshLog, freshRole } from "./fresh";
import type { BranchRecord, Hold, Life, Moment } from "./record";
import { gapMs, type Story } from "./story";

/** A place on a branch: after `position` steps, and `fraction` (0 to below 1) of the way to the next shown moment. */
export type Cursor = { branch: number; position: number; fraction: number };

export type FlightNow = {
  flight: MessageFrame;
  /** 0 at the sender, 1 at the receiver, mapped to story time. */
  progress: number;
  held: boolean;
  /** Its way is cut: it goes no further than the wall. */
  cut: boolean;
  /** It is lost, and drawn a moment longer where that happened. */
  lost: boolean;
};

export type Picture = {
  cursor: Cursor;
  at_us: number;
  servers: ServerFrame[];
  clients: ClientFrame[];
  cuts: LinkDirection[];
  /** Who is away, and how many the ensemble can do without. */
  faults: FaultsFrame | null;
  /** The phase, the leader, the last commit, "n of m up, quorum q", and the working Paxos links. */
  ensemble: EnsembleFrame | null;
  /** The data trees. The object changes only when a tree changes. */
  data: DataSnapshot;
  /** The last vote switch of each LOOKING server in its current election, by server id. */
  voteSwitches: ReadonlyMap<number, VoteDecision>;
  /** For each client with `expired_unaware`, the time at which its session expired, in µs. */
  expiredAt: ReadonlyMap<Host, number>;
  /** In the order in which they were sent; quiet ones only if they are shown. */
  flights: FlightNow[];
  /** What was told last, and when. */
  moment: Moment | null;
  /** The frame at the cursor. */
  frame: Frame;
  /** Every invariant that broke up to here. */
  broken: ViolationFrame[];
  /**
   * What changed lately, by `freshRole`, `freshLog` and `FRESH_CUTS`: 0 just now, 1 done. Empty if
   * motion is reduced.
   */
  fresh: Map<string, number>;
  /** What those servers were whose role is fresh, by their hosts. */
  before: Map<string, ServerFrame>;
  /** The cuts as they were, as long as the present ones are fresh. */
  cutsBefore: LinkDirection[] | null;
};

/** What is selected. */
export type Selection =
  | { kind: "server"; sid: number }
  | { kind: "client"; host: string }
  | { kind: "flight"; id: string }
  | { kind: "way"; a: string; b: string }
  | { kind: "znode"; path: string }
  | { kind: "partition" }
  | null;

/** How long the accents last, and a lost message is still drawn, in story milliseconds. */
export const ROLE_FRESH_MS = 240;
export const LOG_FRESH_MS = 160;
export const CUTS_FRESH_MS = 180;
export const LOST_MS = 400;
/** How long a message is thought to travel as long as nothing else is known. */
const EXPECTED_MS = gapMs(10_000);
/** Up to here such a message moves evenly; from here on it only comes nearer to the other bound. */
const EVEN = 0.8;
const NEAREST = 0.95;
/** A message that is held from the beginning stands here, so that it can be seen beside its sender. */
const HELD_LEAST = 0.12;
/** From here it goes on when the wall is gone. */
const AT_WALL = 0.5;

/** How a picture is drawn. */
export type Drawn = {
  heartbeats: boolean;
  reducedMotion: boolean;
  /**
   * The story time since which it plays. What changed after that is on its way to its new look; who
   * steps, scrubs or has paused sees each moment as it is.
   */
  movesSince: number | null;
  /** For how long it stands here, while what has changed gets its new look. */
  stood: number;
};

/** The picture at a cursor; null as long as nothing is recorded. */
export function pictureAt(record: BranchRecord, cursor: Cursor, drawn: Drawn): Picture | null {
  const { position } = cursor;
  const frame = record.frame(position);
  if (!frame) return null;
  const story = record.story(drawn.heartbeats);
  const now = story.of(cursor);
  const fresh = new Map<string, number>();
  const before = new Map<string, ServerFrame>();
  const { movesSince } = drawn;
  const moved = (changed: number, length: number): number =>
    movesSince === null || drawn.reducedMotion || story.at(changed) <= movesSince ? 1 : freshness(story, now + drawn.stood, changed, length);
  const cut = record.cutsChanged(position);
  const cuts = moved(cut, CUTS_FRESH_MS);
  if (cuts < 1) fresh.set(FRESH_CUTS, cuts);
  for (const sid of drawn.reducedMotion ? [] : record.sids) {
    const changed = record.roleChanged(sid, position);
    const role = moved(changed, ROLE_FRESH_MS);
    if (role < 1) {
      fresh.set(freshRole(`s${sid}`), role);
      const was = record.server(sid, changed - 1);
      if (was) before.set(`s${sid}`, was);
    }
    const log = freshness(story, now + drawn.stood, record.logChanged(sid, position), LOG_FRESH_MS);
    if (log < 1) fresh.set(freshLog(`s${sid}`), log);
  }
  return {
    cursor,
    at_us: story.time(cursor),
    ...stateAt(record, frame),
    flights: flightsAt(record, story, position, now, drawn),
    moment: record.told(position, drawn.heartbeats),
    frame,
    broken: record.broken(position),
    fresh,
    before,
    cutsBefore: cuts < 1 ? record.cuts(cut - 1) : null,
  };
}

type State = Pick<Picture, "servers" | "clients" | "cuts" | "faults" | "ensemble" | "data" | "voteSwitches" | "expiredAt">;
/** Between two steps it is the same object: what depends only on it is not worked out again for each frame. */
const states = new WeakMap<BranchRecord, { frame: Frame; state: State }>();

function stateAt(record: BranchRecord, frame: Frame): State {
  const last = states.get(record);
  if (last?.frame === frame) return last.state;
  const { position } = frame;
  const state = {
    servers: record.sids.flatMap((sid) => record.server(sid, position) ?? []).map((server) => complete(server, frame)),
    clients: record.clientHosts.flatMap((host) => record.client(host, position) ?? []),
    cuts: record.cuts(position),
    faults: record.faults(position),
    ...record.facts(position),
  };
  states.set(record, { frame, state });
  return state;
}

/** With the quorum that this very step completed, if it did: the server waits for it no more. */
function complete(server: ServerFrame, frame: Frame): ServerFrame {
  const filled = frame.filled.find(({ sid }) => sid === server.sid);
  return filled && server.up ? { ...server, up: { ...server.up, tray: filled.tray } } : server;
}

function flightsAt(
  record: BranchRecord, story: Story, position: number, now: number, drawn: Drawn,
): FlightNow[] {
  const flights: FlightNow[] = [];
  for (const life of record.around(position)) {
    if (life.sent > position || (life.flight.quiet && !drawn.heartbeats)) continue;
    if (life.end === null || life.end > position) {
      flights.push({
        flight: life.flight,
        progress: settle(progressOf(life, story, position, now), drawn),
        held: isIn(life.holds, position),
        cut: isIn(life.cuts, position),
        lost: false,
      });
    } else if (life.lost && now - story.at(life.end) < LOST_MS) {
      // What is lost as soon as it is sent (a datagram on a cut way) breaks at the wall too, not inside its sender.
      const cut = isIn(life.cuts, life.end);
      const progress = cut ? NEAREST : Math.max(HELD_LEAST, progressOf(life, story, life.end, story.at(life.end)));
      flights.push({ flight: life.flight, progress: settle(progress, drawn), held: false, cut, lost: true });
    }
  }
  return flights;
}

/**
 * Where a message is: linear between its sending and its end, and still while it is held. On a way that is cut it goes
 * on, too: where the wall stands is the stage's affair.
 */
export function progressOf(life: Life, story: Story, position: number, now: number): number {
  let start = 0;
  let since = story.at(life.sent);
  const after = (story: number): number => start + (1 - start) * open(story - since, life.expected);
  // What comes after something that stops it must not move it before, so these parts know of no end.
  for (const { from, to, wall } of stopsOf(life)) {
    if (from > position) return after(now);
    const inside = to === null || to > position;
    if (wall && inside) return after(now);
    start = wall && to !== null ? Math.min(AT_WALL, after(story.at(to))) : Math.max(HELD_LEAST, after(story.at(from)));
    if (inside) return start;
    since = story.at(to);
  }
  // A message that gets lost is not to be seen arriving. An end after the last stop has no time yet.
  const end = life.end !== null && life.end <= story.end.position && !life.lost ? story.at(life.end) : since;
  return end <= since ? after(now) : start + (1 - start) * Math.min(1, (now - since) / (end - since));
}

const NO_STOPS: readonly (Hold & { wall: boolean })[] = [];

/** What keeps it from arriving, in order. */
function stopsOf({ holds, cuts }: Life): readonly (Hold & { wall: boolean })[] {
  if (holds.length + cuts.length === 0) return NO_STOPS;
  const all = [...holds.map((one) => ({ ...one, wall: false })), ...cuts.map((one) => ({ ...one, wall: true }))];
  return all.sort((a, b) => a.from - b.from);
}

/** The share of its way after so long, if the end is not known. */
function open(elapsed: number, expected: number | null): number {
  const share = elapsed / (expected ?? EXPECTED_MS);
  if (share <= EVEN) return Math.max(0, share);
  const rest = NEAREST - EVEN;
  return EVEN + rest * (1 - Math.exp(-(share - EVEN) / rest));
}

const isIn = (all: readonly Hold[], position: number): boolean =>
  all.some(({ from, to }) => from <= position && (to === null || to > position));

/** Where a message stands without motion: clear of the pieces at both ends. */
const CALM = { start: HELD_LEAST, middle: 0.5, end: 1 - HELD_LEAST } as const;

/** Without motion a message is at its beginning, half-way or at its end. */
function settle(progress: number, drawn: Drawn): number {
  if (!drawn.reducedMotion) return progress;
  if (progress < 0.25) return CALM.start;
  return progress < 0.75 ? CALM.middle : CALM.end;
}

function freshness(story: Story, now: number, changed: number, length: number): number {
  return changed <= 0 ? 1 : Math.max(0, (now - story.at(changed)) / length);
}
